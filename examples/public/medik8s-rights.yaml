# These operators are made for the Operator Lifecycle Manager, which extends their Roles to all namespaces.
# Without these rights, no_forbidden_call fails.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: medik8s-in-all-namespaces}
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [events], verbs: [create, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: medik8s-in-all-namespaces}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: medik8s-in-all-namespaces}
subjects:
  - {kind: ServiceAccount, name: fence-agents-remediation-controller-manager, namespace: fence-agents-remediation}
  - {kind: ServiceAccount, name: node-healthcheck-controller-manager, namespace: node-healthcheck-operator-system}
