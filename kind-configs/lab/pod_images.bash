# shellcheck shell=bash
# Small images under the names that kubeadm, kind and the etcd operator ask for. Each is assembled in $image and then imported.

# Starts an image with a shell and the usual tools.
begin_image() {
  image=$(mktemp -d -p "$scratch")
  chmod 755 "$image"
  mkdir -p "$image"/{bin,etc,usr/local/bin}
  mkdir -m 1777 "$image/tmp"
  cp "$debian/bin/busybox" "$image/bin/"
  chroot "$image" /bin/busybox --install -s /bin
}

# add_from ROOT FILE...: files of the system in ROOT, with the libraries that they need.
add_from() {
  local root=$1
  shift
  { printf '%s\n' "$@"; chroot "$root" ldd "$@" | grep -oP '\s\K/\S+' || true; } | sort -u |
    chroot "$root" tar --create --dereference --files-from - | tar --extract -C "$image"
}

# add_programs FILE...: Go programs. Those of conda-forge need the C library.
add_programs() {
  cp --link "$@" "$image/usr/local/bin/"
  add_from "$debian" /usr/bin/true "/lib/$(uname -m)-linux-gnu/"lib{pthread.so.0,resolv.so.2,dl.so.2}
}

# finish_image NAME [INSTRUCTION...]
finish_image() {
  local name=$1
  shift
  tar --create -C "$image" . | docker import --change="ENV PATH=$image_path" "${@/#/--change=}" - "$name"
  rm -rf "$image"
}

# kubeadm_images RELEASE
kubeadm_images() { "build/kubernetes/$1/bin/kubeadm" config images list --kubernetes-version "$1"; }

# etcd_version RELEASE: the one that its kubeadm expects, such as v3.5.21.
etcd_version() { kubeadm_images "$1" | sed -n 's/.*etcd:\([0-9.]*\).*/v\1/p'; }

add_iptables() {
  local name
  add_from "$debian" /usr/sbin/{xtables-nft-multi,conntrack,nft} "/usr/lib/$(uname -m)-linux-gnu/"{xtables,libm.so.6} /etc/protocols
  for name in ip{,6}tables{,-save,-restore}; do ln -s xtables-nft-multi "$image/usr/sbin/$name"; done
}

# make_pod_images RELEASE
make_pod_images() {
  local name program
  local -a instructions
  for name in $(kubeadm_images "$1"); do
    program=$(basename "${name%:*}")
    instructions=()
    begin_image
    case $program in
      pause)
        add_from "$debian" /usr/bin/catatonit
        instructions=('ENTRYPOINT ["catatonit", "-P"]' 'USER 65535:65535')
        ;;
      coredns)
        add_programs "$lab/coredns/bin/coredns"
        cp "$recipes/coredns.sh" "$image/coredns"
        instructions=('ENTRYPOINT ["/coredns"]')
        ;;
      etcd)
        add_programs "$lab/etcd/$(etcd_version "$1")"/*
        [[ $name != *:3.5.21-* && $name != *:3.6.[0-4]-* ]] || rm "$image/usr/local/bin/etcdutl" # these images of kubeadm lack it
        ;;
      kube-proxy) add_iptables ;&
      *) add_programs "build/kubernetes/$1/bin/$program" ;;
    esac
    finish_image "$name" "${instructions[@]}"
  done
  begin_image
  add_programs "$lab/etcd/$(etcd_version "$1")"/*
  finish_image "quay.io/coreos/etcd:$(etcd_version "$1")"
}

# The etcd operator's default version is Debian's.
make_debian_etcd_image() {
  begin_image
  add_from / /usr/bin/etcd{,ctl}
  finish_image "quay.io/coreos/etcd:v$(/usr/bin/etcd --version | sed -n 's/^etcd Version: //p')"
}

# make_balancer_image NAME
make_balancer_image() {
  begin_image
  add_from "$debian" /usr/sbin/haproxy /usr/bin/{bash,cp}
  cp "$recipes/envoy.sh" "$image/usr/local/bin/envoy"
  finish_image "$1"
}

# Laid out as by the Dockerfile, but without Debian and git, because every new node loads it.
make_skidpad_image() {
  local own=/usr/libexec/skidpad
  begin_image
  packaging/assemble.bash build "$image/usr"
  strip "$image$own/lib/skidpad"
  cp packaging/entrypoint.sh "$image$own/"
  ln -s "$own"/bin/etcd{,ctl} "$image/usr/bin/"
  mkdir "$image/work"
  finish_image "$skidpad_image" "ENV PATH=$image_path:$own/controllers" 'WORKDIR /work' "ENTRYPOINT [\"$own/entrypoint.sh\"]"
}
