name: missing-faults
