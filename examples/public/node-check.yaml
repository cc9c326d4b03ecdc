apiVersion: fence-agents-remediation.medik8s.io/v1alpha1
kind: FenceAgentsRemediationTemplate
metadata: {name: redfish, namespace: fence-agents-remediation}
spec:
  template:
    spec:
      agent: fence_redfish
      sharedSecretName: redfish
      sharedparameters: {--systems-uri: "/redfish/v1/Systems/{{.NodeName}}"}
---
apiVersion: remediation.medik8s.io/v1alpha1
kind: NodeHealthCheck
metadata: {name: workers}
spec:
  selector: {matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}]}
  minHealthy: "51%"
  unhealthyConditions: [{type: Ready, status: Unknown, duration: 5s}]
  remediationTemplate:
    apiVersion: fence-agents-remediation.medik8s.io/v1alpha1
    kind: FenceAgentsRemediationTemplate
    name: redfish
    namespace: fence-agents-remediation
