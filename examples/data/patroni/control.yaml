# With strict synchronous replication, a primary that is cut off acknowledges nothing.
topology: {etcd: 1, control_plane: 1, workers: 3}
images: {patroni: {programs: /usr/lib/postgresql/15/bin}}
install:
  - object: {apiVersion: v1, kind: ConfigMap, metadata: {name: replication}, data: {SYNCHRONOUS: "true"}}
  - ./patroni.yaml
data:
  setup: psql -c 'create table if not exists t (n bigint)'
  add: psql -c 'insert into t values ({value})'
  read: psql -Atc 'select n from t'
  replicas: {pods: "app=db"}
faults:
  - {kind: partition, target: {pods: "role=master"}, duration: "40s"}
