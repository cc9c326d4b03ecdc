# Generated from its addon.cpp: etcd-operator manages an etcd cluster on the workers.
apiVersion: v1
kind: ServiceAccount
metadata: {name: etcd-operator, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "skidpad:etcd-operator"}
rules:
  - {apiGroups: [etcd.database.coreos.com], resources: ["*"], verbs: ["*"]}
  - {apiGroups: [""], resources: [nodes], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [pods, configmaps, secrets], verbs: [get, list, watch, create, update, patch, delete]}
  - {apiGroups: [""], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, list, watch, create, update, patch, delete]}
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get, list, create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "skidpad:etcd-operator"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "skidpad:etcd-operator"}
subjects: [{kind: ServiceAccount, name: etcd-operator, namespace: kube-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {labels: {app: etcd-operator}, name: etcd-operator, namespace: kube-system}
spec:
  replicas: 2
  selector: {matchLabels: {app: etcd-operator}}
  template:
    metadata: {labels: {app: etcd-operator}}
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution: [{preference: {matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]}, weight: 100}]
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - {podAffinityTerm: {labelSelector: {matchLabels: {app: etcd-operator}}, topologyKey: kubernetes.io/hostname}, weight: 100}
      containers:
        - command:
            - etcd-operator
            - --bind-address=$(POD_IP)
            - --metrics-port=9101
            - --poll-interval=8s
            - --probe-timeout=5s
            - --unhealthy-after=40s
            - --unstarted-max=50s
            - --recovery-grace=10m0s
            - --defragment-bytes-min=10000000
            - --defragment-percent=45
            - --defragment-pause=36s
            - --operator-image=$(OPERATOR_IMAGE)
            - --leader-elect=true
            - --leader-elect-lease-duration=15s
            - --leader-elect-renew-deadline=10s
            - --leader-elect-retry-period=2s
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: OPERATOR_IMAGE, value: skidpad}
          image: skidpad
          name: etcd-operator
          ports: [{containerPort: 9101, name: metrics}]
          readinessProbe: {httpGet: {path: /readyz, port: 9101}, periodSeconds: 1}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true}
          volumeMounts: [{mountPath: /tmp, name: temporary}]
      priorityClassName: system-cluster-critical
      securityContext: {runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: etcd-operator
      tolerations: [{effect: NoSchedule, key: node-role.kubernetes.io/control-plane, operator: Exists}]
      volumes: [{emptyDir: {}, name: temporary}]
