#!/usr/bin/env bash
# kubeadm_machine.bash create|join|delete NAME ROLE: the commands under `machines` for the cluster of `./dev lab kubeadm`. Only workers can join.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/versions.bash"
readonly cluster=kubeadm verb=$1 name=$2 role=$3

case $verb in
  create)
    ! docker container inspect "$name" &>/dev/null || exit 17
    docker run --detach --tty --name "$name" --hostname "$name" --label "skidpad.lab=$cluster" --network "$cluster" --privileged --cgroupns=private \
      --tmpfs /tmp --tmpfs /run --volume /var "$SKIDPAD_NODE_IMAGE" >/dev/null
    docker save "$skidpad_image" | docker exec --interactive "$name" ctr --connect-timeout 60s --namespace k8s.io images import - >/dev/null
    echo "address: $(docker inspect --format '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "$name")"
    echo "container: {engine: docker, name: $name}"
    ;;
  join)
    [[ $role == worker ]] || { echo "$role: expected worker" >&2 && exit 64; }
    join=$(docker exec "$cluster-control-plane" kubeadm token create --print-join-command)
    docker exec "$name" sh -c "$join --skip-phases preflight"
    ;;
  delete) docker ps --all --quiet --filter "label=skidpad.lab=$cluster" --filter "name=^$name\$" | xargs --no-run-if-empty docker rm --force --volumes ;;
  *) echo "$verb: expected create, join or delete" >&2 && exit 64 ;;
esac
