#include <sstream>

#include "harness/machines/container_power.hpp"
#include "harness/machines/node_access.hpp"
#include "harness/machines/node_command.hpp"

namespace skidpad::machines {

namespace {

// "KIND TEXT" lines. What a cluster itself changes while it runs is left out: pods' mounts, scopes, devices and rules.
constexpr const char* inspect_script =
    R"SH({ nft list tables 2>/dev/null; for table in raw mangle; do { iptables -w 10 -t "$table" -S; ip6tables -w 10 -t "$table" -S; } 2>/dev/null | grep -i skidpad; done; } |
  grep -v -e '^table ip6\{0,1\} \(raw\|mangle\|nat\|filter\|security\)$' | sed 's/^/rules /'
tc qdisc show 2>/dev/null | grep -v -e ' dev \(veth\|cali\|lxc\|cni\|tap\)' -e ' 0: ' | sed 's/^/qdiscs /'
while read -r device path type rest; do
  case $path in "${runtime_data:-none}"/* | "${runtime_state:-none}"/*) continue ;; esac
  case $path in "$kubelet_data"/* | /run/containerd/* | /var/lib/containerd/* | /var/lib/docker/* | /run/netns/* | /run/k3s/* | /run/user/* | /proc/* | */io.containerd.*) continue ;; esac
  case $path in /var/lib/containers/storage/* | /run/containers/storage/* | /run/credentials/*.service) continue ;; esac
  case $type:$path in nsfs:/run/*ns/*) continue ;; esac
  echo "mounts $type $path"
done </proc/self/mounts
if [ -d /run/systemd/system ] && command -v systemctl >/dev/null; then
  units=$(systemctl list-units --plain --no-legend --type=service,socket,timer --all 2>/dev/null)
  # Services that nothing depends on, and that D-Bus, a socket or a timer starts, come and go. A one-shot unit whose condition held only at the
  # first boot, such as ldconfig, is as done after a later one.
  notes=$({ systemctl show --property=Id,BusName,TriggeredBy,WantedBy,RequiredBy,Type,RemainAfterExit,ConditionResult,ConditionTimestampMonotonic \
    -- $(echo "$units" | cut -d' ' -f1); echo; } 2>/dev/null | while read -r line; do
    case $line in
      Id=*) unit=${line#Id=} ;;
      BusName=?* | TriggeredBy=?*) triggered=yes ;;
      WantedBy=?* | RequiredBy=?*) needed=yes ;;
      Type=oneshot | RemainAfterExit=yes | ConditionResult=no | ConditionTimestampMonotonic=[1-9]*) signs=+$signs ;;
      '')
        [ -z "$triggered" ] || [ -n "$needed" ] || printf ' %s ' "$unit"
        [ "$signs" != ++++ ] || printf ' skipped:%s ' "$unit"
        triggered= needed= signs= ;;
    esac
  done)
  echo "$units" | while read -r unit load active rest; do
    case $active$notes in inactive*" skipped:$unit "*) active=active ;; active* | failed*) ;; *) continue ;; esac
    case $unit in
      '' | run-* | session-* | user@* | user-runtime* | *scope | sshd@[0-9]* | ssh@[0-9]*) continue ;;
      "$kubelet_unit".* | "$runtime_unit".* | containerd.* | crio.* | docker.* | *ntp* | chrony* | systemd-timesyncd.*) ;;  # faults stop these
      *) case $active$notes in active*" $unit "*) continue ;; esac ;;
    esac
    echo "units $active $unit"
  done
fi
for path in /proc/[0-9]*; do
  { read -r stat <"$path/stat"; } 2>/dev/null || continue
  name=${stat#*"("}
  name=${name%")"*}
  set -- ${stat##*") "}
  case $1 in T | t) echo "processes $name is stopped" ;; esac
done
for path in $(grep -l -e guardian -e strain /proc/[0-9]*/cmdline 2>/dev/null); do
  tr '\0' ' ' 2>/dev/null <"$path" | grep -q '^[^ ]*sh /[^ ]*/guardian .* watch ' && echo "processes a guardian of skidpad"
  tr '\0' ' ' 2>/dev/null <"$path" | grep -q '[s]kidpad-strain $' && echo "processes a load of skidpad's"
