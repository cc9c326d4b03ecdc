#include "harness/machines/node_facts.hpp"

#include <sstream>

namespace skidpad::machines {

using runtime::Error;
using runtime::ErrorCode;

const std::string facts_script = std::string(list_addresses_script) + R"SH(echo "boot $(cat /proc/sys/kernel/random/boot_id)"
# Linux gives its first namespace a fixed number.
case $(readlink /proc/self/ns/pid 2>/dev/null) in '' | 'pid:[4026531836]') ;; *) echo "container" ;; esac
echo "uid $(id -u)"
echo "ssh $SSH_CONNECTION"
ip -o -4 addr show 2>/dev/null | while read -r number device family address rest; do echo "address ${address%/*}"; done
# An agent of k3s or RKE2 that reaches no server falls back on the address where it registered.
{
  sed -n 's|^ *server: *"\{0,1\}https://||p' "$kubelet_kubeconfig" | head -n 1
  sed -n 's|.*"ServerURL": *"https://||p' /var/lib/rancher/*/agent/etc/*agent-load-balancer.json
} 2>/dev/null | sed -e 's|^\[\([^]]*\)\].*|\1|' -e t -e 's|[:/"].*||' | sort -u | while read -r server; do
  case $server in
    *:*) echo "$server" ;;
    *[!0-9.]*) getent ahosts "$server" ;;
    *) echo "$server" ;;
  esac
done | while read -r address rest; do
  case $address in '' | 127.* | ::1) ;; *) echo "api $address" ;; esac
done
has_device() { ip link show dev "$1" >/dev/null 2>&1; }
if has_device cilium_host; then
  echo "bypass Cilium"
  if has_device cilium_vxlan || has_device cilium_geneve; then echo "tunneled yes"; fi
elif has_device bpfin.cali; then
  echo "bypass Calico's eBPF datapath"
else
  ip -o addr show scope global 2>/dev/null | cut -d' ' -f2 | sort -u | while read -r device; do
    case $(ip link show dev "$device"; tc filter show dev "$device" ingress) in *" xdp"* | *" bpf "*) echo "bypass an eBPF program on $device" ;; esac
  done 2>/dev/null
fi
for program in nft iptables iptables-restore tc fallocate date cmp stat head tail ip setsid getent; do
  ! command -v "$program" >/dev/null || echo "program $program"
done
# Checked by the kernel, and not kept.
if command -v nft >/dev/null; then
  trouble=$(nft -c -f - 2>&1 <<'RULES'
table inet skidpad_trial {
  chain incoming {
    type filter hook prerouting priority -300; policy accept;
    ip saddr 192.0.2.1 numgen random mod 20 < 1 counter drop comment "trial"
  }
}
RULES
  ) && echo "links nft" || echo "trouble nft: $(echo "$trouble" | head -n 1)"
  trouble=$(echo 'table inet skidpad_trial { chain incoming { type filter hook prerouting priority -300; limit rate over 100 kbytes/second burst 64 kbytes drop; }; }' | nft -c -f - 2>&1) ||
    echo "limit nft: $(echo "$trouble" | head -n 1)"
else
  echo "trouble nft: there is no such program"
fi
if command -v iptables >/dev/null && command -v iptables-restore >/dev/null; then
  trouble=$(iptables -w 10 -t mangle -S PREROUTING 2>&1) && echo "links iptables" || echo "trouble iptables: $(echo "$trouble" | head -n 1)"
else
  echo "trouble iptables: there is no such program"
fi
# In a network of its own, which ends with the command.
if command -v tc >/dev/null && command -v unshare >/dev/null; then
  trouble=$(unshare -n tc qdisc add dev lo root netem delay 1ms 2>&1) || echo "netem the kernel has no netem: $(echo "$trouble" | head -n 1)"
else
  echo "netem there is no program tc"
fi
for directory in "$etcd_data" /var/lib/rancher "$kubelet_data" /var/lib; do
  [ -d "$directory" ] || continue
  echo "disk $(stat -c %d "$directory") $(stat -f -c %i "$directory") $directory"
  break
done
# There the undo of each fault is written down before it.
for directory in /run /var/lib; do
  [ ! -d "$directory/skidpad" ] || directory=$directory/skidpad
  df -Pk "$directory" 2>/dev/null | {
    read -r title
    read -r device size used free rest
    [ "$free" -lt 1024 ] 2>/dev/null && echo "crowded $directory"
  }
done
if [ -e /etc/kubernetes/manifests/etcd.yaml ]; then
  echo "distribution kubeadm"
else
  for distribution in k3s rke2; do [ ! -d /var/lib/rancher/$distribution/server/db/etcd ] || echo "distribution $distribution"; done
fi
while read -r key value; do [ "$key" != CapEff: ] || echo "capabilities $value"; done </proc/self/status
if [ -d /run/systemd/system ] && command -v systemctl >/dev/null; then
  echo "systemd yes"
  # Another runtime may run beside the kubelet's, such as Docker's containerd beside that of k3s.
  endpoint=$({ tr '\0' ' ' <"/proc/$(pidof -s kubelet)/cmdline"; echo; cat "$kubelet_data/kubeadm-flags.env" "$kubelet_data/instance-config.yaml" "$kubelet_config"; } 2>/dev/null |
    sed -n 's|.*container-\{0,1\}[rR]untime-\{0,1\}[eE]ndpoint[=: "]*\([^ "]*/[^ "]*\).*|\1|p' | head -n 1)
  [ -n "$endpoint" ] || [ ! -d /run/k3s/containerd ] || endpoint=embedded
  case $endpoint in
    '') units='crio containerd docker' ;;
    */crio.sock) units=crio ;;
    */run/containerd/containerd.sock | *docker*) units='containerd docker' ;;
    *) units= ;;
  esac
  for unit in ${runtime_unit:-$units}; do
    ! systemctl is-active --quiet "$unit" || { echo "runtime $unit"; break; }
  done
  for unit in chronyd chrony ntpd ntp ntpsec openntpd systemd-timesyncd; do
    ! systemctl is-active --quiet "$unit" || echo "keeper $unit"
  done
