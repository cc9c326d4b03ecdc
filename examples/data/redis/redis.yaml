# Three Redis servers, each with a Sentinel and on a node of its own. The ConfigMap `redis` has further arguments for the servers.
apiVersion: v1
kind: Service
metadata: {name: redis}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: redis}
  ports: [{name: redis, port: 6379}, {name: sentinel, port: 26379}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis}
spec:
  serviceName: redis
  replicas: 3
  selector: {matchLabels: {app: redis}}
  template:
    metadata: {labels: {app: redis}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: redis}}}
      volumes: [{name: data, emptyDir: {}}]
      containers:
        - name: redis
          image: redis:7.0
          command: [sh, -c]
          args:
            - |
              [ "$HOSTNAME" = redis-0 ] || follow="--replicaof redis-0.redis 6379"
              exec redis-server --dir /data --save "" --protected-mode no --repl-diskless-sync-delay 0 $follow $ARGUMENTS
          envFrom: [{configMapRef: {name: redis}}]
          volumeMounts: [{name: data, mountPath: /data}]
          readinessProbe: {exec: {command: [redis-cli, ping]}, periodSeconds: 2}
        - name: sentinel
          image: redis:7.0
          command: [sh, -c]
          args:
            - |
              until first=$(getent hosts redis-0.redis); do sleep 1; done
              echo "sentinel monitor main ${first%% *} 6379 2" > /data/sentinel.conf
              exec redis-server /data/sentinel.conf --sentinel --protected-mode no
          volumeMounts: [{name: data, mountPath: /data}]
          readinessProbe: {tcpSocket: {port: 26379}, periodSeconds: 2}
