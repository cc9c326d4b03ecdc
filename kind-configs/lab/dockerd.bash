#!/usr/bin/env bash
# dockerd.bash DATA RUN: a Docker engine in a new network and mount namespace. No interface leads out, and the kernel's settings are read-only.
set -euo pipefail
[[ ${3:-} == unshared ]] || exec unshare --net --mount "$0" "$1" "$2" unshared
readonly data=$1 run=$2

ip link set lo up
mount --bind /proc/sys /proc/sys
mount --bind /proc/sys/net /proc/sys/net # these belong to the namespace
mount -o remount,bind,ro /proc/sys
# The engine's firewall knows nothing of pod addresses, so it should not see traffic between nodes.
for setting in /proc/sys/net/bridge/bridge-nf-call-ip{,6}tables; do [[ ! -e $setting ]] || echo 0 >"$setting"; done

# The host may have an engine of its own.
in_memory=(/run/docker /run/containerd /etc/docker)
# Nodes keep /var in volumes, and several etcd members on one disk slow each other down.
(($(awk '/MemAvailable/ {print $2}' /proc/meminfo) < 8 * 1024 * 1024)) || in_memory+=("$data/volumes")
rm -rf "$data"/{containers,volumes,network}
# Otherwise dockerd makes this mount itself, and hides the one below it.
mkdir -p "$data"
mount --bind --make-shared "$data" "$data"
for folder in "${in_memory[@]}"; do
  mkdir -p "$folder"
  mount -t tmpfs -o mode=700 tmpfs "$folder"
done

# Without D-Bus, dockerd cannot ask the host's firewalld for rules.
exec env -i PATH="$PATH" DBUS_SYSTEM_BUS_ADDRESS=unix:path=/dev/null dockerd --host "unix://$run/docker.sock" --pidfile "$run/dockerd.pid" \
  --data-root "$data" --storage-driver overlay2 --exec-opt native.cgroupdriver=cgroupfs --cgroup-parent "/${run##*/}" \
  --dns 127.0.0.1 --dns-search . --log-level warn
