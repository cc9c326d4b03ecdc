error: two-etcd-members.input.yaml:7:9: topology.etcd: 2 members tolerate no more failures than 1; expected an odd number
