# medik8s/node-healthcheck-operator v0.11.0 has a lost node fenced, although the fencer is killed at its second write.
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
    - {name: detector, deployment: node-healthcheck-operator-system/node-healthcheck-controller-manager, heals_nodes: {unhealthy_after: "5s"}}
    - {name: fencer, deployment: fence-agents-remediation/fence-agents-remediation-controller-manager}
steady_state:
  nodes_ready: all
  objects:
    - {kind: NodeHealthCheck, cel: "self.status.phase == 'Enabled'"}
    - {kind: FenceAgentsRemediation, count: 0}
faults:
  - {kind: power_off, target: {pods: "app=guestbook", namespace: guestbook, count: 1}}
  - {kind: kill_at_write, process: fencer, write: 2}
expect: {recovered_within: "3m"}