fi
nanoseconds=$(date +%s%N)
read -r uptime rest </proc/uptime
case $nanoseconds in *N) hundredths=${nanoseconds%N}00 ;; *) hundredths=${nanoseconds%???????} ;; esac
echo "ahead $((hundredths - ${uptime%.*} * 100 - (1${uptime#*.} - 100)))"
echo "end"
)SH";

Result<NodeFacts> parse_facts(std::string_view printed) {
  NodeFacts facts;
  std::string nft_trouble, iptables_trouble;
  facts.sources = parse_addresses(printed);
  bool whole = false;
  std::istringstream lines{std::string(printed)};
  for (std::string line; std::getline(lines, line);) {
    const std::size_t space = std::min(line.find(' '), line.size());
    const std::string key = line.substr(0, space);
    const std::string value = space < line.size() ? line.substr(space + 1) : "";
    if (key == "boot") facts.boot_id = facts.clock.boot_id = value;
    if (key == "container") facts.is_container = true;
    if (key == "uid") facts.root = value == "0";
    if (key == "ssh") facts.ssh_connection = value;
    if (key == "address") facts.addresses.push_back(value);
    if (key == "api") facts.api_addresses.insert(value);
    if (key == "program") facts.programs.insert(value);
    if (key == "links" && facts.link_tool == LinkTool::none) facts.link_tool = value == "nft" ? LinkTool::nft : LinkTool::iptables;
    if (key == "trouble") facts.link_trouble += (facts.link_trouble.empty() ? "" : "; ") + value;
    if (key == "bypass") facts.bypass = value;
    if (key == "tunneled") facts.bypass_tunneled = true;
    if (key == "limit") facts.limit_trouble = value;
    if (key == "netem") facts.netem_trouble = value;
    if (key == "disk") {
      std::istringstream words(value);
      words >> facts.disk_device >> facts.disk_id >> facts.disk_directory;
      if (facts.disk_id.find_first_not_of('0') == std::string::npos) facts.disk_id.clear();
    }
    if (key == "crowded") facts.crowded_directory = value;
    if (key == "capabilities") {
      constexpr int set_time = 25;  // CAP_SYS_TIME
      facts.may_set_clock = ((std::strtoull(value.c_str(), nullptr, 16) >> set_time) & 1) != 0;
    }
    if (key == "systemd") facts.systemd = true;
    if (key == "distribution") facts.distribution = value;
    if (key == "runtime") facts.runtime_unit = value;
    if (key == "keeper") facts.clock.keepers.push_back(value);
    if (key == "ahead") facts.clock.ahead_centiseconds = std::strtoll(value.c_str(), nullptr, 10);
    if (key == "end") whole = true;
  }
  if (!whole || facts.boot_id.empty()) return Error(ErrorCode::corrupt, "its shell does not answer as one of Linux does");
  return facts;
}

