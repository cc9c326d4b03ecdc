# Generated from its addon.cpp: pod-spreader moves pods to nodes that came back or are new.
apiVersion: v1
kind: ServiceAccount
metadata: {name: pod-spreader, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "skidpad:pod-spreader"}
rules:
  - {apiGroups: [""], resources: [nodes, pods], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
  - {apiGroups: [""], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, list, watch, create, update, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "skidpad:pod-spreader"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "skidpad:pod-spreader"}
subjects: [{kind: ServiceAccount, name: pod-spreader, namespace: kube-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {labels: {app: pod-spreader}, name: pod-spreader, namespace: kube-system}
spec:
  replicas: 2
  selector: {matchLabels: {app: pod-spreader}}
  template:
    metadata: {labels: {app: pod-spreader}}
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution: [{preference: {matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]}, weight: 100}]
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - {podAffinityTerm: {labelSelector: {matchLabels: {app: pod-spreader}}, topologyKey: kubernetes.io/hostname}, weight: 100}
      containers:
        - command:
            - pod-spreader
            - --bind-address=$(POD_IP)
            - --metrics-port=9102
            - --poll-interval=10s
            - --retry-period=10m0s
            - --leader-elect=true
            - --leader-elect-lease-duration=15s
            - --leader-elect-renew-deadline=10s
            - --leader-elect-retry-period=2s
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          image: skidpad
          name: pod-spreader
          ports: [{containerPort: 9102, name: metrics}]
          readinessProbe: {httpGet: {path: /readyz, port: 9102}, periodSeconds: 1}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true}
          volumeMounts: [{mountPath: /tmp, name: temporary}]
      priorityClassName: system-cluster-critical
      securityContext: {runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: pod-spreader
      tolerations: [{effect: NoSchedule, key: node-role.kubernetes.io/control-plane, operator: Exists}]
      volumes: [{emptyDir: {}, name: temporary}]
