# shellcheck shell=bash
# kind and etcd, built unchanged from their Go modules.

# go_build VERSION PACKAGE=FILE...: in a module of our own, because `go install` refuses etcd's `replace` lines.
go_build() (
  local version=$1 program
  local -a packages=()
  shift
  for program; do packages+=("${program%%=*}@$version"); done
  cd "$(mktemp -d -p "$scratch")" || exit
  go mod init lab
  go get "${packages[@]}"
  for program; do CGO_ENABLED=0 go build -ldflags='-s -w' -o "${program#*=}" "${program%%=*}"; done
)

# make_kind VERSION
make_kind() { go_build "$1" "sigs.k8s.io/kind=$lab/bin/kind"; }

# make_etcd VERSION
make_etcd() {
  local folder=$lab/etcd/$1 module=go.etcd.io/etcd
  go_build "$1" "$module/server/v3=$folder/etcd" "$module/etcdctl/v3=$folder/etcdctl" "$module/etcdutl/v3=$folder/etcdutl"
}
