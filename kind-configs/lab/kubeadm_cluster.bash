#!/usr/bin/env bash
# kubeadm_cluster.bash [WORKERS]: `./dev lab kubeadm`. Runs in the lab. A cluster by plain kubeadm with default timers, for `--driver remote`.
set -euo pipefail
source kind-configs/lab/versions.bash
readonly cluster=kubeadm first=kubeadm-control-plane network=10.89.0 inventory=build/lab/inventory.yaml kubeconfig=$PWD/build/lab/kubeadm.kubeconfig

remove_cluster() {
  docker ps --all --quiet --filter "label=skidpad.lab=$cluster" | xargs --no-run-if-empty docker rm --force --volumes >/dev/null
  docker network rm "$cluster" &>/dev/null || true
  rm -f "$inventory" "$kubeconfig"
}

# start_node NAME ADDRESS
start_node() {
  docker run --detach --tty --name "$1" --hostname "$1" --label "skidpad.lab=$cluster" --network "$cluster" --ip "$2" --privileged --cgroupns=private \
    --tmpfs /tmp --tmpfs /run --volume /var "$SKIDPAD_NODE_IMAGE" >/dev/null
  docker save "$skidpad_image" | docker exec --interactive "$1" ctr --connect-timeout 60s --namespace k8s.io images import - >/dev/null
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
trap remove_cluster EXIT
docker network create --subnet "$network.0/24" "$cluster" >/dev/null
echo "creating $first"
start_node "$first" "$network.10"
initialise
join=$(docker exec "$first" kubeadm token create --print-join-command)
for number in $(seq "${1:-2}"); do
  echo "creating $cluster-worker-$number"
  start_node "$cluster-worker-$number" "$network.1$number"
  docker exec "$cluster-worker-$number" sh -c "$join --skip-phases preflight" >/dev/null
done
kubectl --kubeconfig "$kubeconfig" wait nodes --all --for condition=Ready --timeout 5m
skidpad discover --kubeconfig "$kubeconfig" --name "$cluster" --out "$inventory"
sed -i -e "\$a workload_image: $skidpad_image" -e '/^workload_image:/d' "$inventory"
trap - EXIT
echo "try: ./dev lab exec skidpad run kubelet-crash --driver remote --inventory $inventory --allow-cluster $cluster"
