#!/bin/sh
# What surrounds a kind cluster that skidpad creates.
#     cluster.sh ENGINE CLUSTER FOLDER network    creates the cluster's own network
#     cluster.sh ENGINE CLUSTER FOLDER remove     removes its containers, volumes and network, and FOLDER
#     cluster.sh ENGINE CLUSTER FOLDER guard      does the same as soon as the input ends, which it also does when skidpad is killed
set -u
engine=$1 cluster=$2 folder=$3 verb=$4

# Docker gives out fixed addresses only where the subnet was named, so it first chooses one that is free.
create_network() {
  [ "${engine##*/}" = docker ] || { "$engine" network create "$cluster"; return; }
  mtu=$("$engine" network inspect bridge --format '{{index .Options "com.docker.network.driver.mtu"}}' 2>/dev/null)
  for _ in 1 2 3; do
    "$engine" network create "$cluster" || return
    subnet=$("$engine" network inspect "$cluster" --format '{{(index .IPAM.Config 0).Subnet}}')
    "$engine" network rm "$cluster" || return
    ! "$engine" network create --subnet "$subnet" ${mtu:+--opt "com.docker.network.driver.mtu=$mtu"} "$cluster" || return 0
  done
  return 1
}

containers() { "$engine" ps --all --quiet --filter "label=io.x-k8s.kind.cluster=$cluster"; }

remove() {
  # The engine may refuse to remove a container that is just starting.
  for _ in 1 2 3 4 5; do
    kind delete cluster --name "$cluster" --kubeconfig "$folder/kubeconfig"
    left=$(containers) && [ -z "$left" ] && break
    sleep 2
  done
  "$engine" network rm "$cluster"
  rm -rf "$folder"
  left=$(containers) && [ -z "$left" ]
}

# Everything that skidpad starts for the cluster has this variable, and could go on creating containers.
end_commands() {
  grep -lzxF "SKIDPAD_KIND_FOLDER=$folder" /proc/[0-9]*/environ 2>/dev/null | while IFS=/ read -r _ _ process _; do kill -KILL "$process"; done
}

guard() {
  trap '' HUP INT TERM
  read -r last_word
  end_commands
  if [ "$last_word" != idle ]; then
    # The engine finishes a creation whose client is gone, and lists the container only then.
    remove
    end_commands
    sleep 10
  fi
  remove
}

case $verb in
  network) create_network ;;
  remove) remove ;;
  guard) guard ;;
  *) echo "$verb: expected network, remove or guard" >&2 && exit 64 ;;
esac
