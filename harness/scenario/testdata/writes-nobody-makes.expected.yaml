error: writes-nobody-makes.input.yaml:25:15: expect.guarantees: no client writes anything; expected workload.traffic of kind api, kv or etcd for no_acknowledged_write_lost
