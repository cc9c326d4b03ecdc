#!/bin/sh
# Puts images on the nodes of a kind cluster. The archives in FOLDER/images are for every node that joins later.
#     node_images.sh ENGINE CLUSTER FOLDER load ARCHIVE    imports it on every node
#     node_images.sh ENGINE CLUSTER FOLDER prepare         imports those archives on a temporary node, and saves containerd's new files
#     node_images.sh ENGINE CLUSTER FOLDER provide NODE    gives those files to a node that has not joined yet; without them, it imports the archives
# An import hashes and unpacks each layer. That takes several times as long as a copy, and a run would count it as recovery time.
set -eu
umask 077
engine=$1 cluster=$2 folder=$3 verb=$4
store=$folder/store.tar store_contents=$folder/store-contents

nodes() { "$engine" ps --all --filter "label=io.x-k8s.kind.cluster=$cluster" --filter "label=io.x-k8s.kind.role=$1" --format '{{.Names}}'; }
temporary_node() { /bin/sh "${0%/*}/machine.sh" "$engine" "$cluster" "$folder" "$1" "$cluster-images" worker; }

# await_containerd NODE: polls from outside, because the engine may refuse a command while the node boots.
await_containerd() {
  for _ in $(seq 120); do
    ! "$engine" exec "$1" test -S /run/containerd/containerd.sock || return 0
    sleep 1
  done
  return 1
}

# import_archive NODE ARCHIVE
import_archive() {
  snapshotter=$("$engine" exec "$1" sed -n "s/^ *snapshotter = [\"']\(.*\)[\"']/\1/p" /etc/containerd/config.toml | head -n 1)
  "$engine" exec -i "$1" ctr --namespace=k8s.io images import --digests ${snapshotter:+"--snapshotter=$snapshotter"} - <"$2"
}

# import_all NODE
import_all() { for archive in "$folder"/images/*.tar; do [ ! -e "$archive" ] || import_archive "$1" "$archive"; done; }

# tar_on NODE OPTION...: in containerd's folder, while containerd is stopped. A layer marks the folders that it replaces with an extended attribute.
tar_on() {
  node=$1
  shift
  "$engine" exec -i "$node" sh -ec 'systemctl stop containerd; tar "$@"; systemctl start containerd' sh \
    --directory=/var/lib/containerd --file=- --blocking-factor=512 --numeric-owner --xattrs '--xattrs-include=*' "$@"
}

# load ARCHIVE
load() {
  importing='' code=0
  control_plane=$(nodes control-plane)
  workers=$(nodes worker)
  for node in $control_plane $workers; do
    import_archive "$node" "$1" &
    importing="$importing $!"
  done
  for process in $importing; do wait "$process" || code=1; done
  return "$code"
}

prepare() {
  contents=$(cksum "$folder"/images/*.tar)
  [ ! -e "$store" ] || [ "$contents" != "$(cat "$store_contents")" ] || return 0
  rm -f "$store"
  trap 'rm -f "$store.part"; temporary_node delete' EXIT
  temporary_node create
  await_containerd "$cluster-images"
  import_all "$cluster-images"
  # A node writes its machine ID when it boots, so what is older is in the node image.
  tar_on "$cluster-images" --create --newer=/etc/machine-id . </dev/null >"$store.part"
  printf '%s\n' "$contents" >"$store_contents"
  mv "$store.part" "$store"
}

# provide NODE
provide() {
  await_containerd "$1"
  if [ -e "$store" ]; then tar_on "$1" --extract <"$store"; else import_all "$1"; fi
}

case $verb in
  load) load "$5" ;;
  prepare) prepare ;;
  provide) provide "$5" ;;
  *) echo "$verb: expected load, prepare or provide" >&2 && exit 64 ;;
esac
