# Generated from its addon.cpp: node-healer replaces lost nodes by new machines.
# First create the Secret kube-system/node-healer with these keys, which kustomization.yaml explains:
#   provider
#   provider-token
#   worker-template.json
apiVersion: v1
kind: ServiceAccount
metadata: {name: node-healer, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "skidpad:node-healer"}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get, list, watch, patch, delete]}
  - {apiGroups: [""], resources: [pods], verbs: [list, delete]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
  - {apiGroups: [""], resources: [events], verbs: [get, create, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "skidpad:node-healer"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "skidpad:node-healer"}
subjects: [{kind: ServiceAccount, name: node-healer, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: "skidpad:node-healer", namespace: kube-system}
rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [get, create, update]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: "skidpad:node-healer", namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "skidpad:node-healer"}
subjects: [{kind: ServiceAccount, name: node-healer, namespace: kube-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {labels: {app: node-healer}, name: node-healer, namespace: kube-system}
spec:
  replicas: 2
  selector: {matchLabels: {app: node-healer}}
  template:
    metadata: {labels: {app: node-healer}}
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]}]}
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: node-healer}}, topologyKey: kubernetes.io/hostname}]
      containers:
        - command:
            - node-healer
            - --provider=$(PROVIDER)
            - --provider-token-file=/etc/node-healer/provider-token
            - --worker-template=/etc/node-healer/worker-template.json
            - --bind-address=$(POD_IP)
            - --metrics-port=9100
            - --poll-interval=10s
            - --unhealthy-after=5m0s
            - --never-joined-after=10m0s
            - --node-monitor-grace-period=50s
            - --max-unhealthy=40%
            - --leader-elect=true
            - --leader-elect-lease-duration=15s
            - --leader-elect-renew-deadline=10s
            - --leader-elect-retry-period=2s
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: PROVIDER, valueFrom: {secretKeyRef: {key: provider, name: node-healer}}}
          image: skidpad
          name: node-healer
          ports: [{containerPort: 9100, name: metrics}]
          readinessProbe: {httpGet: {path: /readyz, port: 9100}, periodSeconds: 1}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true}
          volumeMounts: [{mountPath: /etc/node-healer, name: config}, {mountPath: /tmp, name: temporary}]
      priorityClassName: system-cluster-critical
      securityContext: {runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: node-healer
      tolerations: [{effect: NoSchedule, key: node-role.kubernetes.io/control-plane, operator: Exists}]
      volumes: [{name: config, projected: {sources: [{secret: {name: node-healer}}]}}, {emptyDir: {}, name: temporary}]
