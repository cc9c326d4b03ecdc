# shellcheck shell=bash
# Node images with the layout that kind expects: Debian, the pod images of all releases, the files in node/, and one release's programs.

# fill_image_store ROOT: lets the nodes' containerd unpack the pod images, into ROOT/var/lib/containerd.
fill_image_store() {
  mkdir -p "$1/var/lib/containerd"
  # shellcheck disable=SC2016
  docker images --format '{{.Repository}}:{{.Tag}}' | grep '^registry.k8s.io/' | xargs docker save |
    unshare --mount --net --pid --fork --kill-child sh -ec '
      mount --bind "$1" "$1"
      mount --bind "$2/var/lib/containerd" "$1/var/lib/containerd"
      mount -t proc -o ro proc "$1/proc"
      mount -t tmpfs tmpfs "$1/run"
      printf "version = 2\ndisabled_plugins = [\"io.containerd.grpc.v1.cri\"]\n" >"$1/run/config.toml"
      chroot "$1" containerd --config /run/config.toml &
      chroot "$1" ctr --connect-timeout 60s --namespace k8s.io images import -
      kill $! && wait' - "$debian" "$1"
}

# share_image_store ROOT: Docker copies /var for each node. With links in place of the layers it copies next to nothing, and nodes share the page cache.
share_image_store() {
  local layer count=0 shared=/usr/share/pod-images
  mkdir -p "$1$shared"
  for layer in "$1"/var/lib/containerd/{*.overlayfs/snapshots/*/fs,*.content/blobs/sha256/*}; do
    mv "$layer" "$1$shared/$((++count))"
    ln -s "$shared/$count" "$layer"
  done
}

make_node_base() {
  local store=$scratch/store
  mkdir -p "$debian/var/lib/containerd"
  fill_image_store "$store"
  share_image_store "$store"
  tar --create --exclude=./var/{lib/dpkg,lib/containerd,'cache/*'} -C "$debian" . -C "$store" usr/share/pod-images var/lib/containerd |
    docker import - "$node_repository:base"
}

# make_node_image RELEASE
make_node_image() {
  local context=$scratch/$1
  mkdir -p "$context/programs"
  cp -r "$recipes/node" "$context/"
  cp --link "build/kubernetes/$1"/bin/kube{adm,let,ctl} "$context/programs/"
  cp "$recipes/node.Dockerfile" "$context/Dockerfile"
  DOCKER_BUILDKIT=0 docker build --force-rm --network none --tag "$node_repository:$1" --build-arg "BASE=$node_repository:base" --build-arg "RELEASE=$1" \
    --build-arg "PAUSE=$(kubeadm_images "$1" | grep /pause:)" "$context"
}
