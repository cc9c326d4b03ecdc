faults:
  - kind: destroy_machine
    target: one_worker
