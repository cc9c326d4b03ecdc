#include "harness/machines/node_shortages.hpp"

#include "harness/machines/node_command.hpp"
#include "harness/machines/node_links.hpp"

namespace skidpad::machines {

namespace {

/// An address from a range that is reserved for documentation, so nothing is there.
constexpr const char* nowhere = "192.0.2.1";

std::string percent(runtime::Ratio share) { return std::to_string(share.numerator * 100 / share.denominator); }

// --- names ---

std::string names_table(const std::string& run_id) {
  std::string table = "skidpad_names_" + run_id;
  std::replace(table.begin(), table.end(), '-', '_');
  return table;
}

/// Lists each name server that a program on the node uses, including pods. Incoming queries are dropped only for these servers.
constexpr const char* list_name_servers =
    R"SH(servers=$(cat /etc/resolv.conf /proc/[0-9]*/root/etc/resolv.conf 2>/dev/null | while read -r key address rest; do
  [ "$key" != nameserver ] || echo "${address%%%*}"
done | sort -u)
)SH";

NodeFault silent_names_by_nft(NodeFault fault, const std::string& table) {
  fault.undo = remove_nft_table_script(table);
  fault.action = list_name_servers + std::string("{\n  echo 'table inet ") + table + R"SH( {
  chain outgoing {
    type filter hook output priority -300; policy accept;
    udp dport 53 counter drop
    tcp dport { 53, 853 } counter drop
  }
  chain incoming {
    type filter hook prerouting priority -300; policy accept;'
  for server in $servers; do
    family=ip
    case $server in *:*) family=ip6 ;; esac
    echo "    $family daddr $server udp dport 53 counter drop"
    echo "    $family daddr $server tcp dport { 53, 853 } counter drop"
  done
  echo '  }
}'
} | nft -f -)SH";
  return fault;
}

NodeFault silent_names_by_iptables(NodeFault fault, const std::string& run_id) {
  const std::string chain = "SKIDPAD-NS-" + run_id.substr(0, 16);
  fault.undo = "tables='iptables -w 10 -t mangle'\nfor from in OUTPUT PREROUTING; do\n  while rule=$($tables -S \"$from\" | grep -- '-j " +
               chain + "$' | head -n 1) && [ -n \"$rule\" ]; do\n    $tables -D ${rule#-A } || exit 1\n  done\ndone\n! $tables -S " +
               chain + " >/dev/null 2>&1 || { $tables -F " + chain + " && $tables -X " + chain + "; }";
  fault.action =
      list_name_servers + std::string("tables='iptables -w 10 -t mangle'\n$tables -N ") + chain + " && $tables -A " + chain +
      " -p udp --dport 53 -j DROP && $tables -A " + chain + " -p tcp -m multiport --dports 53,853 -j DROP && $tables -I OUTPUT 1 -j " +
      chain +
      " || exit 1\nfor server in $servers; do\n  case $server in *:*) continue ;; esac\n  $tables -I PREROUTING 1 -d \"$server\" -j " +
      chain + " || exit 1\ndone";
  return fault;
}

// --- processors and memory ---

/// Programs that run until the undo. `begin COMMAND` starts one in its own session, outside the process group that ends with skidpad's
/// connection.
std::string starting(const std::string& list) {
  return "list=" + shell_quoted(list) + "\n" + R"SH(begin() {
  setsid sh -c "$1" skidpad-strain </dev/null >/dev/null 2>&1 &
  { read -r stat <"/proc/$!/stat"; } 2>/dev/null || return 1
  set -- $! ${stat##*") "}
  echo "$1 ${21}" >>"$list"
  for group in /sys/fs/cgroup/cgroup.procs /sys/fs/cgroup/systemd/cgroup.procs /sys/fs/cgroup/memory/cgroup.procs /sys/fs/cgroup/cpu/cgroup.procs; do
    [ ! -w "$group" ] || echo "$1" >"$group"
  done 2>/dev/null
  return 0
}
)SH";
}

