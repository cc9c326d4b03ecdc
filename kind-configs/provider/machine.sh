#!/bin/sh
# Creates and deletes the nodes of a kind cluster, as the commands under `machines` in an inventory do for any other cluster.
#     machine.sh ENGINE CLUSTER FOLDER remember                        once, while the cluster is whole
#     machine.sh ENGINE CLUSTER FOLDER create|join|delete NAME ROLE    ROLE: worker or control-plane
# FOLDER holds what a new node needs when no old one is left.
set -eu
umask 077
engine=$1 cluster=$2 folder=$3 verb=$4 name=${5:-} role=${6:-}
of_cluster=label=io.x-k8s.kind.cluster=$cluster

address_of() { "$engine" inspect --format '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "$1"; }
containers() { "$engine" ps --all --filter "$of_cluster" "$@" --format '{{.Names}}'; }

remember() {
  first=$cluster-control-plane
  mkdir -p "$folder/addresses" "$folder/balanced"
  "$engine" inspect --format '{{.Image}}' "$first" >"$folder/image"
  "$engine" inspect --format '{{range .Config.Env}}{{println .}}{{end}}' "$first" >"$folder/environment"
  # What kind adds for some hosts.
  "$engine" inspect --format '{{if eq (print .HostConfig.UsernsMode) "host"}}--userns=host{{end}}{{range .HostConfig.Devices}} --device={{.PathOnHost}}{{end}}
    {{range .Mounts}}{{if eq .Destination "/dev/mapper"}}--volume=/dev/mapper:/dev/mapper{{end}}{{end}}' "$first" >"$folder/flags"
  "$engine" exec "$first" cat /kind/kubeadm.conf >"$folder/kubeadm.conf"
  "$engine" exec "$first" tar -C /etc/kubernetes -cf - pki/ca.crt pki/ca.key pki/front-proxy-ca.crt pki/front-proxy-ca.key pki/sa.pub pki/sa.key \
    pki/etcd/ca.crt pki/etcd/ca.key >"$folder/authorities.tar"
  for node in $(containers); do ln -s "$node" "$folder/addresses/$(address_of "$node")"; done
  for node in $(containers --filter label=io.x-k8s.kind.role=control-plane); do ln -s "$node" "$folder/balanced/$node"; done
  ls "$folder/balanced" >"$folder/balanced-names"
}

# An address belongs to one name for good: a reinstalled node keeps it, and a replacement is never mistaken for its predecessor.
reserve_address() {
  for link in "$folder"/addresses/*; do
    [ "$(readlink "$link")" != "$name" ] || { echo "${link##*/}" && return; }
  done
  for last in $(seq 100 254); do
    ! ln -s "$name" "${link%.*}.$last" 2>/dev/null || { basename "${link%.*}.$last" && return; }
  done
  echo "the cluster's network has no address left" >&2
  return 1
}

# The load balancer finds API servers by their first DNS names, so a new one takes the name of one that is gone.
reserve_balanced_name() {
  while read -r known; do
    ! ln -s "$name" "$folder/balanced/$known" 2>/dev/null || { echo "$known" && return; }
  done <"$folder/balanced-names"
}

create() {
  ! "$engine" container inspect "$name" >/dev/null 2>&1 || exit 17
  address=$(reserve_address)
  balanced=
  [ "$role" = worker ] || balanced=$(reserve_balanced_name)
  # shellcheck disable=SC2046
  "$engine" run $(cat "$folder/flags") --name "$name" --hostname "$name" --detach --tty --label "io.x-k8s.kind.cluster=$cluster" --label "io.x-k8s.kind.role=$role" \
    --net "$cluster" --ip "$address" ${balanced:+--network-alias "$balanced"} --env-file "$folder/environment" --init=false --cgroupns=private \
    --privileged --security-opt seccomp=unconfined --security-opt apparmor=unconfined --tmpfs /tmp --tmpfs /run --volume /var \
    --volume /lib/modules:/lib/modules:ro "$(cat "$folder/image")" >&2
  printf '{"address": "%s", "container": {"engine": "%s", "name": "%s"}}\n' "$address" "${engine##*/}" "$name"
}

# The first node's JoinConfiguration, with this node's name, address and role.
join_configuration() {
  awk -v role="$role" '
    /^---/ { if (wanted) exit; document = ""; next }
    /^kind: JoinConfiguration/ { wanted = 1 }
    /^[^ ]/ { skipped = role == "worker" && $1 == "controlPlane:" }
    !skipped { document = document $0 "\n" }
    END { printf "%s", document }' "$folder/kubeadm.conf" |
    sed -E -e "s|: \"?([0-9]+\.){3}[0-9]+\"?\$|: $(reserve_address)|" -e "s|(kind://[^/]*/[^/]*/)[^\"]*|\1$name|"
}

# persist TRIES COMMAND...
persist() {
  tries=$1
  shift
  until "$@"; do
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] || return 1
    sleep 1
  done
}

join_cluster() {
  /bin/sh "${0%/*}/node_images.sh" "$engine" "$cluster" "$folder" provide "$name"
  [ "$role" = worker ] || "$engine" exec -i "$name" sh -c 'mkdir -p /etc/kubernetes && tar -C /etc/kubernetes -xf -' <"$folder/authorities.tar"
  join_configuration | "$engine" exec -i "$name" sh -c 'cat >/kind/kubeadm.conf'
  # kubeadm refuses while a Node of that name is still Ready, and gives up when the API is away for a moment.
  persist 60 "$engine" exec "$name" kubeadm join --config /kind/kubeadm.conf
}

delete() {
  there=$(containers)
  if echo "$there" | grep -qxF -- "$name"; then "$engine" rm --force --volumes "$name"; fi
  for link in "$folder"/balanced/*; do
    [ "$(readlink "$link")" != "$name" ] || rm "$link"
  done
}

case $verb in
  remember) remember ;;
  create) create ;;
  join) join_cluster ;;
  delete) delete ;;
  *) echo "$verb: expected remember, create, join or delete" >&2 && exit 64 ;;
esac