Neighbours neighbours_of(const NodeFacts& facts, const std::map<std::string, const NodeFacts*>& nodes, const std::string& host_boot_id,
                         const std::set<std::string>& host_disks) {
  // Clones of one virtual machine have equal disk numbers too, so these count only where the kernel may be the same.
  const auto may_share_kernel = [&facts](const std::string& boot_id) { return facts.is_container || facts.boot_id == boot_id; };
  Neighbours found;
  if (facts.boot_id == host_boot_id) found.on_kernel = "this host";
  if (may_share_kernel(host_boot_id) &&
      (host_disks.contains("device " + facts.disk_device) || (!facts.disk_id.empty() && host_disks.contains("id " + facts.disk_id)))) {
    found.on_disk = "this host";
  }
  for (const auto& [name, other] : nodes) {
    if (other == &facts || !may_share_kernel(other->boot_id)) continue;
    if (found.on_kernel.empty() && other->boot_id == facts.boot_id) found.on_kernel = name;
    const bool same_disk = other->disk_device == facts.disk_device || (!facts.disk_id.empty() && other->disk_id == facts.disk_id);
    if (same_disk && found.on_disk.empty()) found.on_disk = name;
  }
  if (found.on_kernel.empty() && facts.is_container) found.on_kernel = "the host of its container";
  return found;
}

std::string lacking(const NodeFacts& facts, const Neighbours& neighbours, NodeAbility ability) {
  const auto program = [&facts](const std::string& name) { return facts.programs.contains(name) ? "" : "there is no program " + name; };
  const bool between_nodes =
      ability == NodeAbility::cut_links || ability == NodeAbility::lose_frames || ability == NodeAbility::limit_links;
  if (!facts.bypass.empty() && (ability == NodeAbility::silence_names || (between_nodes && !facts.bypass_tunneled))) {
    return facts.bypass + " may take the packets of pods past the firewall";
  }
  switch (ability) {
    case NodeAbility::signal_processes:
    case NodeAbility::pause: return program("head");
    case NodeAbility::cut_links:
    case NodeAbility::lose_frames: return facts.link_tool == LinkTool::none ? facts.link_trouble : "";
    case NodeAbility::limit_links:
      return facts.link_tool == LinkTool::none ? facts.link_trouble : facts.link_tool == LinkTool::nft ? facts.limit_trouble : "";
    case NodeAbility::shape_links: return facts.netem_trouble;
    case NodeAbility::fill_disk:
      if (!neighbours.on_disk.empty()) return "its disk at " + facts.disk_directory + " is also that of " + neighbours.on_disk;
      return program("fallocate");
    case NodeAbility::slow_disk: return "no node has a way to slow its disk down";
    case NodeAbility::set_clock:
      if (!neighbours.on_kernel.empty()) return "it shares its clock with " + neighbours.on_kernel;
      return facts.may_set_clock ? program("date") : "root may not set the clock there";
    case NodeAbility::silence_names: return facts.link_tool == LinkTool::none ? facts.link_trouble : "";
    case NodeAbility::take_processors:
    case NodeAbility::take_memory:
      if (!neighbours.on_kernel.empty()) {
        return "it shares its " + std::string(ability == NodeAbility::take_memory ? "memory" : "processors") + " with " +
               neighbours.on_kernel;
      }
      return program(facts.programs.contains("setsid") ? "tail" : "setsid");
    case NodeAbility::hide_registry: return program("ip");
    case NodeAbility::stop_runtime: return facts.runtime_unit.empty() ? "its container runtime is no unit of systemd" : "";
    case NodeAbility::restore_quorum: return facts.distribution.empty() ? "its etcd is none of kubeadm's, k3s's or RKE2's" : "";
    case NodeAbility::stop_units: return facts.systemd ? "" : "it does not run systemd";
    case NodeAbility::switch_power: return "";
  }
  return "";
}

}  // namespace skidpad::machines
