# Three PostgreSQL servers under Patroni, which elects their leader through the Kubernetes API. The ConfigMap `replication` says how they replicate.
apiVersion: v1
kind: ServiceAccount
metadata: {name: db}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: db}
rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [create, get, list, patch, update, watch]}
  - {apiGroups: [""], resources: [pods], verbs: [get, list, patch, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: db}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: db}
subjects: [{kind: ServiceAccount, name: db}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: db}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  template:
    metadata: {labels: {app: db, cluster-name: db}}
    spec:
      serviceAccountName: db
      securityContext: {runAsUser: 65534, fsGroup: 65534}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}
      containers:
        - name: postgres
          image: patroni:3.0
          command: [patroni]
          envFrom: [{configMapRef: {name: replication}}]
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: PGHOST, value: /tmp}
            - {name: PGUSER, value: postgres}
            - name: PATRONI_CONFIGURATION
              value: |
                scope: db
                name: $(POD)
                kubernetes: {namespace: $(NAMESPACE), labels: {app: db}}
                restapi: {listen: "0.0.0.0:8008", connect_address: "$(IP):8008"}
                watchdog: {mode: "off"}
                bootstrap:
                  dcs:
                    ttl: 20
                    loop_wait: 2
                    retry_timeout: 5
                    synchronous_mode: $(SYNCHRONOUS)
                    synchronous_mode_strict: $(SYNCHRONOUS)
                    postgresql: {use_pg_rewind: true}
                  initdb: [data-checksums]
                postgresql:
                  listen: "0.0.0.0:5432"
                  connect_address: "$(IP):5432"
                  data_dir: /data/postgres
                  pgpass: /tmp/pgpass
                  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
                  pg_hba: [local all all trust, local replication all trust, host all all all trust, host replication all all trust]
                  parameters: {unix_socket_directories: /tmp, shared_buffers: 16MB}
          volumeMounts: [{name: data, mountPath: /data}]
          readinessProbe: {httpGet: {path: /readiness, port: 8008}, periodSeconds: 2}
