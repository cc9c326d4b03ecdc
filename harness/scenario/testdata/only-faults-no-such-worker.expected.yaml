error: only-faults-no-such-worker.input.yaml:3:13: faults[0].target: worker_99 does not exist, there are 5 worker nodes; expected an index from 0 to one less
