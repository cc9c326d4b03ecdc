# One NATS server with JetStream on a claim. The ConfigMap `disk` has a file attribute for its folder.
# NATS 2.9 cannot sync each write, so +S makes ext4 do that. From 2.10 on, set `sync_interval: always` instead.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: nats}
spec:
  serviceName: nats
  replicas: 1
  selector: {matchLabels: {app: nats}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  template:
    metadata: {labels: {app: nats}}
    spec:
      containers:
        - name: nats
          image: nats:2.9
          command: [sh, -c, 'chattr "$ATTRIBUTE" /data && exec nats-server --jetstream --store_dir /data']
          envFrom: [{configMapRef: {name: disk}}]
          volumeMounts: [{name: data, mountPath: /data}]
          readinessProbe: {tcpSocket: {port: 4222}, periodSeconds: 2}
