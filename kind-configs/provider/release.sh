#!/bin/sh
# Stages a release of Kubernetes on a node of a kind cluster, so that the version operator can upgrade to it without a registry.
#     release.sh ENGINE CLUSTER FOLDER VERB NODE RELEASE OPERATOR_IMAGE [SOURCE]
#         keep      the release that the node runs, to go back to
#         copy      the kubelet and the pod images of the node image SOURCE
#         break     what the node runs, under another version, with an API server that always gets the flag SOURCE
# RELEASE/kubelet comes last: it tells the machine provider that the release is complete.
set -eu
engine=$1 cluster=$2 folder=$3 verb=$4 node=$5 release=$6 operator=docker.io/library/$7 source=${8-}
staged=/opt/skidpad/releases/$release
registry=registry.k8s.io

on_node() { "$engine" exec "$node" "$@"; }
images() { on_node ctr --namespace k8s.io images "$@"; }
is_control_plane() { on_node test -e /etc/kubernetes/manifests/kube-apiserver.yaml; }
components() { if is_control_plane; then echo kube-proxy kube-apiserver kube-controller-manager kube-scheduler; else echo kube-proxy; fi; }

# from_source FILE SCRIPT ARGUMENT...: saves what the script prints in the node image, once for all nodes.
# The label makes the container a part of the cluster, with which it is removed if skidpad is killed.
from_source() {
  file=$1 script=$2
  shift 2
  [ ! -e "$file" ] || return 0
  "$engine" run --rm --network none --log-driver none --label "io.x-k8s.kind.cluster=$cluster" --entrypoint /bin/sh "$source" -ec "$script" sh "$@" >"$file.part"
  mv "$file.part" "$file"
}

# shellcheck disable=SC2016
export_image='printf "version = 2\ndisabled_plugins = [\"io.containerd.grpc.v1.cri\"]\n" >/run/export.toml
containerd --config /run/export.toml --log-level error >&2 &
for _ in $(seq 300); do [ -S /run/containerd/containerd.sock ] || sleep 0.2; done
ctr --namespace k8s.io images export - "$1"'

# The image has the running API server, and a script in its place that adds the flag.
# shellcheck disable=SC2016
import_broken_server='work=$(mktemp -d -p /var/lib) && cd "$work"
install -D "/proc/$(pidof -s kube-apiserver)/exe" root/real/kube-apiserver
for file in /bin/sh $(ldd /bin/sh root/real/kube-apiserver 2>/dev/null | sed -n "s|^[^/]*\(/.*\) (0x.*|\1|p"); do install -D "$file" "root$file"; done
printf "#!/bin/sh\nexec /real/kube-apiserver \"\$@\" %s\n" "$2" >root/bin/kube-apiserver
chmod 755 root/bin/kube-apiserver
tar -C root -cf layer.tar .
cat >config.json <<END
{"architecture": "$(uname -m | sed "s/x86_64/amd64/; s/aarch64/arm64/")", "os": "linux", "config": {"Env": ["PATH=/bin"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum layer.tar | cut -c-64)"]}}
END
echo "[{\"Config\": \"config.json\", \"RepoTags\": [\"$1\"], \"Layers\": [\"layer.tar\"]}]" >manifest.json
tar -cf - manifest.json config.json layer.tar | ctr --namespace k8s.io images import --no-unpack -
rm -rf "$work"'

keep_kubelet() { on_node cp /usr/bin/kubelet "$staged/kubelet"; }

copy_release() {
  present=$(images list --quiet)
  for component in $(components); do
    image=$registry/$component:$release archive=$folder/$component-$release.tar
    if echo "$present" | grep -qxF "$image"; then continue; fi
    from_source "$archive" "$export_image" "$image"
    "$engine" exec -i "$node" ctr --namespace k8s.io images import --no-unpack - <"$archive"
  done
  from_source "$folder/kubelet-$release" 'cat /usr/bin/kubelet'
  # shellcheck disable=SC2016
  said=$("$engine" exec -i "$node" sh -ec 'cat >"$1" && chmod 755 "$1" && "$1" --version' sh "$staged/kubelet" <"$folder/kubelet-$release")
  [ "$said" = "Kubernetes $release" ] || { echo "the kubelet of $source is $said; expected $release" >&2 && exit 1; }
}

break_release() {
  running=$(on_node cat /kind/version)
  for component in $(components); do
    case $component in
      kube-apiserver) on_node sh -ec "$import_broken_server" sh "$registry/$component:$release" "$source" ;;
      *) images tag --force "$registry/$component:$running" "$registry/$component:$release" ;;
    esac
  done
  keep_kubelet
}

on_node mkdir -p "$staged"
images tag --force "$operator" "${operator%:*}:$release"
case $verb in
  keep) keep_kubelet ;;
  copy) copy_release ;;
  break) break_release ;;
  *) echo "$verb: expected keep, copy or break" >&2 && exit 64 ;;
esac
