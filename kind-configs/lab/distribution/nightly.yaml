# In the lab: ./dev lab exec skidpad matrix kind-configs/lab/distribution/nightly.yaml
releases: [v1.33.4, v1.34.3]
cluster:
  create: ./cluster.bash create {release}
  upgrade: ./cluster.bash upgrade {release}
  delete: ./cluster.bash delete
scenarios: [./upgrade-loses-node.yaml]
