# Every night: does yesterday's build still repair clusters of each supported release? docs/reference/formats.md explains the keys.
releases: [v1.31.14, v1.32.13, v1.33.12]
topologies:
  - own                                          # as each scenario has it
  - {name: many-workers, type: overlapping-planes, workers: 12}
scenarios: [node-loss, node-return, kubelet-crash, etcd-member-loss, apiserver-outage, mass-loss]
drivers: [sim]
seeds: 1-5
exclude:
  - {scenarios: [mass-loss], topologies: [many-workers], reason: how many may be lost depends on how many there are}
