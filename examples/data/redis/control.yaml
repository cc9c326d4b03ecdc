# A primary with an append-only file comes back with every write.
topology: {etcd: 1, control_plane: 1, workers: 3}
images: {redis: redis-server}
install:
  - object: {apiVersion: v1, kind: ConfigMap, metadata: {name: redis}, data: {ARGUMENTS: "--appendonly yes"}}
  - ./redis.yaml
data:
  add: {command: "redis-cli SADD values {value}", acknowledged: "^1$"}
  read: redis-cli SMEMBERS values
  replicas: {pods: "app=redis"}
faults:
  - {kind: kill_process, target: {pods: "app=redis", names: [redis-0], containers: [redis]}}
