# Generated from its addon.cpp: version-operator upgrades the cluster to another Kubernetes release, and rolls it back.
# First create the Secret kube-system/version-operator with these keys, which kustomization.yaml explains:
#   provider
#   provider-token
apiVersion: v1
kind: ServiceAccount
metadata: {name: version-operator, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "skidpad:version-operator"}
rules:
  - apiGroups: [skidpad.dev]
    resources: [clusterversions, clusterversions/status]
    verbs: [get, list, watch, create, update, patch]
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [create]}
  - {apiGroups: [""], resources: [pods], verbs: [list]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
  - {apiGroups: [""], resources: [nodes], verbs: [get, list, patch]}
  - {apiGroups: [flowcontrol.apiserver.k8s.io], resources: [flowschemas, prioritylevelconfigurations], verbs: [list]}
  - {apiGroups: [""], resources: [events], verbs: [create, patch, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "skidpad:version-operator"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "skidpad:version-operator"}
subjects: [{kind: ServiceAccount, name: version-operator, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: "skidpad:version-operator", namespace: kube-system}
rules:
  - apiGroups: [apps]
    resourceNames: [kube-apiserver, kube-controller-manager, kube-scheduler, kube-proxy, version-operator]
    resources: [daemonsets, deployments]
    verbs: [get, update]
  - {apiGroups: [""], resources: [pods], verbs: [watch, patch]}
  - {apiGroups: [""], resources: [configmaps], verbs: [list]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, list, watch, create, update, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: "skidpad:version-operator", namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "skidpad:version-operator"}
subjects: [{kind: ServiceAccount, name: version-operator, namespace: kube-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {labels: {app: version-operator}, name: version-operator, namespace: kube-system}
spec:
  replicas: 2
  selector: {matchLabels: {app: version-operator}}
  template:
    metadata: {labels: {app: version-operator}}
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]}]}
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: version-operator}}, topologyKey: kubernetes.io/hostname}]
      containers:
        - command:
            - version-operator
            - --provider=$(PROVIDER)
            - --provider-token-file=/etc/version-operator/provider-token
            - --bind-address=$(POD_IP)
            - --metrics-port=9104
            - --poll-interval=10s
            - --min-ready-period=10s
            - --progress-deadline=10m0s
            - --proving-time=5m0s
            - --settle-period=20s
            - --static-pods=true
            - --leader-elect=true
            - --leader-elect-lease-duration=15s
            - --leader-elect-renew-deadline=10s
            - --leader-elect-retry-period=2s
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: PROVIDER, valueFrom: {secretKeyRef: {key: provider, name: version-operator}}}
          image: "skidpad:v1.32.13"
          name: version-operator
          ports: [{containerPort: 9104, name: metrics}]
          readinessProbe: {httpGet: {path: /readyz, port: 9104}, periodSeconds: 1}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true}
          volumeMounts: [{mountPath: /etc/version-operator, name: config}, {mountPath: /tmp, name: temporary}]
      priorityClassName: system-cluster-critical
      securityContext: {runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: version-operator
      tolerations: [{effect: NoSchedule, key: node-role.kubernetes.io/control-plane, operator: Exists}]
      volumes: [{name: config, projected: {sources: [{secret: {name: version-operator}}]}}, {emptyDir: {}, name: temporary}]
