#!/usr/bin/env bash
# cluster.bash create|upgrade RELEASE, or delete: the commands of a night, for the cluster of `./dev lab kubeadm`. Runs in the lab.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
source kind-configs/lab/versions.bash
readonly first=kubeadm-control-plane

# A node may be away, and a newly started API server may refuse kubeadm for a moment.
retry() {
  local tries
  for ((tries = 1; tries < 60; tries++)); do
    "$@" && return
    sleep 5
  done
  "$@"
}

# put NODE RELEASE PROGRAM
put() { docker cp --follow-link "build/kubernetes/$2/bin/$3" "$1:/usr/bin/$3.new" && docker exec "$1" mv "/usr/bin/$3.new" "/usr/bin/$3"; }

# upgrade_node NODE RELEASE
upgrade_node() {
  local -a step=(node --skip-phases preflight)
  [[ $1 != "$first" ]] || step=(apply "$2" --yes --skip-phases preflight)
  put "$1" "$2" kubeadm && docker exec "$1" kubeadm upgrade "${step[@]}" && put "$1" "$2" kubelet && docker exec "$1" systemctl restart kubelet
}

case ${1:-} in
  create)
    SKIDPAD_NODE_IMAGE=$node_repository:$2 kind-configs/lab/kubeadm_cluster.bash 2 >&2
    sed 's/^nodes_max:.*/nodes_max: 3/' build/lab/inventory.yaml
    ;;
  upgrade)
    for node in "$first" kubeadm-worker-{1,2}; do retry upgrade_node "$node" "$2"; done
    ;;
  delete) kind-configs/lab/kubeadm_cluster.bash remove ;;
  *) echo "expected create RELEASE, upgrade RELEASE or delete" >&2 && exit 64 ;;
esac
