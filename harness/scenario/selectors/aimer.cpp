#include "harness/scenario/selectors/aimer.hpp"

#include "harness/client/kubernetes/selector.hpp"
#include "harness/cluster/client_pod_name.hpp"
#include "harness/fault/asking_again.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/own/own_aim.hpp"
#include "harness/scenario/selectors/selection.hpp"

namespace skidpad::scenario {

using client::ObjectPointer;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::Task;
using runtime::text_at;

namespace {

std::string internal_address_of(const Json& node) {
  for (const Json& address : runtime::list_at(node, {"status", "addresses"})) {
    if (text_at(address, {"type"}) == "InternalIP") return text_at(address, {"address"});
  }
  return "";
}

std::size_t number_to_draw(const Selection& selection, std::size_t matches, runtime::Random& random) {
  std::size_t most = selection.count ? *selection.count : matches;
  if (selection.share) most = (matches * selection.share->numerator + selection.share->denominator - 1) / selection.share->denominator;
  return selection.up_to.value_or(false) && matches > 0 ? 1 + random.below(std::min(most, matches)) : most;
}

Result<void> check_containers_of(const Json& pod, const std::vector<std::string>& wanted) {
  std::vector<std::string> names;
  for (const char* list : {"containers", "initContainers"}) {
    for (const Json& container : runtime::list_at(pod, {"spec", list})) names.push_back(text_at(container, {"name"}));
  }
  for (const std::string& name : wanted) {
    if (std::ranges::count(names, name) == 0) {
      return Error(ErrorCode::invalid,
                   "pod " + client::key_of(pod) + " has no container " + in_quotes(name) + "; expected " + runtime::joined(names, " or "));
    }
  }
  return runtime::success();
}

std::string process_of_pod(const Json& pod) {
  if (client::namespace_of(pod) != "kube-system") return "workload";
  for (const char* label : {"component", "app", "k8s-app"}) {
    std::string word = text_at(client::labels_of(pod), {label});
    std::ranges::replace(word, '-', '_');
    if (word == "kube_dns") return "cluster_dns";
    if (word != "kubelet" && fault::find_process(word) != nullptr) return word;
  }
  return "workload";
}

}  // namespace

Aimer::Aimer(client::KubernetesClient& api, const RunPlan& plan, const cluster::ClusterPlan& nodes,
             const cluster::ExistingCluster* existing)
    : api_(api), plan_(plan), nodes_(nodes), existing_(existing), own_namespaces_{plan.workload_namespace} {}

Task<Result<std::vector<ObjectPointer>>> Aimer::list(client::ResourceType type, std::set<std::string> namespaces, std::string selector) {
  if (namespaces.empty() && cluster_outlives_run()) namespaces = own_namespaces_;
  if (namespaces.empty() || !type.namespaced()) namespaces = {""};
  const runtime::Instant due = api_.runtime().now() + std::chrono::minutes(1);
  std::vector<ObjectPointer> all;
  for (const std::string& name : namespaces) {
    client::ListOptions options;
    options.namespace_name = name;
    options.label_selector = selector;
    auto listed = co_await api_.list_all(type, options);
    while (!listed && fault::may_pass(listed.error()) && api_.runtime().now() < due) {
      co_await api_.runtime().sleep_for(std::chrono::milliseconds(200));
      listed = co_await api_.list_all(type, options);
    }
    if (!listed) co_return listed.error();
    all.insert(all.end(), listed.value().items.begin(), listed.value().items.end());
  }
  co_return all;
}

/// In the API's order, which is that of their names.
Task<Result<std::vector<Aimer::Match>>> Aimer::matches(Selection selection) {
  std::set<std::string> namespaces(selection.namespaces.begin(), selection.namespaces.end());
  if (selection.namespace_name) namespaces.insert(*selection.namespace_name);
  CO_TRY(const auto nodes, co_await list(client::types::nodes, namespaces, selection.nodes.value_or("")));
  std::map<std::string, std::string> addresses;
  for (const ObjectPointer& node : nodes) {
    if (is_among(selection.node_names, *node)) addresses[client::name_of(*node)] = internal_address_of(*node);
  }
  for (const cluster::NodePlan& node : nodes_.nodes) {
    if (addresses.contains(node.name)) addresses[node.name] = node.address;
  }
  std::vector<Match> found;
  if (!selection.pods) {
    for (const auto& [name, address] : addresses) found.push_back({{name, address}, nullptr});
    co_return found;
  }
  CO_TRY(const auto fields, client::FieldSelector::parse(selection.fields.value_or("")));
  CO_TRY(const auto annotations, client::Selector::parse(selection.annotations.value_or("")));
  CO_TRY(const auto pods, co_await list(client::types::pods, namespaces, *selection.pods));
  for (const ObjectPointer& pod : pods) {
    const auto node = addresses.find(text_at(*pod, {"spec", "nodeName"}));
    if (node == addresses.end() || client::is_deleting(*pod) || client::is_pod_finished(*pod) || cluster::is_client_pod(*pod)) continue;
    if (is_among(selection.names, *pod) && fields.matches(*pod) && annotations.matches(client::annotations_of(*pod))) {
      found.push_back({{node->first, node->second}, pod});
    }
  }
  co_return found;
}

/// Checks that each name matches something. Otherwise one misspelt name among several would go unnoticed.
Task<Result<void>> Aimer::check_names(Selection selection) {
  std::set<std::string> namespaces(selection.namespaces.begin(), selection.namespaces.end());
  if (selection.namespace_name) namespaces.insert(*selection.namespace_name);
  const std::array lists{std::pair(client::types::pods, selection.names), std::pair(client::types::nodes, selection.node_names)};
  for (const auto& [type, names] : lists) {
    if (names.size() < 2) continue;
    CO_TRY(const auto all, co_await list(type, namespaces, ""));
    for (const std::string& name : names) {
      if (std::ranges::any_of(all, [&name](const ObjectPointer& one) { return is_among({name}, *one); })) continue;
      co_return Error(ErrorCode::invalid, "names " + in_quotes(name) + ", and there is no such " + type.kind + "; expected only names of " +
                                              type.plural + " that exist");
    }
  }
  co_return runtime::success();
}

/// @param condition  what else the matches had to meet, for the error
Result<Aim> Aimer::first_of(std::vector<Match> matches, const Selection& selection, std::size_t count, std::string_view condition) const {
  if (matches.empty() || matches.size() < count) {
    const bool is_confined = cluster_outlives_run() && selection.pods && !selection.namespace_name && selection.namespaces.empty();
    const std::string found = (matches.empty() ? "no" : "only " + std::to_string(matches.size())) + (selection.pods ? " pod" : " node") +
                              (matches.size() > 1 ? "s" : "");
    return Error(ErrorCode::invalid, to_text(selection) + " matches " + found + std::string(condition) +
                                         (is_confined ? " in the run's own namespaces" : "") + "; expected at least " +
                                         std::to_string(std::max<std::size_t>(count, 1)) + (is_confined ? ", or a `namespace`" : ""));
  }
  matches.resize(count);
  std::ranges::stable_sort(matches, {}, [](const Match& match) -> const std::string& { return match.node.name; });
  Aim aim;
  for (const Match& match : matches) {
    if (aim.nodes.empty() || aim.nodes.back().name != match.node.name) aim.nodes.push_back(match.node);
    if (match.pod) aim.pods.push_back(match.pod);
  }
  return aim;
}

Task<Result<Aim>> Aimer::select(const Fault& fault, Selection selection, runtime::Random& random) {
  CO_TRY(std::vector<Match> found, co_await matches(selection));
  std::string_view condition;
  if ((fault.hits_pods() && fault.kind->touches.empty()) || !selection.containers.empty()) {
    if (std::erase_if(found, [](const Match& match) { return text_at(*match.pod, {"status", "phase"}) != "Running"; }) > 0) {
      condition = " in phase Running";
    }
    for (const Match& match : found) CO_TRY(check_containers_of(*match.pod, selection.containers));
  } else if (fault.hits_pods()) {
    if (std::erase_if(found,
                      [](const Match& match) { return client::annotations_of(*match.pod).contains("kubernetes.io/config.mirror"); }) > 0) {
      condition = " besides static pods, which the API cannot end";
    }
  }
  const std::size_t count = number_to_draw(selection, found.size(), random);
  random.shuffle(found);
  std::ranges::stable_partition(found, [this](const Match& match) { return why_outside(match.node.name).empty(); });
  co_return first_of(std::move(found), selection, count, condition);
}

/// The pods of the fault's `process`, for a fault whose target only selects nodes.
std::optional<Selection> Aimer::pods_of_process(const Fault& fault) const {
  if (const auto service = pods_of_service(fault.process.value_or(""))) return service->selection;
  return std::nullopt;
}

Task<Result<Aim>> Aimer::aim(const Fault& fault, Situation situation, runtime::Random& random) {
  const Target& target = fault.target;
  Aim aim;
  if (target.choice == Target::Choice::selected) {
    CO_TRY(aim, co_await select(fault, target.selection, random));
    CO_TRY(co_await check_names(target.selection));
  } else if (target.choice == Target::Choice::own_leader) {
    CO_TRY(aim, aim_at_leader(target.controller, situation));
  } else if (target.choice == Target::Choice::same_as && fault.hits_pods() && !fault.process) {
    Selection same{.pods = ""};
    for (const ObjectPointer& pod : pods_hit_[target.fault]) {
      same.namespaces.push_back(client::namespace_of(*pod));
      same.names.push_back(client::key_of(*pod));
    }
    if (same.names.empty()) co_return Error(ErrorCode::not_found, "the fault whose pods it means was not made");
    CO_TRY(aim, co_await select(fault, std::move(same), random));
  } else {
    CO_TRY(aim.nodes, resolve_target(target, nodes_, situation, random));
  }
  if (std::optional<Selection> pods = pods_of_process(fault); pods && (aim.pods.empty() || process_of_pods(aim.pods) != fault.process)) {
    for (const fault::TargetMachine& node : aim.nodes) pods->node_names.push_back(node.name);
    CO_TRY(aim, co_await select(fault, std::move(*pods), random));
  }
  if (fault.process == "workload" && aim.pods.empty() && plan_.scenario.is_workload_installed()) {
    if (situation.installed_pods.empty()) co_return Error(ErrorCode::not_found, "no installed pod is Ready");
    Selection installed{.pods = ""};
    installed.names = situation.installed_pods;
    for (const std::string& key : installed.names) installed.namespaces.push_back(client::split_key(key).namespace_name);
    for (const fault::TargetMachine& node : aim.nodes) installed.node_names.push_back(node.name);
    CO_TRY(aim, co_await select(fault, std::move(installed), random));
  }
  if (plan_.scenario.controllers.find_own(fault.process.value_or("")) != nullptr) {
    if (target.choice == Target::Choice::same_as) aim.pods = pods_hit_[target.fault];
    CO_TRY(aim, narrow_to_controller(std::move(aim), *fault.process, situation));
  }
  const bool loader_has_checked =
      std::ranges::none_of(plan_.scenario.faults, [](const Fault& any) { return is_placed_by_cluster(any.target) || any.kind->is_step; });
  if (loader_has_checked || fault.skips_time()) co_return aim;
  CO_TRY(check_radius(aim.nodes));
  co_return aim;
}

Task<Result<Aim>> Aimer::other_end(const Fault& fault, const Aim& target, Situation situation, runtime::Random& random) {
  Aim aim;
  if (fault.from->choice == Target::Choice::own_leader) co_return aim_at_leader(fault.from->controller, situation);
  if (fault.from->choice != Target::Choice::selected) {
    CO_TRY(aim.nodes, resolve_target(*fault.from, nodes_, situation, random));
    co_return aim;
  }
  CO_TRY(std::vector<Match> found, co_await matches(fault.from->selection));
  CO_TRY(co_await check_names(fault.from->selection));
  const std::size_t count = number_to_draw(fault.from->selection, found.size(), random);
  random.shuffle(found);
  std::ranges::stable_partition(
      found, [&target](const Match& match) { return std::ranges::count(target.nodes, match.node.name, &fault::TargetMachine::name) == 0; });
  co_return first_of(std::move(found), fault.from->selection, count, "");
}

/// The planned node of this name, or the planned node that it replaces, whose name is a prefix of its name.
const cluster::NodePlan* Aimer::planned_as(const std::string& node) const {
  auto found = std::ranges::find(nodes_.nodes, node, &cluster::NodePlan::name);
  if (found == nodes_.nodes.end() && (existing_ == nullptr || existing_->makes_machines)) {
    found = std::ranges::find_if(nodes_.nodes, [&node](const cluster::NodePlan& planned) { return node.starts_with(planned.name + "-"); });
  }
  return found == nodes_.nodes.end() ? nullptr : &*found;
}

/// The setting that keeps faults off this node; "" if a fault may hit it.
std::string Aimer::why_outside(const std::string& node) const {
  const cluster::NodePlan* const planned = planned_as(node);
  if (planned == nullptr && cluster_outlives_run()) return "the inventory";
  const auto is_its_role = [planned](Role role) { return planned == nullptr ? role == Role::worker : plays(*planned, role); };
  return std::ranges::any_of(plan_.scenario.blast_radius.roles, is_its_role) ? "" : "blast_radius.roles";
}

Result<void> Aimer::check_radius(const std::vector<fault::TargetMachine>& nodes) const {
  std::set<std::string> touched = touched_;
  for (const fault::TargetMachine& node : nodes) {
    if (const std::string limit = why_outside(node.name); !limit.empty()) {
      return Error(ErrorCode::invalid,
                   "would touch node " + node.name + ", which is outside " + limit + "; expected only nodes within that");
    }
    if (const cluster::NodePlan* planned = planned_as(node.name)) touched.insert(planned->name);
  }
  const std::size_t most = plan_.scenario.blast_radius.nodes;  // which the planner keeps within the inventory's nodes_max
  if (touched.size() <= most) return runtime::success();
  return Error(ErrorCode::invalid, "would touch " + std::to_string(touched.size()) + " nodes" +
                                       (touched_.empty() ? "" : " together with the faults before") + ", and blast_radius.nodes is " +
                                       std::to_string(most) + "; expected fewer nodes, or a larger blast radius");
}

void Aimer::note_hit(const std::string& fault_id, const Aim& aim) {
  for (const fault::TargetMachine& node : aim.nodes) {
    if (const cluster::NodePlan* planned = planned_as(node.name)) touched_.insert(planned->name);
  }
  pods_hit_[fault_id] = aim.pods;
}

std::string process_of_pods(const std::vector<ObjectPointer>& pods) {
  std::set<std::string> processes;
  for (const ObjectPointer& pod : pods) processes.insert(process_of_pod(*pod));
  return processes.size() == 1 ? *processes.begin() : "workload";
}

std::string pods_in_words(const std::vector<ObjectPointer>& pods) {
  constexpr std::size_t named_max = 10;
  std::vector<std::string> names;
  for (std::size_t i = 0; i < std::min(pods.size(), named_max); ++i) names.push_back(client::key_of(*pods[i]));
  return (pods.size() == 1 ? "pod " : "pods ") + runtime::joined(names, ", ") +
         (pods.size() > named_max ? " and " + std::to_string(pods.size() - named_max) + " more" : "");
}

std::string pods_without_link(const Aim& target, const Aim& from) {
  std::map<std::string, std::vector<std::string>> by_node;
  for (const ObjectPointer& pod : from.pods) by_node[text_at(*pod, {"spec", "nodeName"})].push_back(client::key_of(*pod));
  for (const ObjectPointer& pod : target.pods) {
    const std::string node = text_at(*pod, {"spec", "nodeName"});
    for (const std::string& other : by_node[node]) {
      if (other != client::key_of(*pod)) {
        return "pods " + client::key_of(*pod) + " and " + other + " are both on " + node +
               ", and skidpad disturbs only links between nodes; keep them apart with pod anti-affinity";
      }
    }
  }
  return "";
}

}  // namespace skidpad::scenario
