#include "harness/machines/node_shaping.hpp"

#include <sstream>

#include "harness/machines/node_command.hpp"

namespace skidpad::machines {

namespace {

/// Identifies skidpad's queues: nothing else uses this handle.
constexpr const char* handle = "5c1d:";

std::string microseconds(Duration duration) {
  return std::to_string(std::chrono::ceil<std::chrono::microseconds>(duration).count()) + "us";
}

std::string netem(const LinkRule& rule) {
  // netem's jitter varies the delay in both directions.
  std::string words = "limit 100000 delay " + microseconds(rule.delay + rule.jitter / 2);
  if (rule.jitter > Duration{}) words += " " + microseconds(rule.jitter / 2);
  return words;
}

}  // namespace

const char* const list_shaping_script = "tc -s qdisc show 2>/dev/null";

NodeFault shaping_fault(const std::vector<OutgoingLink>& links) {
  ASSERT(!links.empty() && links.size() <= shaped_links_max);
  const std::string ours = std::string("tc qdisc show | sed -n 's/^qdisc prio ") + handle +
                           " dev \\([^ ]*\\) root.*/\\1/p' | while read -r device; do tc qdisc del dev \"$device\" root || exit 1; done";
  NodeFault fault;
  fault.name = shaping_name;
  fault.title = "slow links to";
  for (const OutgoingLink& link : links) fault.title += (&link == &links.front() ? " " : ", ") + link.to;
  fault.undo = std::string(list_shaping_script) + "\n" + ours;
  // The first class takes all packets that are not for one of these receivers.
  fault.action = std::string(list_shaping_script) + "\n" + ours + R"SH(
shape() {
  address=$1 class=$2
  shift 2
  device=$(ip -4 route get "$address" | sed -n 's/.* dev \([^ ]*\).*/\1/p')
  if ! tc qdisc show dev "$device" root | grep -q '^qdisc prio 5c1d:'; then
    if tc qdisc show dev "$device" root | grep -qv '^qdisc [^ ]* 0:'; then
      echo "$device has a queue that somebody configured" >&2
      return 1
    fi
    tc qdisc add dev "$device" root handle 5c1d: prio bands 16 priomap 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 || return 1
  fi
  tc qdisc add dev "$device" parent "5c1d:$class" netem "$@" && tc filter add dev "$device" parent 5c1d: protocol ip prio 1 u32 match ip dst "$address/32" flowid "5c1d:$class"
}
)SH";
  for (std::size_t i = 0; i < links.size(); ++i) {
    char minor[8];
    std::snprintf(minor, sizeof minor, "%zx", i + 2);
    fault.action += "shape " + shell_quoted(links[i].address) + " " + minor + " " + netem(links[i].rule) + " || exit 1\n";
  }
  return fault;
}

std::vector<std::uint64_t> parse_shaped_packets(std::string_view printed) {
  std::vector<std::uint64_t> packets;
  std::optional<std::size_t> current;
  std::istringstream lines{std::string(printed)};
  for (std::string line; std::getline(lines, line);) {
    // qdisc netem 8001: dev eth0 parent 5c1d:2 limit 100000 delay 20ms
    //  Sent 1234 bytes 12 pkt (dropped 0, overlimits 0 requeues 0)
    if (line.rfind("qdisc ", 0) == 0) {
      const std::size_t parent = line.find(std::string(" parent ") + handle);
      current.reset();
      if (line.rfind("qdisc netem ", 0) != 0 || parent == std::string::npos) continue;
      const unsigned long minor = std::strtoul(line.c_str() + parent + 8 + std::string_view(handle).size(), nullptr, 16);
      if (minor >= 2 && minor < 2 + shaped_links_max) current = minor - 2;
      continue;
    }
    if (!current || line.rfind(" Sent ", 0) != 0) continue;
    std::istringstream words(line);
    std::string skipped;
    std::uint64_t count = 0;
    words >> skipped >> skipped >> skipped >> count;
    if (packets.size() <= *current) packets.resize(*current + 1);
    packets[*current] += count;
    current.reset();
  }
  return packets;
}

}  // namespace skidpad::machines
