error: target-nonsense.input.yaml:18:13: faults[0].target: "the moon" is not a target; expected a target such as one_worker, etcd_leader, 2_workers, worker_0 or same_as_NAME
