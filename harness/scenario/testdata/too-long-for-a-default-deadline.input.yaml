faults:
  - {kind: power_off, target: one_worker, at: 900h, duration: 900h}
