faults:
  - kind: destroy_machine
    target: worker_99
