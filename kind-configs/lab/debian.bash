# shellcheck shell=bash
# The Debian system that nodes run, and from which pod images take their libraries and tools.

readonly debian=$lab/debian debian_suite=trixie # that of kind's nodes
readonly node_packages=(systemd systemd-sysv dbus containerd runc containernetworking-plugins iptables nftables iproute2 conntrack procps curl
  ca-certificates jq haproxy catatonit busybox-static)

# The host's Debian mirror, if it has one; otherwise mmdebstrap's own choice.
# shellcheck disable=SC2016
debian_mirror() { apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Label: Debian' | head -n 1; }

make_debian() {
  local -a mirror
  mapfile -t mirror < <(debian_mirror)
  rm -rf --one-file-system "$debian"
  # The host's settings for downloads may hold a proxy's password, so they do not stay in the image.
  apt-config dump | grep -iE '^Acquire::(https?::|Check-|Retries)' >"$scratch/apt.conf" || true
  # shellcheck disable=SC2016
  unshare --mount mmdebstrap --variant=essential --include="${node_packages[*]}" --aptopt="$scratch/apt.conf" --dpkgopt=force-unsafe-io \
    --dpkgopt='path-exclude=/usr/share/'{man,locale,info}'/*' "$debian_suite" "$debian" "${mirror[@]}"
  rm -rf "$debian/etc/apt"
}
