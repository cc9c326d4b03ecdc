error: missing-faults.input.yaml:1:1: faults: is missing; expected a list of 1 to 100 (what is done to the cluster, in order)
