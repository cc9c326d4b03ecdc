error: etcd-in-pods-loses-data.input.yaml:20:13: faults[0].target: no controller replaces an etcd member in a pod whose data is lost; expected other nodes, or no topology.etcd_in_pods
