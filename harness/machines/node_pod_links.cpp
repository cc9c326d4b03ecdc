#include "harness/machines/node_pod_links.hpp"

#include "harness/runtime/joined.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/shell_quoted.hpp"

namespace skidpad::machines {
namespace {

// Each network namespace lists its own addresses in fib_trie. The node's namespace is skipped. File descriptor 9 keeps the matching
// namespace open, since its process may exit.
constexpr const char* find_pod_network = R"SH(
seen=$(readlink /proc/self/ns/net) found=
for process in $(grep -lsF -e "-- $address" /proc/[0-9]*/net/fib_trie | cut -d/ -f3 | sort -n); do
  { command exec 9<"/proc/$process/ns/net"; } 2>/dev/null || continue
  network=$(readlink /proc/self/fd/9)
  case $seen in *"$network"*) continue ;; esac
  seen="$seen $network"
  nsenter --net=/proc/self/fd/9 awk -v wanted="$address" '$2 == wanted { getline; if (/host LOCAL/) is = 1 } END { exit !is }' /proc/net/fib_trie && found=yes && break
done
[ -n "$found" ] || { echo "no pod has a network of its own with the address $address" >&2; exit 3; }
)SH";

std::string short_hash_of(const PodTrouble& trouble) { return runtime::to_hex(runtime::sha256(trouble.id)).substr(0, 16); }
std::string pod_table_of(const PodTrouble& trouble) { return "skidpad_" + short_hash_of(trouble); }

std::string nft_pod_script(const PodTrouble& trouble) {
  const PodPackets& it = trouble.packets;
  const std::string peer = it.inbound ? "ip saddr { " : "ip daddr { ", table = "table inet " + pod_table_of(trouble);
  std::string match = it.peers.empty() ? "" : peer + runtime::joined(it.peers, ", ") + " } ";
  if (it.port != 0) match += "meta l4proto { tcp, udp } th dport " + std::to_string(it.port) + " ";
  std::string rules = it.inbound ? "type filter hook prerouting priority -300;\niif lo accept\n"
                                 : "type filter hook postrouting priority -300;\noif lo accept\n";
  if (!it.spared.empty()) rules += peer + runtime::joined(it.spared, ", ") + " } accept\n";
  rules += nft_drops(match, "pod", trouble.rule);
  return "nft -f - <<'RULES'\n" + table + " {}\ndelete " + table + "\n" + table + " {\nchain packets {\n" + rules + "}\n}\nRULES";
}

std::string iptables_pod_rules(const PodTrouble& trouble) {
  const PodPackets& it = trouble.packets;
  const std::string add = "-A " + pod_table_of(trouble), peer = it.inbound ? " -s " : " -d ";
  std::string rules = "*mangle\n:" + pod_table_of(trouble) + " - [0:0]\n" + add + (it.inbound ? " -i" : " -o") + " lo -j RETURN\n";
  if (!it.spared.empty()) rules += add + peer + runtime::joined(it.spared, ",") + " -j RETURN\n";
  const std::string match = it.peers.empty() ? add : add + peer + runtime::joined(it.peers, ",");
  if (it.port == 0) return rules + iptables_drops(match, "pod", trouble.rule) + "COMMIT\n";
  for (const char* protocol : {" -p tcp --dport ", " -p udp --dport "}) {
    rules += iptables_drops(match + protocol + std::to_string(it.port), "pod", trouble.rule);
  }
  return rules + "COMMIT\n";
}

}  // namespace

std::string why_not_on_real_pod(const PodTrouble& trouble) {
  if (trouble.kind != PodTrouble::Kind::network) return "skidpad does not control the volumes and cgroups of an existing cluster";
  const LinkRule& rule = trouble.rule;
  const bool only_drops = rule.delay + rule.jitter == Duration::zero() && rule.duplicate.numerator + rule.reorder.numerator == 0;
  return only_drops ? "" : "on an existing cluster, a single pod's packets can only be dropped";
}

std::string in_pod_network(const std::string& address, const std::string& script) {
  return "address=" + runtime::shell_quoted(address) + find_pod_network + "nsenter --net=/proc/self/fd/9 /bin/sh -c " +
         runtime::shell_quoted(script) + "\n";
}

std::string pod_links_name(const PodTrouble& trouble) { return "2-pod-" + short_hash_of(trouble); }

NodeFault pod_links_fault(LinkTool tool, const PodTrouble& trouble) {
  const std::string &address = trouble.packets.address, table = pod_table_of(trouble),
                    hook = trouble.packets.inbound ? "PREROUTING" : "POSTROUTING";
  const bool has_nft = tool == LinkTool::nft;
  NodeFault fault;
  fault.name = pod_links_name(trouble);
  fault.title = "the network of the pod at " + address;
  fault.action =
      in_pod_network(address, has_nft ? nft_pod_script(trouble) : set_chain_script("iptables", hook, table, iptables_pod_rules(trouble)));
  const std::string removal = has_nft ? remove_nft_table_script(table) : set_chain_script("iptables", hook, table, "");
  fault.undo = "(\n" + in_pod_network(address, removal) + ") || [ $? = 3 ]\n";
  return fault;
}

std::string pod_links_look_script(LinkTool tool, const PodTrouble& trouble, const std::string& node_address) {
  const PodPackets& it = trouble.packets;
  const std::string to = it.inbound ? it.address : it.peers.empty() ? node_address : it.peers.front();
  const std::string send =
      "bash -c 'for _ in {1..20}; do echo >/dev/udp/" + to + "/" + std::to_string(it.port == 0 ? 9 : it.port) + "; done' 2>/dev/null\n";
  const std::string list = tool == LinkTool::nft ? "nft list table inet " + pod_table_of(trouble)
                                                 : "iptables -w 10 -t mangle -v -x -n -L " + pod_table_of(trouble);
  return (it.inbound && it.peers.empty() ? send : "") + in_pod_network(it.address, (it.inbound ? "" : send) + list);
}

ObservedShortage parse_observed_pod_links(std::string_view printed) {
  const LinkCounters counted = parse_link_counters(printed)["pod"];
  const std::uint64_t hit = counted.dropped_by_cut + counted.lost + counted.limited;
  return {hit > 0, std::to_string(hit) + " packets were affected"};
}

}  // namespace skidpad::machines