std::string ending(const std::string& list) {
  return "list=" + shell_quoted(list) + "\n" + R"SH([ -f "$list" ] || exit 0
while read -r pid started; do
  { read -r stat <"/proc/$pid/stat"; } 2>/dev/null || continue
  set -- ${stat##*") "}
  [ "${20}" != "$started" ] || kill -KILL "-$pid"
done <"$list"
rm -f "$list")SH";
}

constexpr const char* read_memory = R"SH(total=0 available=0
while read -r key kilobytes unit; do
  case $key in MemTotal:) total=$kilobytes ;; MemAvailable:) available=$kilobytes ;; esac
done </proc/meminfo
)SH";

// --- the registry ---

/// Points the name to an unreachable address. Addresses that /etc/hosts already had for it become unreachable too, because resolvers use
/// all lines with that name.
NodeFault registry_fault(NodeFault fault, const std::string& host, const std::string& ssh_connection, const std::string& run_id) {
  fault.kept = true;  // the entry in /etc/hosts outlives a reboot
  const bool by_address = runtime::is_ipv4(host);
  const std::string mark = "# skidpad " + run_id;
  const std::string list = shell_quoted(guarded_directories(run_id).kept + "/registry");
  fault.undo = "if grep -q " + shell_quoted(mark + "$") + " /etc/hosts; then\n  hosts=$(sed " + shell_quoted("/" + mark + "$/d") +
               " /etc/hosts; echo .) && printf '%s' \"${hosts%.}\" >/etc/hosts || exit 1\nfi\n" + "[ -f " + list +
               " ] || exit 0\nwhile read -r address; do\n  ! ip route show type unreachable \"$address\" | grep -q . || ip route del "
               "unreachable \"$address\" || exit 1\ndone <" +
               list + "\nrm -f " + list;
  fault.action = "host=" + shell_quoted(host) + "\nclient=" + shell_quoted(ssh_connection.substr(0, ssh_connection.find(' '))) +
                 "\naddresses=" + (by_address ? shell_quoted(host) : nowhere) + "\n";
  if (!by_address) {
    fault.action += R"SH(while read -r address names; do
  for name in ${names%%#*}; do
    [ "$name" != "$host" ] || addresses="$addresses $address"
  done
done </etc/hosts
)SH";
  }
  fault.action += R"SH(for address in $addresses; do
  [ "$address" != "$client" ] || { echo "$host is where skidpad runs, which must stay in reach" >&2; exit 1; }
  case $address in *:*) continue ;; esac
  echo "$address" >>)SH" +
                  list + "\n  ip route replace unreachable \"$address\" || exit 1\ndone";
  if (!by_address) {
    fault.action +=
        "\nhosts=$(cat /etc/hosts; echo .) && printf '%s' \"" + std::string(nowhere) + " $host " + mark + "\n${hosts%.}\" >/etc/hosts";
  }
  return fault;
}

}  // namespace

std::string shortage_name(Supply of) { return "8-" + std::string(word_of(of)); }

