#!/usr/bin/env bash
# kubeadm_cluster.bash [WORKERS|remove]: `./dev lab kubeadm`. Runs in the lab. A cluster by plain kubeadm with default timers, for `--driver remote`.
set -euo pipefail
source kind-configs/lab/versions.bash
readonly cluster=kubeadm first=kubeadm-control-plane network=10.89.0 inventory=build/lab/inventory.yaml kubeconfig=$PWD/build/lab/kubeadm.kubeconfig
readonly machine=$PWD/kind-configs/lab/kubeadm_machine.bash

remove_cluster() {
  docker ps --all --quiet --filter "label=skidpad.lab=$cluster" | xargs --no-run-if-empty docker rm --force --volumes >/dev/null
  docker network rm "$cluster" &>/dev/null || true
  rm -f "$inventory" "$kubeconfig"
}

# The host's swap, disk and connection table are not the nodes' to manage. Preflight checks would look at the host's kernel.
initialise() {
  docker exec --interactive "$first" tee /etc/kubeadm.yaml >/dev/null <<YAML
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
clusterName: $cluster
kubernetesVersion: ${SKIDPAD_NODE_IMAGE##*:}
networking: {podSubnet: 10.244.0.0/16}
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
failSwapOn: false
imageGCHighThresholdPercent: 100
evictionHard: {nodefs.available: 0%, imagefs.available: 0%}
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
conntrack: {maxPerCore: 0}
YAML
  docker exec "$first" kubeadm init --config /etc/kubeadm.yaml --skip-phases preflight >/dev/null
  docker exec "$first" cat /etc/kubernetes/admin.conf >"$kubeconfig"
  kubectl --kubeconfig "$kubeconfig" create --filename kind-configs/lab/node/kind/manifests/default-cni.yaml >/dev/null
}

remove_cluster
[[ ${1:-} != remove ]] || exit 0
trap remove_cluster EXIT
docker network create --subnet "$network.0/24" "$cluster" >/dev/null
echo "creating $first"
"$machine" create "$first" control-plane >/dev/null
initialise
for number in $(seq "${1:-2}"); do
  echo "creating $cluster-worker-$number"
  for verb in create join; do "$machine" "$verb" "$cluster-worker-$number" worker >/dev/null; done
done
kubectl --kubeconfig "$kubeconfig" wait nodes --all --for condition=Ready --timeout 5m
skidpad discover --kubeconfig "$kubeconfig" --name "$cluster" --out "$inventory"
sed -i '/^workload_image:/d' "$inventory"
cat >>"$inventory" <<YAML
workload_image: $skidpad_image
controller_image: $skidpad_image
machines:
  create: ["$machine", create]
  join: ["$machine", join]
  delete: ["$machine", delete]
YAML
trap - EXIT
echo "try: ./dev lab exec skidpad run node-loss --driver remote --inventory $inventory --allow-cluster $cluster"
