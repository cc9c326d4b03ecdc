# JetStream syncs every two minutes, so a power cut loses messages that it has acknowledged (nats-server issue 7564).
topology: {etcd: 1, control_plane: 1, workers: 1}
images: {nats: /usr/sbin/nats-server}
install:
  - object: {apiVersion: v1, kind: ConfigMap, metadata: {name: disk}, data: {ATTRIBUTE: "-S"}}
  - ./nats.yaml
data:
  program: ./client.bash
  files: [./client.bash]
  replicas: {pods: "app=nats"}
  every: 20ms
faults:
  - {kind: power_off, target: {pods: "app=nats"}, duration: "2s"}
