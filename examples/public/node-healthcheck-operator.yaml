# medik8s/node-healthcheck-operator v0.11.0 has a lost node fenced, although it is killed as soon as it has asked for that.
topology: {etcd: 1, control_plane: 1, workers: 3}
images: {"controller*": ./node-healthcheck-operator/bin/manager, "*fence-agents-remediation*": ./fence-agents-remediation/bin/manager, "*": stand_in}
redfish: {namespace: fence-agents-remediation, secret: redfish}
install:
  - ./medik8s-rights.yaml
  - kustomize: ./fence-agents-remediation/config/default
  - kustomize: ./node-healthcheck-operator/config/default
  - ./node-check.yaml
  - ../guestbook/manifests.yaml
controllers:
  own:
    # A new leader empties its own aggregated ClusterRole, and is denied until Kubernetes has filled it again.
    - {name: detector, deployment: node-healthcheck-operator-system/node-healthcheck-controller-manager, heals_nodes: {unhealthy_after: "5s"},
       limits: {may_be_forbidden: [fenceagentsremediationtemplates, fenceagentsremediations]}}
    - {name: fencer, deployment: fence-agents-remediation/fence-agents-remediation-controller-manager}
steady_state:
  nodes_ready: all
  objects:
    - {kind: NodeHealthCheck, cel: "self.status.phase == 'Enabled'"}
    - {kind: FenceAgentsRemediation, count: 0}
faults:
  - {kind: power_off, target: {pods: "app=guestbook", namespace: guestbook, count: 1}}
  - {when: {kind: FenceAgentsRemediation, count_min: 1}, kind: kill_process, process: detector}
expect: {recovered_within: "3m"}
