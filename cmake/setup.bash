# The packages that ./dev needs, which sources this file.

readonly tool_packages=(clang-19 lld cmake ninja-build ccache libgtest-dev libgmock-dev libbenchmark-dev)
readonly library_packages=(libboost-dev libboost-system-dev libboost-context-dev libcpprest-dev nlohmann-json3-dev prometheus-cpp-dev libyaml-cpp-dev libcli11-dev
  libspdlog-dev libfmt-dev libssl-dev libmimalloc-dev libnghttp2-dev zlib1g-dev libsodium-dev libarchive-dev libre2-dev)
# shellcheck disable=SC2034
readonly test_packages=(libclang-rt-19-dev nftables iptables openssh-client busybox-static curl e2fsprogs iproute2 xz-utils)

has_apt() { command -v apt-get >/dev/null && command -v dpkg-query >/dev/null; }
is_debian_12() { has_apt && grep -qsx VERSION_CODENAME=bookworm /etc/os-release; }

# Prints those of the named packages that dpkg does not have.
missing_of() {
  comm -13 <(dpkg-query -W -f='${db:Status-Status} ${Package}\n' "$@" 2>/dev/null | sed -n 's/^installed //p' | sort -u) \
    <(printf '%s\n' "$@" | sort -u)
}

apt_install() {
  local -a missing as_root=()
  mapfile -t missing < <(missing_of "$@")
  ((${#missing[@]})) || return 0
  local line="apt-get install --no-install-recommends -y ${missing[*]}"
  if ((EUID != 0)); then
    command -v sudo >/dev/null || die "packages are missing and this is not root; as root: $line"
    as_root=(sudo)
    sudo -n true 2>/dev/null || [[ -t 0 ]] || die "packages are missing and sudo asks for a password; as root: $line"
  fi
  say "installing ${#missing[@]} packages and what they need: ${missing[*]}"
  as_root+=(env DEBIAN_FRONTEND=noninteractive)
  local log
  log=$(mktemp)
  apt_get() { "${as_root[@]}" apt-get -o APT::Status-Fd=1 "$@" </dev/null 2>&1 | tee "$log" | follow read_apt; }
  # A fresh machine has no package lists, an old one outdated ones: then the first try fails and the lists are fetched.
  # shellcheck disable=SC2086
  apt_get ${line#apt-get } || { apt_get update && apt_get ${line#apt-get }; } || { grep -v '^..status:' "$log" >&2; die "could not install; by hand: $line"; }
  rm -f "$log"
}

# install_packages PACKAGE...: on another distribution than Debian 12 they may be there under other names, so the build has the last word.
install_packages() {
  if is_debian_12; then
    apt_install "$@"
    return
  fi
  [[ ${named_packages:-} != *"$*"* ]] || return 0
  named_packages+=" $*"
  say "this is not Debian 12; skidpad needs these packages, or this distribution's equivalents: $*"
  ! has_apt || (apt_install "$@") || say "going on with what is installed"
}

compiler() { [[ -n ${CXX:-} ]] && echo "$CXX" || command -v clang++-19 || command -v clang++ || command -v g++; }

# setup [PACKAGE...]: what a build needs, and the packages named.
setup() {
  local -a wanted=("${tool_packages[@]}" "${library_packages[@]}" "$@")
  local tool
  # Programs, not libraries: any that is on PATH will do, whoever put it there.
  command -v etcd >/dev/null || wanted+=(etcd-server)
  command -v etcdctl >/dev/null || wanted+=(etcd-client)
  command -v kubectl >/dev/null || wanted+=(kubernetes-client)
  command -v strace >/dev/null || wanted+=(strace)
  command -v crun >/dev/null || command -v runc >/dev/null || wanted+=(crun)
  install_packages "${wanted[@]}"
  for tool in cmake ninja "$(compiler || echo clang++)"; do
    command -v "$tool" >/dev/null || die "$tool is missing; install it, and run this again"
  done
}

# install_server PACKAGE PROGRAM UNIT: tests start the program themselves. Nobody asked for the service that comes with it: it stays masked, and is not started.
install_server() {
  [[ ! -x $2 ]] && ((EUID == 0)) && has_apt || return 0
  local policy=/usr/sbin/policy-rc.d unit=/etc/systemd/system/$3.service failed=0
  mkdir -p "${unit%/*}"
  [[ -e $unit || -L $unit ]] || ln -s /dev/null "$unit"
  if [[ -e $policy ]]; then
    policy=
  else
    printf '#!/bin/sh\nexit 101\n' >"$policy"
    chmod 755 "$policy"
  fi
  (apt_install "$1") || failed=1
  [[ -z $policy ]] || rm -f "$policy"
  if ((failed)); then
    say "no $1: the tests that need it are skipped"
  else
    say "$1 is there for tests; its service is off, and \`systemctl unmask $3\` allows it"
  fi
}

install_test_servers() {
  install_server openssh-server /usr/sbin/sshd ssh
  install_server redis-server /usr/bin/redis-server redis-server
}
