# FAIL: killed just after it adds its finalizer, medik8s/fence-agents-remediation v0.7.0 never fences the node.
topology: {etcd: 1, control_plane: 1, workers: 3}
images: {"*fence-agents-remediation*": ./fence-agents-remediation/bin/manager, "*": stand_in}
redfish: {namespace: fence-agents-remediation, secret: redfish}
install: [./medik8s-rights.yaml, {kustomize: ./fence-agents-remediation/config/default}, ../guestbook/manifests.yaml]
controllers:
  own: [{name: fencer, deployment: fence-agents-remediation/fence-agents-remediation-controller-manager}]
faults:
  - {kind: power_off, target: worker_0}
  - when: {kind: Node, name: worker-1, condition: Ready=Unknown}
    kind: apply
    object:
      apiVersion: fence-agents-remediation.medik8s.io/v1alpha1
      kind: FenceAgentsRemediation
      metadata: {name: worker-1, namespace: fence-agents-remediation}
      spec: {agent: fence_redfish, sharedSecretName: redfish, sharedparameters: {--systems-uri: "/redfish/v1/Systems/{{.NodeName}}"}}
  - {kind: kill_at_write, process: fencer, write: 1}
steady_state: {nodes_ready: all}
deadline: "90s"
