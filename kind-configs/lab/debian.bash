# shellcheck shell=bash
# The Debian system that nodes run, and from which pod images take their libraries and tools.

readonly debian=$lab/debian
readonly node_packages=(systemd systemd-sysv dbus containerd runc containernetworking-plugins iptables nftables iproute2 conntrack procps curl
  ca-certificates haproxy catatonit busybox-static)

# The host's mirrors where it is Debian 12 too; otherwise mmdebstrap's own choice.
apt_sources() { ! is_debian_12 || grep -lsE '^(deb .*|Suites:.*) bookworm' /etc/apt/sources.list /etc/apt/sources.list.d/*.{list,sources} || true; }

make_debian() {
  local -a sources
  mapfile -t sources < <(apt_sources)
  rm -rf --one-file-system "$debian"
  # The host's settings for downloads may hold a proxy's password, so they do not stay in the image.
  apt-config dump | grep -iE '^Acquire::(https?::|Check-|Retries)' >"$scratch/apt.conf" || true
  # shellcheck disable=SC2016
  unshare --mount mmdebstrap --variant=essential --include="${node_packages[*]}" --aptopt="$scratch/apt.conf" --dpkgopt=force-unsafe-io \
    --dpkgopt='path-exclude=/usr/share/'{man,locale,info}'/*' bookworm "$debian" "${sources[@]}"
  rm -rf "$debian/etc/apt"
}
