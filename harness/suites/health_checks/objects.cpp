#include "harness/suites/health_checks/objects.hpp"

#include <charconv>
#include <sstream>

namespace skidpad::suites::health_checks {
namespace {

using namespace std::chrono_literals;
using runtime::bool_at;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

std::optional<std::int64_t> number_in(const std::string& text) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

/// Milliseconds, or a text such as "2s".
Duration time_in(const Json& value, Duration otherwise) {
  constexpr std::int64_t milliseconds_max = std::int64_t{1} << 32;
  const std::string text = value.is_number() ? value.dump() : text_at(value, {});
  if (const auto number = number_in(text)) return std::chrono::milliseconds(std::clamp<std::int64_t>(*number, 0, milliseconds_max));
  Duration time{};
  return runtime::parse_go_duration(text, time) ? std::clamp<Duration>(time, 0s, std::chrono::milliseconds(milliseconds_max)) : otherwise;
}

/// "GET /healthz", without quotes and version.
std::string method_and_target(std::string line) {
  std::erase(line, '"');
  std::istringstream words(line);
  std::string method, target;
  words >> method >> target;
  return method.empty() ? "" : method + " " + target;
}

std::map<std::string, std::string> texts_at(const Json& object, std::string_view key) {
  std::map<std::string, std::string> texts;
  for (const auto& [name, value] : runtime::find(object, {key}).items()) texts[name] = text_at(value, {});
  return texts;
}

bool is_marked(const Json& object, runtime::WallTime now) {
  return client::time_at(object, {"metadata", "annotations", "health.skidpad.dev/recovering-until"}) > now;
}

bool is_in_work(const Json& object) {
  const auto has = [&object](const char* name) { return client::annotations_of(object).contains(std::string("skidpad.dev/") + name); };
  return has("coming-image") || has("upgrading-kubelet") || has("cordoned-for-replacement") || has("reboot-step");
}

/// The container that the spec names, or else the one that declares the port, or else the first.
const Json& checked_container(const Json& pod, const Json& spec) {
  static const Json none;
  const std::string named = text_at(spec, {"container"});
  const auto is_its_port = [&spec](const Json& port) { return integer_at(port, {"containerPort"}) == integer_at(spec, {"port"}); };
  for (const std::string_view list : {"containers", "initContainers"}) {
    for (const Json& container : list_at(pod, {"spec", list})) {
      if (list != "containers" && !container.contains("restartPolicy")) continue;
      if (named.empty() ? std::ranges::any_of(list_at(container, {"ports"}), is_its_port) : text_at(container, {"name"}) == named) {
        return container;
      }
    }
  }
  const Json& containers = list_at(pod, {"spec", "containers"});
  return named.empty() && !containers.empty() ? containers.front() : none;
}

void add_container(MemberSeen& member, const Json& container, const Json& status) {
  constexpr int exit_code_of_sigkill = 137;
  member.instance = text_at(status, {"containerID"}, text_at(status, {"lastState", "terminated", "containerID"}));
  member.running = runtime::find(status, {"state", "running"}).is_object();
  member.restarts = integer_at(status, {"restartCount"});
  if (container.contains("livenessProbe") || container.contains("startupProbe")) return;
  for (const std::string_view state : {"lastState", "state"}) {
    const Json& end = runtime::find(status, {state, "terminated"});
    if (integer_at(end, {"exitCode"}) == exit_code_of_sigkill && text_at(end, {"reason"}) == "Error") {
      member.killed = text_at(end, {"containerID"});
    }
  }
}

}  // namespace

CheckSeen read_spec(const Json& check) {
  const Json& spec = runtime::find(check, {"spec"});
  return {.uid = client::uid_of(check),
          .port = integer_at(spec, {"port"}),
          .request_line = method_and_target(text_at(spec, {"requestLine"})),
          .strategy = text_at(spec, {"strategy"}, "recreate"),
          .interval = time_in(runtime::find(spec, {"interval"}), 2s),
          .timeout = time_in(runtime::find(spec, {"responseTimeout"}), 2s),
          .initializing = time_in(runtime::find(spec, {"initializingTimeout"}), 1min),
          .reinitializing = time_in(runtime::find(spec, {"reinitializingTimeout"}), 1min),
          .healthy_threshold = integer_at(spec, {"healthyThreshold"}, 2),
          .unhealthy_threshold = integer_at(spec, {"unhealthyThreshold"}, 3),
          .quorum = integer_at(spec, {"quorum"}),
          .scale = integer_at(spec, {"scale"}),
          .tls = bool_at(spec, {"tls"}),
          .loopback = bool_at(spec, {"loopback"}),
          .retain_ip = bool_at(spec, {"retainIP"}),
          .of_hosts = spec.contains("hostService")};
}

CheckStatus read_status(const Json& check) {
  const Json& json = runtime::find(check, {"status"});
  CheckStatus status{
      .state = text_at(json, {"state"}),
      .refusal = client::condition_status(check, "Accepted") == "False" ? text_at(client::condition_of(check, "Accepted"), {"reason"}) : "",
      .requested = integer_at(json, {"requested"}),
      .created = integer_at(json, {"created"}),
      .unhealthy = integer_at(json, {"unhealthy"}),
      .bad = integer_at(json, {"bad"}),
      .incomplete = integer_at(json, {"incomplete"}),
      .replacements = integer_at(json, {"replacements"}),
      .hosts = texts_at(json, "hosts")};
  if (const Json& open = runtime::find(json, {"replacement"}); open.is_object()) {
    status.replacement = {integer_at(open, {"number"}), text_at(open, {"member"}), text_at(open, {"instance"}), text_at(open, {"method"}),
                          text_at(open, {"step"})};
  }
  return status;
}

MemberStatus read_member_status(const Json& member) {
  return {.state = text_at(member, {"state"}),
          .instance = text_at(member, {"instance"}),
          .recovery = text_at(member, {"recovery"}),
          .reporters = texts_at(member, "reporters")};
}

MemberSeen member_of_node(const Json& node, runtime::WallTime now) {
  const Json& labels = client::labels_of(node);
  MemberSeen member{
      .uid = client::uid_of(node), .node = client::name_of(node), .running = true, .host_network = true, .marked = is_marked(node, now)};
  member.may_recover =
      is_in_work(node) || labels.contains("node-role.kubernetes.io/control-plane") || labels.contains("node-role.kubernetes.io/etcd");
  for (const Json& address : list_at(node, {"status", "addresses"})) {
    if (member.address.empty() && text_at(address, {"type"}) == "InternalIP") member.address = text_at(address, {"address"});
  }
  return member;
}

MemberSeen member_of_pod(const Json& pod, const Json& node, const Json& spec, runtime::WallTime now) {
  const MemberSeen host = member_of_node(node, now);
  const std::string owner = text_at(client::controller_of(pod), {"kind"});
  MemberSeen member{.uid = client::uid_of(pod),
                    .node = text_at(pod, {"spec", "nodeName"}),
                    .address = text_at(pod, {"status", "podIP"}),
                    .host_network = bool_at(pod, {"spec", "hostNetwork"}),
                    .never_restarts = text_at(pod, {"spec", "restartPolicy"}) == "Never",
                    .movable = owner == "ReplicaSet" || owner == "Job",
                    .marked = host.marked || is_marked(pod, now),
                    .may_recover = host.may_recover || is_in_work(pod) || owner == "EtcdCluster"};
  const Json& container = checked_container(pod, spec);
  for (const std::string_view list : {"containerStatuses", "initContainerStatuses"}) {
    for (const Json& status : list_at(pod, {"status", list})) {
      if (text_at(status, {"name"}) == text_at(container, {"name"})) add_container(member, container, status);
    }
  }
  return member;
}

std::string owning_workload(const Json& pod) {
  const std::string& name = client::name_of(pod);
  if (client::annotations_of(pod).contains("kubernetes.io/config.mirror")) {
    return "StaticPod/" + name.substr(0, name.rfind("-" + text_at(pod, {"spec", "nodeName"})));
  }
  const std::string kind = text_at(client::controller_of(pod), {"kind"}, "Pod"),
                    owner = text_at(client::controller_of(pod), {"name"}, name);
  return kind == "ReplicaSet" && client::labels_of(pod).contains("pod-template-hash") ? "Deployment/" + owner.substr(0, owner.rfind('-'))
                                                                                      : kind + "/" + owner;
}

CheckAnnotations check_annotations(const Json& pod) {
  constexpr std::string_view prefix = "health.skidpad.dev/";
  CheckAnnotations found;
  for (const auto& [name, value] : client::annotations_of(pod).items()) {
    if (name.starts_with(prefix)) found[name.substr(prefix.size())] = text_at(value, {});
  }
  found.erase("recovering-until");
  return found;
}

std::string invalid_annotation(const CheckAnnotations& annotations) {
  for (const auto& [name, value] : annotations) {
    const std::int64_t number = number_in(value).value_or(1);
    if ((name == "port" || name == "quorum") && (number < 1 || number > 65535)) return name;
    if (name == "request-line" && std::ranges::any_of(value, [](unsigned char letter) { return std::iscntrl(letter) != 0; })) return name;
  }
  return "";
}

std::vector<std::string> unheeded_annotations(const CheckAnnotations& annotations, const CheckSeen& spec) {
  const std::map<std::string_view, std::int64_t> numbers{{"port", spec.port},
                                                         {"healthy-threshold", spec.healthy_threshold},
                                                         {"unhealthy-threshold", spec.unhealthy_threshold},
                                                         {"quorum", spec.quorum}};
  const std::map<std::string_view, Duration> times{{"interval", spec.interval},
                                                   {"response-timeout", spec.timeout},
                                                   {"initializing-timeout", spec.initializing},
                                                   {"reinitializing-timeout", spec.reinitializing}};
  const std::map<std::string_view, bool> flags{{"tls", spec.tls}, {"loopback", spec.loopback}, {"retain-ip", spec.retain_ip}};
  std::vector<std::string> names;
  for (const auto& [name, value] : annotations) {
    const bool differs = (numbers.contains(name) && number_in(value).value_or(numbers.at(name)) != numbers.at(name)) ||
                         (times.contains(name) && time_in(value, times.at(name)) != times.at(name)) ||
                         (flags.contains(name) && value == (flags.at(name) ? "false" : "true")) ||
                         (name == "strategy" && value != spec.strategy);
    if (differs) names.push_back(name);
  }
  const auto line = annotations.find("request-line");
  if (method_and_target(line == annotations.end() ? "" : line->second) != spec.request_line) names.emplace_back("request-line");
  return names;
}

}  // namespace skidpad::suites::health_checks
