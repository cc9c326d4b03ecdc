# Generated from its addon.cpp: reboot-coordinator reboots the nodes that ask for it, one at a time.
# First create the Secret kube-system/reboot-coordinator with these keys, which kustomization.yaml explains:
#   etcd-ca.crt
#   etcd-client.crt
#   etcd-client.key
#   provider
#   provider-token
apiVersion: v1
kind: ServiceAccount
metadata: {name: reboot-coordinator, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "skidpad:reboot-coordinator"}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [list, patch]}
  - {apiGroups: [""], resources: [pods], verbs: [list]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
  - {apiGroups: [""], resources: [events], verbs: [create, patch]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "skidpad:reboot-coordinator"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "skidpad:reboot-coordinator"}
subjects: [{kind: ServiceAccount, name: reboot-coordinator, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: "skidpad:reboot-coordinator", namespace: kube-system}
rules: [{apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create, update]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: "skidpad:reboot-coordinator", namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "skidpad:reboot-coordinator"}
subjects: [{kind: ServiceAccount, name: reboot-coordinator, namespace: kube-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {labels: {app: reboot-coordinator}, name: reboot-coordinator, namespace: kube-system}
spec:
  replicas: 2
  selector: {matchLabels: {app: reboot-coordinator}}
  template:
    metadata: {labels: {app: reboot-coordinator}}
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]}]}
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: reboot-coordinator}}, topologyKey: kubernetes.io/hostname}]
      containers:
        - command:
            - reboot-coordinator
            - --provider=$(PROVIDER)
            - --provider-token-file=/etc/reboot-coordinator/provider-token
            - --bind-address=$(POD_IP)
            - --metrics-port=9109
            - --poll-interval=10s
            - --drain-timeout=10m0s
            - --reboot-timeout=15m0s
            - --settle-time=1m15s
            - --leader-elect=true
            - --leader-elect-lease-duration=15s
            - --leader-elect-renew-deadline=10s
            - --leader-elect-retry-period=2s
            - --etcd-cafile=/etc/reboot-coordinator/etcd-ca.crt
            - --etcd-certfile=/etc/reboot-coordinator/etcd-client.crt
            - --etcd-keyfile=/etc/reboot-coordinator/etcd-client.key
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: PROVIDER, valueFrom: {secretKeyRef: {key: provider, name: reboot-coordinator}}}
          image: skidpad
          name: reboot-coordinator
          ports: [{containerPort: 9109, name: metrics}]
          readinessProbe: {httpGet: {path: /readyz, port: 9109}, periodSeconds: 1}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true}
          volumeMounts: [{mountPath: /etc/reboot-coordinator, name: config}, {mountPath: /tmp, name: temporary}]
      priorityClassName: system-cluster-critical
      securityContext: {runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: reboot-coordinator
      tolerations: [{effect: NoSchedule, key: node-role.kubernetes.io/control-plane, operator: Exists}]
      volumes: [{name: config, projected: {sources: [{secret: {name: reboot-coordinator}}]}}, {emptyDir: {}, name: temporary}]
