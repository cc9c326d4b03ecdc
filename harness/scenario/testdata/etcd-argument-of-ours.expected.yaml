error: etcd-argument-of-ours.input.yaml:10:20: topology.etcd_arguments[0]: "--data-dir=/tmp" is set by skidpad; expected another argument
