#include "harness/machines/node_links.hpp"

#include <sstream>

#include "harness/machines/node_addresses.hpp"
#include "harness/machines/node_command.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::machines {

namespace {

/// At this point a packet may have 64 KiB; the kernel segments it later.
constexpr std::uint64_t burst_bytes_min = 128 << 10;
/// The port of the discard service. Dropped probes are not counted: only the cluster's own packets confirm a fault.
const std::string probe_port = "9";
/// In place of a sender's name, for the rule that counts probes from any other address.
const std::string leak_comment = "leaked -";

std::string nft_source(const std::string& address) { return (is_ipv6(address) ? "    ip6 saddr " : "    ip saddr ") + address + " "; }

std::string table_of(const std::string& run_id) {
  std::string table = "skidpad_" + run_id;
  std::replace(table.begin(), table.end(), '-', '_');
  return table;
}

/// iptables allows 28 characters.
std::string chain_of(const std::string& run_id) {
  return run_id.size() <= 20 ? "SKIDPAD-" + run_id : "SKIDPAD-" + runtime::to_hex(runtime::sha256(run_id)).substr(0, 20);
}

std::string outgoing_chain_of(const std::string& run_id) { return chain_of(run_id + "-out"); }

struct Connection {
  std::string client;
  std::string port;
};

std::optional<Connection> way_in(const std::string& ssh_connection) {
  std::istringstream words(ssh_connection);
  Connection connection;
  std::string skipped;
  words >> connection.client >> skipped >> skipped >> connection.port;
  if (connection.port.empty()) return std::nullopt;
  connection.client.resize(std::min(connection.client.size(), connection.client.find('%')));
  return connection;
}

std::string nft_rules(const std::string& table, const std::vector<IncomingLink>& links, const std::string& ssh_connection) {
  std::string text = "table inet " + table + " {}\ndelete table inet " + table + "\ntable inet " + table +
                     " {\n  chain incoming {\n    type filter hook prerouting priority -300; policy accept;\n";
  // Without neighbour discovery, a link that is cut one way would fail both ways.
  text += "    iif lo accept\n    icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept\n";
  if (const auto way = way_in(ssh_connection)) text += nft_source(way->client) + "tcp dport " + way->port + " accept\n";
  for (const IncomingLink& link : links) {
    // One rule per address: an nft set refuses networks that overlap.
    for (const std::string& address : link.addresses) {
      const std::string from = nft_source(address);
      if (link.rule.cut) text += from + "udp dport " + probe_port + " drop\n";
      text += nft_drops(from, link.from, link.rule);
      if (!link.rule.cut) text += from + "accept\n";  // else an address inside one of the networks would lose packets twice
    }
  }
  return text + "    udp dport " + probe_port + " counter comment \"" + leak_comment + "\"\n  }\n}\n";
}

std::string iptables_rules(const std::string& program, const std::string& chain, const std::vector<IncomingLink>& links,
                           const std::string& ssh_connection) {
  const bool six = program == "ip6tables";
  std::string text = "*mangle\n:" + chain + " - [0:0]\n-A " + chain + " -i lo -j RETURN\n";
  if (six) {
    text += "-A " + chain + " -p icmpv6 --icmpv6-type neighbour-solicitation -j RETURN\n-A " + chain +
            " -p icmpv6 --icmpv6-type neighbour-advertisement -j RETURN\n";
  }
  if (const auto way = way_in(ssh_connection); way && is_ipv6(way->client) == six) {
    text += "-A " + chain + " -s " + way->client + " -p tcp --dport " + way->port + " -j RETURN\n";
  }
  for (const IncomingLink& link : links) {
    for (const std::string& address : link.addresses) {
      if (is_ipv6(address) != six) continue;
      const std::string source = "-A " + chain + " -s " + address;
      if (link.rule.cut) text += source + " -p udp --dport " + probe_port + " -j DROP\n";
      text += iptables_drops(source, link.from, link.rule);
      if (!link.rule.cut) text += source + " -j RETURN\n";
    }
  }
  return text + "-A " + chain + " -p udp --dport " + probe_port + " -m comment --comment \"" + leak_comment + "\"\nCOMMIT\n";
}

std::string nft_outgoing_rules(const std::string& table, const BalancerLink& link, const std::string& ssh_connection) {
  if (link.addresses.empty()) return "";
  const auto way = way_in(ssh_connection);
  std::string text = "table inet " + table + " {\n  chain outgoing {\n    type filter hook postrouting priority -300; policy accept;\n";
  text += "    oif lo accept\n    icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept\n";
  for (const std::string& address : link.addresses) {
    const std::string to = (is_ipv6(address) ? "    ip6 daddr " : "    ip daddr ") + address + " ";
    if (way && way->client == address) text += to + "tcp sport " + way->port + " accept\n";
    text += nft_drops(to, outgoing_mark + link.to, link.rule);
  }
  return text + "  }\n}\n";
}

/// "" if the link has no address of that program's family.
std::string iptables_outgoing_rules(const std::string& program, const std::string& chain, const BalancerLink& link,
                                    const std::string& ssh_connection) {
  const auto way = way_in(ssh_connection);
  std::string text;
  for (const std::string& address : link.addresses) {
    if (is_ipv6(address) != (program == "ip6tables")) continue;
    const std::string to = "-A " + chain + " ! -o lo -d " + address;
    if (is_ipv6(address)) text += to + " -p icmpv6 -j RETURN\n";
    if (way && way->client == address) text += to + " -p tcp --sport " + way->port + " -j RETURN\n";
    text += iptables_drops(to, outgoing_mark + link.to, link.rule);
  }
  return text.empty() ? "" : "*mangle\n:" + chain + " - [0:0]\n" + text + "COMMIT\n";
}

}  // namespace

