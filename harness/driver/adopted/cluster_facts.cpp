#include "harness/driver/adopted/cluster_facts.hpp"

#include <algorithm>
#include <charconv>

#include "harness/runtime/version.hpp"

namespace skidpad::driver::adopted {

using client::KubernetesClient;
using runtime::Duration;
using runtime::list_at;
using runtime::text_at;
using namespace std::chrono_literals;

namespace {

constexpr std::size_t kubelets_asked_max = 20;  ///< one request each

/// "kube-apiserver", as kubeadm labels its static pods and others follow it.
const Json* static_pod(const Json& system_pods, std::string_view component) {
  for (const Json& pod : list_at(system_pods, {"items"})) {
    if (text_at(client::labels_of(pod), {"component"}) == component) return &pod;
  }
  return nullptr;
}

bool has_role(const Json& node, std::string_view role) {
  const Json& labels = client::labels_of(node);
  return labels.contains("node-role.kubernetes.io/" + std::string(role)) &&
         text_at(labels, {"node-role.kubernetes.io/" + std::string(role)}) != "false";
}

/// Ordinary pods stay away from a node with such a taint.
bool refuses_pods(const Json& node) {
  const Json& taints = list_at(node, {"spec", "taints"});
  return std::any_of(taints.begin(), taints.end(), [](const Json& taint) {
    const std::string effect = text_at(taint, {"effect"});
    return text_at(taint, {"key"}).starts_with("node-role.kubernetes.io/") && (effect == "NoSchedule" || effect == "NoExecute");
  });
}

/// Dual-stack nodes have several.
std::string address_of(const Json& node) {
  for (const Json& address : list_at(node, {"status", "addresses"})) {
    const std::string text = text_at(address, {"address"});
    if (text_at(address, {"type"}) == "InternalIP" && runtime::is_ipv4(text)) return text;
  }
  return "";
}

int order_of(const NodeFacts& node) { return node.control_plane ? 0 : node.etcd ? 1 : 2; }

void set_from_flag(const Json* pod, std::string_view flag, Duration& timer) {
  if (pod == nullptr) return;
  Duration read{};
  const auto text = flag_of(*pod, flag);
  if (text && runtime::parse_go_duration(*text, read) && read > Duration::zero()) timer = read;
}

std::optional<std::int64_t> whole_number(const std::optional<std::string>& text) {
  std::int64_t number = 0;
  if (!text) return std::nullopt;
  const auto read = std::from_chars(text->data(), text->data() + text->size(), number);
  if (read.ec != std::errc() || read.ptr != text->data() + text->size() || number <= 0) return std::nullopt;
  return number;
}

void set_from_number(const Json* pod, std::string_view flag, Duration unit, Duration& timer) {
  if (pod == nullptr) return;
  if (const auto number = whole_number(flag_of(*pod, flag))) timer = *number * unit;
}

Json as_list(const client::ObjectList& objects) {
  Json items = Json::array();
  for (const auto& object : objects.items) items.push_back(*object);
  Json list = Json::object();
  list["items"] = std::move(items);
  return list;
}

/// Kubelets may differ: the slowest of them bounds the recovery.
Task<void> ask_kubelets(KubernetesClient& api, ClusterFacts& facts) {
  std::size_t answered = 0;
  const history::Timers stock = facts.timers;
  for (std::size_t i = 0; i < std::min(facts.nodes.size(), kubelets_asked_max); ++i) {
    if (!facts.nodes[i].ready) continue;
    auto answer = co_await api.raw("GET", "/api/v1/nodes/" + facts.nodes[i].name + "/proxy/configz");
    const auto configz = answer ? runtime::parse_json(answer.value()) : Result<Json>(answer.error());
    if (!configz) continue;
    history::Timers timers = stock;
    apply_kubelet(configz.value(), timers);
    const auto take = [&](Duration history::Timers::* member) {
      facts.timers.*member = answered == 0 ? timers.*member : std::max(facts.timers.*member, timers.*member);
    };
    for (const auto member : {&history::Timers::node_status_update_frequency, &history::Timers::node_lease_duration,
                              &history::Timers::node_lease_renew_interval, &history::Timers::kubelet_sync_frequency,
                              &history::Timers::kubelet_file_check_frequency, &history::Timers::kubelet_backoff_max}) {
      take(member);
    }
    ++answered;
  }
  facts.kubelets_told = answered > 0;
}

}  // namespace

std::optional<std::string> flag_of(const Json& pod, std::string_view name) {
  const std::string flag = "--" + std::string(name);
  for (const Json& container : list_at(pod, {"spec", "containers"})) {
    std::vector<std::string> words;
    for (const char* part : {"command", "args"}) {
      for (const Json& word : list_at(container, {part})) {
        if (word.is_string()) words.push_back(word.get<std::string>());
      }
    }
    for (std::size_t i = 0; i < words.size(); ++i) {
      if (words[i].starts_with(flag + "=")) return words[i].substr(flag.size() + 1);
      if (words[i] == flag && i + 1 < words.size() && !words[i + 1].starts_with("--")) return words[i + 1];
    }
  }
  return std::nullopt;
}

Json pods_of_k3s(const Json& nodes) {
  Json pods = Json::array();
  for (const Json& node : list_at(nodes, {"items"})) {
    // ["server", "--etcd-arg", "election-timeout=2500"]
    const auto words = runtime::parse_json(client::annotation(node, "k3s.io/node-args"));
    if (!words || !words.value().is_array() || words.value().empty() || words.value().front() != "server") continue;
    for (const char* component : {"kube-apiserver", "kube-controller-manager", "etcd"}) {
      if (component == std::string_view("etcd") && !has_role(node, "etcd")) continue;
      Json command = Json::array({component});
      for (std::size_t i = 2; i < words.value().size(); ++i) {
        const Json& word = words.value()[i];
        if (word.is_string() && words.value()[i - 1] == "--" + std::string(component) + "-arg") {
          command.push_back("--" + word.get<std::string>());
        }
      }
      Json pod = Json::object();
      pod["metadata"]["labels"]["component"] = component;
      pod["spec"]["nodeName"] = client::name_of(node);
      pod["spec"]["containers"] = Json::array({Json::object({{"command", std::move(command)}})});
      pods.push_back(std::move(pod));
    }
  }
  return pods;
}

bool is_release_of(std::string_view distribution, std::string_view release) {
  return release.find("+" + std::string(distribution)) != std::string_view::npos;
}

EtcdFiles etcd_files_of(std::string_view release, const machines::Distribution& told) {
  EtcdFiles files{"/etc/kubernetes/pki/etcd/ca.crt", "/etc/kubernetes/pki/apiserver-etcd-client.crt",
                  "/etc/kubernetes/pki/apiserver-etcd-client.key"};
  for (const char* distribution : {"k3s", "rke2"}) {
    const std::string directory = "/var/lib/rancher/" + std::string(distribution) + "/server/tls/etcd/";
    if (is_release_of(distribution, release)) files = {directory + "server-ca.crt", directory + "client.crt", directory + "client.key"};
  }
  if (!told.etcd_ca.empty()) files.authority = told.etcd_ca;
  if (!told.etcd_certificate.empty()) files.certificate = told.etcd_certificate;
  if (!told.etcd_key.empty()) files.key = told.etcd_key;
  return files;
}

void add_what_inventory_knows(const machines::Inventory& inventory, ClusterFacts& facts) {
  for (const machines::InventoryNode& host : inventory.nodes) {
    const auto plays = [&host](const char* role) { return std::ranges::count(host.roles, role) > 0; };
    if (!host.is_node) {
      facts.nodes.push_back(
          {.name = host.name, .address = host.address, .control_plane = plays("control_plane"), .etcd = plays("etcd"), .is_node = false});
    }
  }
  std::ranges::sort(facts.nodes, {}, [](const NodeFacts& node) { return std::pair(order_of(node), node.name); });
  if (inventory.distribution.api_port != 0) facts.apiserver_port = inventory.distribution.api_port;
}

std::vector<NodeFacts> nodes_of(const Json& nodes, const Json& system_pods) {
  std::map<std::string, std::vector<std::string>> components;
  for (const Json& pod : list_at(system_pods, {"items"})) {
    components[text_at(pod, {"spec", "nodeName"})].push_back(text_at(client::labels_of(pod), {"component"}));
  }
  std::vector<NodeFacts> all;
  for (const Json& node : list_at(nodes, {"items"})) {
    const auto runs = [&](std::string_view component) {
      const auto& there = components[client::name_of(node)];
      return std::find(there.begin(), there.end(), component) != there.end();
    };
    NodeFacts facts;
    facts.name = client::name_of(node);
    facts.address = address_of(node);
    facts.pod_cidr = text_at(node, {"spec", "podCIDR"});
    facts.provider_id = text_at(node, {"spec", "providerID"});
    facts.zone = text_at(client::labels_of(node), {"topology.kubernetes.io/zone"});
    facts.control_plane = has_role(node, "control-plane") || has_role(node, "master") || runs("kube-apiserver");
    facts.etcd = has_role(node, "etcd") || runs("etcd");
    facts.worker = !refuses_pods(node);
    facts.ready = client::is_node_ready(node);
    all.push_back(std::move(facts));
  }
  // If there are dedicated workers, only they count as workers: a fault aimed at a worker must not hit the control plane.
  const bool any_pure =
      std::any_of(all.begin(), all.end(), [](const NodeFacts& node) { return node.worker && !node.control_plane && !node.etcd; });
  for (NodeFacts& node : all) node.worker = node.worker && (!any_pure || (!node.control_plane && !node.etcd));
  std::sort(all.begin(), all.end(),
            [](const NodeFacts& a, const NodeFacts& b) { return std::pair(order_of(a), a.name) < std::pair(order_of(b), b.name); });
  return all;
}

history::Timers timers_of(const Json& system_pods, const runtime::Version& release) {
  history::Timers timers = history::kubernetes();
  timers.profile = "cluster";
  if (release.major == 1 && release.minor < 32) timers.node_monitor_grace_period = 40s;
  const Json* manager = static_pod(system_pods, "kube-controller-manager");
  set_from_flag(manager, "node-monitor-period", timers.node_monitor_period);
  set_from_flag(manager, "node-monitor-grace-period", timers.node_monitor_grace_period);
  set_from_flag(manager, "leader-elect-lease-duration", timers.leader_lease_duration);
  set_from_flag(manager, "leader-elect-renew-deadline", timers.leader_renew_deadline);
  set_from_flag(manager, "leader-elect-retry-period", timers.leader_retry_period);
  set_from_number(static_pod(system_pods, "kube-apiserver"), "default-unreachable-toleration-seconds", 1s, timers.toleration);
  // The bundled controllers share one poll interval, by which their reconciles are judged. A cluster may run them without the healer.
  for (const Json& pod : list_at(system_pods, {"items"})) {
    if (text_at(client::labels_of(pod), {"app"}) == "version-operator") set_from_flag(&pod, "poll-interval", timers.healer_poll_interval);
  }
  for (const Json& pod : list_at(system_pods, {"items"})) {
    if (text_at(client::labels_of(pod), {"app"}) != "node-healer") continue;
    set_from_flag(&pod, "poll-interval", timers.healer_poll_interval);
    set_from_flag(&pod, "unhealthy-after", timers.healer_unhealthy_after);
    set_from_flag(&pod, "never-joined-after", timers.healer_never_joined_after);
  }
  if (is_release_of("k3s", release.text) || is_release_of("rke2", release.text)) {  // these distributions set etcd's timers without flags
    timers.etcd_heartbeat_interval = 500ms;
    timers.etcd_election_timeout = 5s;
  }
  const Json* etcd = static_pod(system_pods, "etcd");
  set_from_number(etcd, "heartbeat-interval", 1ms, timers.etcd_heartbeat_interval);
  set_from_number(etcd, "election-timeout", 1ms, timers.etcd_election_timeout);
  return timers;
}

void apply_kubelet(const Json& configz, history::Timers& timers) {
  const Json& answered = runtime::find(configz, {"kubeletconfig"});
  const Json& config = answered.is_object() ? answered : configz;  // the kubelet's config file has the same fields
  const auto take = [&config](const char* field, Duration& timer) {
    Duration read{};
    if (runtime::parse_go_duration(text_at(config, {field}), read) && read > Duration::zero()) timer = read;
  };
  take("nodeStatusUpdateFrequency", timers.node_status_update_frequency);
  take("syncFrequency", timers.kubelet_sync_frequency);
  take("fileCheckFrequency", timers.kubelet_file_check_frequency);
  if (Duration most{};
      runtime::parse_go_duration(text_at(config, {"crashLoopBackOff", "maxContainerRestartPeriod"}), most) && most > Duration::zero()) {
    timers.kubelet_backoff_max = most;
  }
  if (const std::int64_t seconds = runtime::integer_at(config, {"nodeLeaseDurationSeconds"}); seconds > 0) {
    timers.node_lease_duration = seconds * 1s;
    timers.node_lease_renew_interval = timers.node_lease_duration / 4;
  }
}

std::optional<Duration> restart_delay_of(const std::string& unit) {
  constexpr std::string_view key = "\nRestartSec=";
  const std::size_t at = unit.find(key);
  if (at == std::string::npos) return std::nullopt;
  const std::size_t begin = at + key.size();
  std::string text = unit.substr(begin, unit.find_first_of("\r\n", begin) - begin);
  if (text.find_first_not_of("0123456789.") == std::string::npos) text += "s";
  Duration delay{};
  if (!runtime::parse_go_duration(text, delay) || delay < Duration::zero()) return std::nullopt;
  return delay;
}

Task<Result<ClusterFacts>> look_at_cluster(KubernetesClient& api) {
  ClusterFacts facts;
  auto system = co_await api.get(client::types::namespaces, "", "kube-system");
  if (!system) co_return system.error();
  facts.uid = client::uid_of(system.value());
  auto version = co_await api.raw("GET", "/version");
  if (!version) co_return version.error();
  const auto told = runtime::parse_json(version.value());
  const auto release = runtime::parse_version(told ? text_at(told.value(), {"gitVersion"}) : "");
  if (!release) co_return wrap(release.error(), "reading the cluster's version");
  facts.release = release.value().text;
  auto nodes = co_await api.list_all(client::types::nodes);
  if (!nodes) co_return nodes.error();
  client::ListOptions in_system;
  in_system.namespace_name = "kube-system";
  auto pods = co_await api.list_all(client::types::pods, std::move(in_system));
  if (!pods) co_return pods.error();
  const Json all_nodes = as_list(nodes.value());
  Json system_pods = as_list(pods.value());
  for (Json& pod : pods_of_k3s(all_nodes)) system_pods["items"].push_back(std::move(pod));
  facts.nodes = nodes_of(all_nodes, system_pods);
  for (const Json& node : list_at(all_nodes, {"items"})) {
    const NodeFacts& roles = *std::ranges::find(facts.nodes, client::name_of(node), &NodeFacts::name);
    if ((roles.control_plane || roles.etcd) && !refuses_pods(node)) facts.untainted.push_back(roles.name);
  }
  facts.timers = timers_of(system_pods, release.value());
  for (const Json& pod : list_at(system_pods, {"items"})) facts.apps.insert(text_at(client::labels_of(pod), {"app"}));
  if (static_pod(system_pods, "kube-controller-manager") == nullptr) {
    facts.unread.push_back("the controller-manager is no pod that can be seen: its timers are assumed to be those of a stock one");
  }
  if (const Json* server = static_pod(system_pods, "kube-apiserver")) {
    if (const auto port = whole_number(flag_of(*server, "secure-port")); port && *port <= 65535) {
      facts.apiserver_port = static_cast<std::uint16_t>(*port);
    }
  }
  if (const Json* etcd = static_pod(system_pods, "etcd")) {
    facts.etcd_image = text_at(list_at(*etcd, {"spec", "containers"}).front(), {"image"});
  }
  co_await ask_kubelets(api, facts);
  co_return facts;
}

}  // namespace skidpad::driver::adopted
