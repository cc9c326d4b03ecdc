# shellcheck shell=bash
# Real Kubernetes programs from conda-forge, for tests and for the lab. Sourced from the root of the repository.

# install_from_conda FOLDER PACKAGE...: one environment, made once. Fails without micromamba or conda-forge; the caller says what it skips.
install_from_conda() (
  local folder=$PWD/$1
  shift
  [[ ! -e $folder/installed ]] || return 0
  command -v micromamba >/dev/null || return 1
  mkdir -p "${folder%/*}"
  exec 9>>"$folder.log"
  flock 9
  [[ ! -e $folder/installed ]] || return 0
  rm -rf "$folder"
  if ! micromamba create --yes --quiet --prefix "$folder" --override-channels --channel conda-forge "$@" >&9 2>&1; then
    echo "micromamba could not install $*; log: $folder.log" >&2
    return 1
  fi
  touch "$folder/installed"
)

# install_kubernetes RELEASE: the control plane, kubelet, kube-proxy, kubeadm and kubectl, in build/kubernetes/RELEASE/bin.
install_kubernetes() { install_from_conda "build/kubernetes/$1" kubernetes-{server,node,client}"==${1#v}"; }