NodeFault shortage_fault(const Shortage& shortage, const NodeFacts& facts, const std::string& run_id) {
  const std::string list = guarded_directories(run_id).run + "/" + std::string(word_of(shortage.of));
  NodeFault fault;
  switch (shortage.of) {
    case Supply::names:
      fault.title = "name servers silent";
      ASSERT(facts.link_tool != LinkTool::none);
      fault = facts.link_tool == LinkTool::nft ? silent_names_by_nft(std::move(fault), names_table(run_id))
                                               : silent_names_by_iptables(std::move(fault), run_id);
      break;
    case Supply::processors:
      fault.title = "processors busy to " + percent(shortage.share) + "%";
      fault.undo = ending(list);
      fault.action = starting(list) + "count=$((($(grep -c '^processor' /proc/cpuinfo) * " + percent(shortage.share) +
                     " + 50) / 100))\n[ \"$count\" -gt 0 ] || count=1\nwhile [ \"$count\" -gt 0 ]; do\n  begin 'while :; do :; done' || "
                     "exit 1\n  count=$((count - 1))\ndone";
      break;
    case Supply::memory:
      fault.title = percent(shortage.share) + "% of the memory in use";
      fault.undo = ending(list);
      // `tail` keeps input without a newline in memory.
      fault.action = starting(list) + read_memory + "kilobytes=$((total * " + percent(shortage.share) + R"SH( / 100 - total + available))
[ "$kilobytes" -gt 0 ] || { echo "more than that is in use already" >&2; exit 1; }
begin "echo 1000 >/proc/self/oom_score_adj; { head -c ${kilobytes}K /dev/zero; exec sleep 1000000; } | tail -n 1")SH";
      break;
    case Supply::registry:
      fault.title = "the registry " + shortage.registry + " out of reach";
      fault = registry_fault(std::move(fault), shortage.registry, facts.ssh_connection, run_id);
      break;
    case Supply::container_runtime: fault = unit_fault(facts.runtime_unit); break;
  }
  fault.name = shortage_name(shortage.of);
  return fault;
}

std::string shortage_look_script(const Shortage& shortage, const NodeFacts& facts, const std::string& run_id) {
  const std::string answer = "yes=no\n";
  switch (shortage.of) {
    case Supply::names: {
      const std::string rules =
          facts.link_tool == LinkTool::nft
              ? "nft list table inet " + names_table(run_id) + " | grep -c 'packets [1-9]'"
              : "iptables -w 10 -t mangle -L SKIDPAD-NS-" + run_id.substr(0, 16) + " -v -x -n | grep -c '^ *[1-9][0-9]* .*DROP'";
      return answer + "timeout 3 getent hosts name-that-nobody-has.example >/dev/null\ndropped=$(" + rules +
             ")\n[ \"$dropped\" -eq 0 ] || yes=yes\necho \"$yes questions to name servers $([ $yes = yes ] || echo 'do not ')get lost\"";
    }
    case Supply::processors:
      // The sums of all processors: user nice system idle iowait ...
      return answer + R"SH(read -r name user nice system idle rest </proc/stat
sleep 1
read -r name user2 nice2 system2 idle2 rest </proc/stat
busy=$((user2 + nice2 + system2 - user - nice - system)) all=$((user2 + nice2 + system2 + idle2 - user - nice - system - idle))
[ "$all" -gt 0 ] || all=1
[ $((busy * 100 / all)) -lt )SH" +
             std::to_string(shortage.share.numerator * 90 / shortage.share.denominator) +
             " ] || yes=yes\necho \"$yes its processors are busy for $((busy * 100 / all))% of the time\"";
    case Supply::memory:
      return answer + read_memory + "used=$(((total - available) * 100 / total))\n[ \"$used\" -lt " +
             std::to_string(shortage.share.numerator * 97 / shortage.share.denominator) +
             " ] || yes=yes\necho \"$yes $used% of its memory are in use\"";
    case Supply::registry:
      return answer + "host=" + shell_quoted(shortage.registry) + R"SH(
address=$(getent ahostsv4 "$host" | head -n 1)
address=${address%% *}
[ -n "$address" ] && ip route get "$address" >/dev/null 2>&1 || yes=yes
echo "$yes $host (${address:-no address}) is $([ $yes = no ] || echo 'not ')within reach")SH";
    case Supply::container_runtime:
      return answer + "unit=" + shell_quoted(facts.runtime_unit) +
             "\nstate=$(systemctl is-active -- \"$unit\")\n[ \"$state\" = active ] || yes=yes\necho \"$yes systemd says of $unit: $state\"";
  }
  return "";
}

ObservedShortage parse_observed_shortage(std::string_view printed) {
  while (!printed.empty() && printed.back() == '\n') printed.remove_suffix(1);
  const std::size_t space = std::min(printed.find(' '), printed.size());
  return {printed.substr(0, space) == "yes", std::string(printed.substr(std::min(space + 1, printed.size())))};
}

}  // namespace skidpad::machines