std::string nft_drops(const std::string& match, const std::string& label, const LinkRule& rule) {
  const auto dropping = [&](const std::string& condition, const std::string& kind) {
    return match + condition + "counter drop comment \"" + kind + " " + label + "\"\n";
  };
  std::string text = match + "counter comment \"all " + label + "\"\n";
  if (rule.cut) return text + dropping("", "cut");
  if (rule.loss.numerator > 0) {
    text +=
        dropping("numgen random mod " + std::to_string(rule.loss.denominator) + " < " + std::to_string(rule.loss.numerator) + " ", "lost");
  }
  if (const std::uint64_t rate = rule.bytes_per_second_max; rate > 0) {
    text += dropping("limit rate over " + std::to_string(rate) + " bytes/second burst " +
                         std::to_string(std::max(rate / 10, burst_bytes_min)) + " bytes ",
                     "over");
  }
  return text;
}

std::string iptables_drops(const std::string& match, const std::string& label, const LinkRule& rule) {
  const auto counting = [&](const std::string& kind) { return match + " -m comment --comment \"" + kind + " " + label + "\""; };
  std::string text = counting("all") + "\n";
  if (rule.cut) return text + counting("cut") + " -j DROP\n";
  if (rule.loss.numerator > 0) {
    const double share = static_cast<double>(rule.loss.numerator) / static_cast<double>(rule.loss.denominator);
    text += counting("lost") + " -m statistic --mode random --probability " + std::to_string(share) + " -j DROP\n";
  }
  if (rule.bytes_per_second_max > 0) {
    // iptables accepts no burst smaller than one second's traffic.
    const std::string kilobytes = std::to_string(std::max<std::uint64_t>(rule.bytes_per_second_max / 1024, 1)) + "kb";
    const std::string name = runtime::to_hex(runtime::sha256(match)).substr(0, 12);
    text += counting("over") + " -m hashlimit --hashlimit-name " + name + " --hashlimit-above " + kilobytes + "/s --hashlimit-burst " +
            kilobytes + " -j DROP\n";
  }
  return text;
}

std::string set_chain_script(const std::string& program, const std::string& hook, const std::string& chain, const std::string& rules) {
  const std::string tables = program + " -w 10 -t mangle ";
  if (rules.empty()) {
    return "if " + tables + "-S " + chain + " >/dev/null 2>&1; then\n  while " + tables + "-D " + hook + " -j " + chain +
           " 2>/dev/null; do :; done\n  " + tables + "-F " + chain + " && " + tables + "-X " + chain + " || exit 1\nfi\n";
  }
  return program + "-restore -w 10 --noflush <<'RULES' || exit 1\n" + rules + "RULES\n" + tables + "-C " + hook + " -j " + chain +
         " 2>/dev/null || " + tables + "-I " + hook + " 1 -j " + chain + " || exit 1\n";
}

std::string remove_nft_table_script(const std::string& table) {
  return "printf 'add table inet " + table + "\\ndelete table inet " + table + "\\n' | nft -f -";
}

std::string list_links_script(LinkTool tool, const std::string& run_id) {
  if (tool == LinkTool::nft) return "nft list table inet " + table_of(run_id) + " 2>/dev/null";
  const auto list = [](const std::string& chain) {
    const std::string arguments = " -w 10 -t mangle -L " + chain + " -v -x -n 2>/dev/null";
    return "ip6tables" + arguments + "\niptables" + arguments;
  };
  return list(outgoing_chain_of(run_id)) + "\n" + list(chain_of(run_id));  // the last one is always there, and gives the exit code
}

NodeFault links_fault(LinkTool tool, const std::string& run_id, const std::vector<IncomingLink>& links, const std::string& ssh_connection,
                      const BalancerLink& outgoing) {
  ASSERT(tool != LinkTool::none);
  NodeFault fault;
  fault.name = links_name;
  fault.title = links.empty() ? "link to the API's load balancer" : "links from";
  for (const IncomingLink& link : links) fault.title += (&link == &links.front() ? " " : ", ") + link.from;
  const std::string list = list_links_script(tool, run_id);
  if (tool == LinkTool::nft) {
    fault.undo = list + "\n" + remove_nft_table_script(table_of(run_id));
    fault.action = list + "\nnft -f - <<'RULES'\n" + nft_rules(table_of(run_id), links, ssh_connection) +
                   nft_outgoing_rules(table_of(run_id), outgoing, ssh_connection) + "RULES";
    return fault;
  }
  const std::string chain = chain_of(run_id), outgoing_chain = outgoing_chain_of(run_id);
  const bool has_ipv6 = std::any_of(links.begin(), links.end(), [](const IncomingLink& link) {
    return std::any_of(link.addresses.begin(), link.addresses.end(), is_ipv6);
  });
  fault.undo = fault.action = list + "\n";
  for (const std::string program : {"iptables", "ip6tables"}) {
    const bool is_needed = program == "iptables" || has_ipv6;
    fault.undo += set_chain_script(program, "PREROUTING", chain, "") + set_chain_script(program, "POSTROUTING", outgoing_chain, "");
    fault.action += set_chain_script(program, "PREROUTING", chain, is_needed ? iptables_rules(program, chain, links, ssh_connection) : "");
    fault.action += set_chain_script(program, "POSTROUTING", outgoing_chain,
                                     iptables_outgoing_rules(program, outgoing_chain, outgoing, ssh_connection));
  }
  return fault;
}

