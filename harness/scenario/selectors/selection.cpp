#include "harness/scenario/selectors/selection.hpp"

#include "harness/client/kubernetes/object.hpp"
#include "harness/client/kubernetes/selector.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/scenario/reach.hpp"
#include "harness/scenario/selectors/selection_fields.hpp"

namespace skidpad::scenario {
namespace {

template <class Parser>
std::optional<Problem> check_selector_text(const std::optional<std::string>& text, const std::string& path) {
  const auto parsed = Parser::parse(text.value_or(""));
  if (parsed) return std::nullopt;
  return Problem{path, in_quotes(*text) + " is malformed: " + runtime::printable(parsed.error().message.substr(0, 200)) +
                           "; expected a selector such as \"app=db,tier!=cache\""};
}

std::optional<Problem> check_selection(const Target& target, const std::string& path, bool takes_containers) {
  if (target.choice != Target::Choice::selected) return std::nullopt;
  const Selection& it = target.selection;
  if (!it.pods && !it.nodes) return Problem{path, "has no selector; expected `pods` or `nodes`"};
  if (auto found = check_selector_text<client::Selector>(it.pods, path + ".pods")) return found;
  if (auto found = check_selector_text<client::Selector>(it.nodes, path + ".nodes")) return found;
  if (auto found = check_selector_text<client::Selector>(it.annotations, path + ".annotations")) return found;
  if (auto found = check_selector_text<client::FieldSelector>(it.fields, path + ".fields")) return found;
  if (it.count && it.share) return Problem{path + ".share", "contradicts `count`; expected one of the two"};
  const std::pair<const char*, bool> keys_of_pods[] = {{".namespace", it.namespace_name.has_value()},
                                                       {".namespaces", !it.namespaces.empty()},
                                                       {".names", !it.names.empty()},
                                                       {".fields", it.fields.has_value()},
                                                       {".annotations", it.annotations.has_value()},
                                                       {".containers", !it.containers.empty()}};
  for (const auto& [key, is_written] : keys_of_pods) {
    if (is_written && !it.pods) return Problem{path + key, "does not apply to nodes; expected `pods` beside it"};
  }
  if (!it.containers.empty() && !takes_containers) {
    return Problem{path + ".containers",
                   "has no effect here; expected it with a fault of containers, such as kill_process without `process`"};
  }
  return std::nullopt;
}

bool takes_containers(const Fault& fault) {
  using enum driver::Capability;
  if (!fault.aims_at_pods()) return fault.hits_pods() && fault.kind->touches.empty();
  return std::ranges::count(std::array{slow_disks, withhold_processors, withhold_memory}, fault.kind->needs) > 0 ||
         fault.settings.flag("in_pod");
}

bool selects_cluster_dns(const Target& target) {
  const std::string pods = target.selection.pods.value_or("");
  const auto selector = client::Selector::parse(pods);
  return selector && pods.find("kube-dns") != std::string::npos && selector.value().matches(Json{{"k8s-app", "kube-dns"}});
}

}  // namespace

TextRule selector_text_rule() {
  return {"^[ -~]{0,4096}$", [](std::string_view text) { return text.empty() || line_rule("").matches(text); },
          "a selector as text, such as \"app=db\""};
}

std::optional<Problem> check_label_selector(const std::string& text, const std::string& path) {
  return check_selector_text<client::Selector>(text, path);
}

bool is_among(const std::vector<std::string>& names, const Json& object) {
  return names.empty() || std::ranges::count(names, client::name_of(object)) + std::ranges::count(names, client::key_of(object)) > 0;
}

std::optional<Target> pods_of_service(std::string_view process) {
  return process == "cluster_dns" || process == "kube_proxy" ? parse_target(process).value : std::nullopt;
}

bool Fault::hits_pods() const {
  if (!kind->takes_pods) return false;
  return !process || fault::find_process(*process) == nullptr || pods_of_service(*process) ||
         (target.selection.pods && (process == "workload" || !kind->touches.empty()));
}

void fill_selector_defaults(Scenario& scenario) {
  for (Fault& fault : scenario.faults) {
    if (fault.target.choice == Target::Choice::none) fault.target = pods_of_service(fault.process.value_or("")).value_or(fault.target);
    const bool hits_dns =
        fault.process == "cluster_dns" || selects_cluster_dns(fault.target) || (fault.from && selects_cluster_dns(*fault.from));
    if (hits_dns && scenario.topology.dns_replicas == 0) scenario.topology.dns_replicas = 2;
  }
}

std::optional<Problem> check_selections(const Fault& fault, const Target& origin, const std::string& path) {
  if (fault.kind->is_step) return std::nullopt;
  if (fault.target.choice == Target::Choice::none) {
    return Problem{path + ".target", "is missing; expected a target such as one_worker, etcd_leader or {pods: SELECTOR}"};
  }
  if (auto found = check_selection(fault.target, path + ".target", takes_containers(fault))) return found;
  if (fault.settings.text("scope") == "pods" && !fault.aims_at_pods()) {
    return Problem{path + ".scope", "there are no pods to hit; expected a target such as {pods: \"app=db\"}"};
  }
  if (auto found = check_selection(fault.from.value_or(Target()), path + ".from", false)) return found;
  if (fault.kind->takes_pods && !fault.process && !origin.selection.pods) {
    if (!fault.kind->takes_process) return Problem{path + ".target", "means nodes; expected pods, such as {pods: \"app=db\"}"};
    return Problem{path + ".process", "is missing; expected a process such as kubelet or etcd, or a target such as {pods: \"app=db\"}"};
  }
  if (pods_of_service(fault.process.value_or("")) && !fault.kind->takes_pods) {
    return Problem{path + ".process", "is not for this fault; expected it with kill_process, stop_process, delete_pods or fail_pods"};
  }
  if (fault.during && (fault.hits_pods() || (fault.from && is_placed_by_cluster(*fault.from)))) {
    return Problem{path + ".during", "nothing can be selected that early; expected `at`"};
  }
  return std::nullopt;
}

NodeSet nodes_within_radius(const Scenario& scenario) {
  NodeSet allowed;
  for (const Role role : scenario.blast_radius.roles) allowed.merge(nodes_with(scenario.topology, role));
  return allowed;
}

}  // namespace skidpad::scenario
