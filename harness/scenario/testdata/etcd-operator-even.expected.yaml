error: etcd-operator-even.input.yaml:13:11: controllers.etcd_operator.size: 2 members tolerate no more failures than 1; expected an odd number