std::map<std::string, LinkCounters> parse_link_counters(std::string_view printed) {
  std::map<std::string, LinkCounters> counters;
  std::set<std::string> limited;
  std::istringstream lines{std::string(printed)};
  for (std::string line; std::getline(lines, line);) {
    // nft: counter packets 3 bytes 180 drop comment "cut worker-1"; iptables: 3 180 DROP ... /* cut worker-1 */
    const bool nft = line.find(" comment \"") != std::string::npos;
    const std::size_t comment = nft ? line.find(" comment \"") + 10 : line.find("/* ") + 3;
    const std::size_t numbers = nft ? line.find("packets ") : 0;
    if ((!nft && line.find("/* ") == std::string::npos) || numbers == std::string::npos) continue;
    std::istringstream words(line.substr(comment));
    std::string kind, from, skipped;
    words >> kind >> from;
    if (nft && !from.empty() && from.back() == '"') from.pop_back();
    std::istringstream counted(line.substr(numbers));
    std::uint64_t packets = 0, bytes = 0;
    if (nft) counted >> skipped >> packets >> skipped >> bytes;
    else counted >> packets >> bytes;
    if (counted.fail() || line.find(leak_comment) != std::string::npos) continue;
    LinkCounters& link = counters[from];
    if (kind == "all") {
      link.frames += packets;
      link.bytes += bytes;
    }
    if (kind == "cut") link.dropped_by_cut += packets;
    if (kind == "lost") link.lost += packets;
    if (kind == "over") {
      limited.insert(from);
      link.overflowed += packets;
    }
    if (kind == "cut" || kind == "lost" || kind == "over") link.bytes -= std::min(link.bytes, bytes);
  }
  for (auto& [from, link] : counters) {
    link.forwarded = link.frames - std::min(link.frames, link.dropped_by_cut + link.lost + link.overflowed);
    if (limited.contains(from)) link.limited = link.frames;  // every frame passed through the limit
  }
  return counters;
}

std::string probe_links_script(const std::string& main_address, const std::vector<std::string>& addresses) {
  return "port=" + probe_port + " main=" + shell_quoted(main_address) + "\nfor address in " + shell_line(addresses) + R"SH(; do
  case $address in fe80:*) continue ;; *:*) family=-6 ;; *) family=-4 ;; esac
  [ "$address" = "$main" ] || ip $family route show match "$address" | grep -qv '^default' || continue
  { bash -c 'echo >"/dev/udp/$0/$1"' "$address" "$port" || echo | nc -u -w 1 "$address" "$port"; } &
done >/dev/null 2>&1
wait
)SH";
}

bool has_leaked(std::string_view printed) {
  std::istringstream lines{std::string(printed)};
  for (std::string line; std::getline(lines, line);) {
    if (line.find(leak_comment) == std::string::npos) continue;
    const std::size_t named = line.find("packets ");  // iptables prints the count first
    if (std::strtoull(line.c_str() + (named == std::string::npos ? 0 : named + 8), nullptr, 10) > 0) return true;
  }
  return false;
}

std::string list_routes_script(const std::vector<std::string>& addresses) {
  std::string script;
  for (const std::string& address : addresses) {
    script += "echo via " + shell_quoted(address) + (is_ipv6(address) ? "\nip -6" : "\nip -4") + " route show table all via " +
              shell_quoted(address) + " 2>/dev/null\n";
  }
  return script + "exit 0";
}

std::map<std::string, std::vector<std::string>> parse_routes(std::string_view printed) {
  std::map<std::string, std::vector<std::string>> routes;
  std::vector<std::string>* current = nullptr;
  std::istringstream lines{std::string(printed)};
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    std::string first, second;
    words >> first >> second;
    if (first == "via") {
      current = &routes[second];
      *current = {second};
      continue;
    }
    const std::size_t slash = first.find('/');
    const bool network = (is_ipv6(first) || runtime::is_ipv4(first.substr(0, slash))) &&
                         (slash == std::string::npos || first.size() > slash + 2 || first[slash + 1] >= '8');
    if (current != nullptr && network && std::find(current->begin(), current->end(), first) == current->end()) current->push_back(first);
  }
  return routes;
}

}  // namespace skidpad::machines
