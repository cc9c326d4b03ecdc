# The same scenarios on each supported release of Kubernetes, each on a cluster of kind's that is made for it:
#     skidpad matrix kind-configs/releases.yaml
# A release is the tag of an image `kindest/node`; kind's release notes list those that go with your kind.
drivers: [kind]
releases: [v1.32.8, v1.33.4, v1.34.0]
scenarios: [kubelet-crash, etcd-member-loss, etcd-quorum-loss, node-loss, control-plane-power-cycle, standalone-power-cycle]
retries: 1
