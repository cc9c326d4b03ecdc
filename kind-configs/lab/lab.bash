#!/usr/bin/env bash
# `./dev lab`: real Kubernetes clusters without a registry. See docs/internals/lab.md.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
umask 022
started=$SECONDS

readonly recipes=$PWD/kind-configs/lab lab=$PWD/build/lab
readonly scratch=$lab/scratch image_path=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

source cmake/progress.bash
source cmake/setup.bash
source cmake/kubernetes.bash
source kind-configs/lab/versions.bash
source kind-configs/lab/debian.bash
source kind-configs/lab/go_programs.bash
source kind-configs/lab/engine.bash
source kind-configs/lab/pod_images.bash
source kind-configs/lab/node_image.bash

help() {
  cat <<'TEXT'
./dev lab [up]               make the images that are missing or outdated, and start the lab's Docker engine
./dev lab exec COMMAND...    run a command in the lab, where docker, kind, kubectl and skidpad work
./dev lab kind [CONFIG]      create the kind cluster "lab"; by default with three control-plane nodes and two workers
./dev lab kubeadm [WORKERS]  create or replace the cluster "kubeadm", by default with two workers, and write build/lab/inventory.yaml
./dev lab image              make only skidpad's image again, from what is in build/ now
./dev lab down               remove all clusters and stop the engine
./dev lab remove             also remove the images and build/lab
TEXT
}

say() { printf '[%4ds] %s\n' "$((SECONDS - started))" "$*" >&2; }
die() { printf 'error: %s\n' "$*" >&2; exit 1; }

# step "INPUT..." FUNCTION [ARGUMENT]: runs the function, unless it has run with these inputs. An input is a pattern for files in this folder, or for
# the names of earlier steps.
step() {
  local name=${2#make_}${3:+-${3##*:}} inputs status
  # shellcheck disable=SC2086
  inputs=$(for folder in "$recipes" "$lab/made"; do (cd "$folder" && find $1 -type f -exec sha256sum {} + 2>/dev/null) || true; done | LC_ALL=C sort)
  [[ ! -e $lab/made/$name || $(<"$lab/made/$name") != "$inputs" ]] || return 0
  say "making ${name//[_-]/ }"
  rm -f "$lab/made/$name"
  set +e # in a condition, the function would go on after an error
  (set -e && "${@:2}") >"$lab/logs/$name.log" 2>&1
  status=$?
  set -e
  ((status == 0)) || { tail -n 20 "$lab/logs/$name.log" >&2; die "could not make $name; log: $lab/logs/$name.log"; }
  echo "$inputs" >"$lab/made/$name"
}

# locked COMMAND...: one command at a time changes the lab.
locked() {
  mkdir -p "$lab"/{bin,logs,made}
  chmod 700 "$lab"
  {
    flock 8
    rm -rf "$scratch"
    mkdir "$scratch"
    "$@"
    rm -rf "$scratch"
  } 8>"$lab/lock"
}

check_tools() {
  command -v micromamba >/dev/null || [[ -e $lab/coredns/installed ]] ||
    die "the lab's images and clusters are skipped: its Kubernetes comes from conda-forge, and micromamba is not on PATH"
  command -v go >/dev/null || die "the lab builds kind and etcd from their Go modules; install Go 1.24 or later"
  # Not installed unasked, because the package starts a service that changes the host's firewall.
  command -v dockerd >/dev/null || die "the lab needs dockerd; fix: apt-get install docker.io"
  install_packages mmdebstrap debian-archive-keyring iproute2 etcd-server etcd-client strace
}

download() {
  local release
  for release in "${releases[@]}"; do
    install_kubernetes "$release" || die "the lab needs Kubernetes $release from conda-forge"
    step go_programs.bash make_etcd "$(etcd_version "$release")"
  done
  install_from_conda build/lab/coredns coredns || die "the lab needs CoreDNS from conda-forge"
  step go_programs.bash make_kind "$kind_version"
  step debian.bash make_debian
  ln -sf "$PWD/build/kubernetes/${releases[0]}/bin/kubectl" "$lab/bin/"
}

update_skidpad_image() {
  [[ -x build/bin/skidpad && -x build/launcher ]] || die "skidpad is not built; fix: ./dev build programs launcher"
  cksum build/bin/skidpad packaging/{assemble.bash,entrypoint.sh} >"$lab/made/build"
  step 'pod_images.bash debian build' make_skidpad_image
  docker image prune --force >/dev/null
}

up() {
  local release
  check_tools
  download
  select_engine
  start_engine
  for release in "${releases[@]}"; do step 'pod_images.bash coredns.sh debian etcd-*' make_pod_images "$release"; done
  step 'pod_images.bash debian' make_debian_etcd_image
  step 'pod_images.bash envoy.sh debian' make_balancer_image "$balancer_image"
  step 'node_image.bash pod_images-*' make_node_base
  for release in "${releases[@]}"; do step 'node node.Dockerfile node_base' make_node_image "$release"; done
  update_skidpad_image
}

ensure_up() {
  if engine_process >/dev/null && [[ -e $lab/made/build ]]; then select_engine; else locked up; fi
}

verb=${1:-up}
case $verb:$# in
  help:* | -h:* | --help:*) help; exit ;;
  exec:1) help >&2; exit 64 ;;
  up:[01] | exec:* | kind:[12] | kubeadm:[12] | image:1 | down:1 | remove:1) ;;
  *) help >&2; exit 64 ;;
esac
[[ $verb:$# != kind:2 || -f $2 ]] || { echo "error: $2: no such file; expected a configuration for kind" >&2; exit 64; }
[[ $verb:$# != kubeadm:2 || $2 == [1-9] ]] || { echo "error: WORKERS: $2; expected 1 to 9" >&2; exit 64; }
((EUID == 0)) || die "the lab needs root"
case $verb in
  up)
    locked up
    say "the lab is ready; try: ./dev lab exec skidpad run node-loss --driver kind"
    ;;
  image)
    ensure_up
    locked update_skidpad_image
    ;;
  exec)
    ensure_up
    enter_lab "${@:2}"
    ;;
  kind | kubeadm)
    ensure_up
    enter_lab "$recipes/${verb}_cluster.bash" "${@:2}"
    ;;
  down | remove)
    select_engine
    locked stop_engine
    [[ $verb == down ]] || rm -rf --one-file-system "$lab"
    ;;
esac