done
ip route show type unreachable 2>/dev/null | sed 's/^/rules route: /'
cksum /etc/hosts 2>/dev/null | while read -r sum size path; do echo "files $path $sum"; done
for path in /run/skidpad /var/lib/skidpad; do [ ! -e "$path" ] || find "$path" | sed 's/^/files /'; done
for directory in "$etcd_data" /var/lib/rancher "$kubelet_data" /var/lib; do
  for path in "$directory"/.skidpad-*; do [ ! -e "$path" ] || echo "files $path"; done
done
[ ! -d "$configuration" ] || find -H "$configuration" -type f -exec cksum {} + | while read -r sum size path; do echo "files $path $sum"; done
echo "now $(date +%s)"
echo "end"
)SH";

Task<Result<std::vector<std::string>>> address_holders(runtime::Runtime& runtime, InventoryNode node) {
  std::vector<std::string> holders;
  const auto* container = std::get_if<ContainerAccess>(&node.access);
  if (container == nullptr) co_return holders;
  const std::unique_ptr<NodeAccess> host = make_host_access(runtime, node.name);
  CO_TRY(const CommandOutput listed,
         co_await host->run(container_command(ContainerStep::list_holders, *container, node.address), "", std::chrono::seconds(30)));
  if (listed.exit_code != 0) {
    co_return runtime::Error(runtime::ErrorCode::io, "node " + node.name + ": listing containers: " + listed.error);
  }
  std::istringstream ids(listed.output);
  for (std::string id; ids >> id;) holders.push_back(id + ", which holds an address");
  co_return holders;
}

}  // namespace

Task<Result<NodeSnapshot>> inspect_node(runtime::Runtime& runtime, InventoryNode node, NodeBackendOptions options) {
  const std::string directory = options.state_directory + "/nodes";
  CO_TRY(runtime.disk().make_directories(directory, 0700));
  const std::unique_ptr<NodeAccess> access = make_node_access(runtime, node, directory);
  auto printed =
      co_await access->run(words("/bin/sh", "-c", options.distribution.with_variables(inspect_script)), "", std::chrono::seconds(30));
  co_await access->disconnect();
  if (!printed) co_return printed.error();
  NodeSnapshot snapshot;
  for (const char* kind : {"rules", "qdiscs", "mounts", "units", "processes", "files", "clock"}) snapshot[kind];
  bool whole = false;
  std::istringstream lines(printed.value().output);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t space = std::min(line.find(' '), line.size());
    const std::string kind = line.substr(0, space), text = line.substr(std::min(space + 1, line.size()));
    if (kind == "end") whole = true;
    if (const auto known = snapshot.find(kind); known != snapshot.end()) known->second.push_back(text);
    if (kind != "now") continue;
    const auto own = std::chrono::duration_cast<std::chrono::seconds>(runtime.wall_now().time_since_epoch()).count();
    const std::int64_t ahead = std::strtoll(text.c_str(), nullptr, 10) - own;
    constexpr std::int64_t noticeable = 5;
    if (std::abs(ahead) > noticeable) snapshot["clock"].push_back(ahead > 0 ? "ahead of this host's" : "behind this host's");
  }
  if (!whole) {
    co_return runtime::Error(runtime::ErrorCode::corrupt, "node " + node.name + ": it could not be inspected: " + printed.value().error);
  }
  CO_TRY(snapshot["containers"], co_await address_holders(runtime, node));
  for (auto& [kind, texts] : snapshot) std::sort(texts.begin(), texts.end());
  co_return snapshot;
}

std::vector<std::string> differences(const NodeSnapshot& before, const NodeSnapshot& after) {
  static const std::vector<std::string> none;
  std::set<std::string> kinds;
  for (const auto& [kind, lines] : before) kinds.insert(kind);
  for (const auto& [kind, lines] : after) kinds.insert(kind);
  std::vector<std::string> found;
  for (const std::string& kind : kinds) {
    const auto old = before.find(kind), now = after.find(kind);
    const std::vector<std::string>& was = old == before.end() ? none : old->second;
    const std::vector<std::string>& is = now == after.end() ? none : now->second;
    std::vector<std::string> gone, come;
    std::set_difference(was.begin(), was.end(), is.begin(), is.end(), std::back_inserter(gone));
    std::set_difference(is.begin(), is.end(), was.begin(), was.end(), std::back_inserter(come));
    for (const std::string& line : gone) found.push_back(kind + ": - " + line);
    for (const std::string& line : come) found.push_back(kind + ": + " + line);
  }
  return found;
}

}  // namespace skidpad::machines
