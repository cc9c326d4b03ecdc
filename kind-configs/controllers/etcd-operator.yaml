# Keeps etcd clusters at their size; docs/controllers/etcd-operator.md says how it is asked for one.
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
subjects:
  - {kind: ServiceAccount, name: etcd-operator, namespace: kube-system}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: etcd-operator
  namespace: kube-system
  labels: {app: etcd-operator}   # by which skidpad finds it
spec:
  replicas: 2   # one leads
  selector: {matchLabels: {app: etcd-operator}}
  template:
    metadata: {labels: {app: etcd-operator}}
    spec:
      serviceAccountName: etcd-operator
      priorityClassName: system-cluster-critical
      # Beside the control plane where there is one to be seen: a controller that dies with the worker it should mend comes late.
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              preference: {matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: etcd-operator}}}
      containers:
        - name: etcd-operator
          image: skidpad
          command:
            - etcd-operator
            - --bind-address=$(POD_IP)
            - --metrics-port=9101
            - --leader-elect=true
            - --operator-image=$(OPERATOR_IMAGE)
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: OPERATOR_IMAGE, value: skidpad}
          ports:
            - {name: metrics, containerPort: 9101}
          readinessProbe:
            httpGet: {port: 9101, path: /readyz}
