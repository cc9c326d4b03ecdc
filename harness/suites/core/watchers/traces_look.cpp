#include "harness/suites/core/watchers/traces_look.hpp"

#include <set>

#include "harness/cluster/addon.hpp"
#include "harness/suites/core/events.hpp"

namespace skidpad::scenario {
namespace {

using runtime::Result;
using runtime::Task;
using runtime::text_at;
using Left = std::vector<suites::core::Traces::Trace>;

void note(Left& left, const std::string& object, std::string what) { left.push_back({object, std::move(what)}); }

void note_marks(Left& left, const std::string& kind, const Json& object) {
  const std::string name = kind + "/" + client::key_of(object);
  for (const cluster::Addon* controller : cluster::addons()) {
    for (const std::string_view mark : controller->work_marks) {
      if (client::annotations_of(object).contains(mark)) note(left, name, "has " + std::string(mark));
    }
  }
}

/// Whether a `patch` step of the scenario cordoned the node, rather than a controller.
bool is_cordoned_by_step(const Json& node) {
  const Json& managers = runtime::list_at(node, {"metadata", "managedFields"});
  return std::any_of(managers.begin(), managers.end(), [](const Json& entry) {
    return text_at(entry, {"manager"}) == "skidpad-patch" && runtime::find(entry, {"fieldsV1", "f:spec"}).contains("f:unschedulable");
  });
}

void note_node(Left& left, const Json& node) {
  const std::string name = "Node/" + client::name_of(node);
  if (runtime::bool_at(node, {"spec", "unschedulable"}) && !is_cordoned_by_step(node)) {
    note(left, name, std::string(suites::core::Traces::cordon));
  }
  for (const Json& taint : runtime::list_at(node, {"spec", "taints"})) {
    const std::string key = text_at(taint, {"key"});
    if (key == "node.kubernetes.io/not-ready" || key == "node.kubernetes.io/unreachable") {
      note(left, name, "is Ready and has the taint " + key);
    }
  }
  note_marks(left, "Node", node);
}

Task<Result<Left>> traces_now(client::KubernetesClient& api, const Strategies& before) {
  Left left;
  std::set<std::string> names;
  CO_TRY(const auto nodes, co_await api.list_all(client::types::nodes));
  for (const auto& node : nodes.items) {
    names.insert(client::name_of(*node));
    if (client::is_node_ready(*node) && !client::is_deleting(*node)) note_node(left, *node);
  }
  client::ListOptions of_nodes;
  of_nodes.namespace_name = "kube-node-lease";
  CO_TRY(const auto leases, co_await api.list_all(client::types::leases, std::move(of_nodes)));
  for (const auto& lease : leases.items) {
    // A kubelet that dies early has not yet set the owner of its Lease. Then nobody can know that the Lease should be deleted.
    const bool is_owned = !runtime::list_at(*lease, {"metadata", "ownerReferences"}).empty();
    if (is_owned && !names.contains(client::name_of(*lease))) note(left, "Lease/" + client::key_of(*lease), "is of a node that is gone");
  }
  const std::vector<client::ResourceType> workloads = {client::types::daemon_sets, client::types::deployments};
  for (const client::ResourceType& type : workloads) {
    CO_TRY(const auto found, co_await api.list_all(type));
    for (const auto& workload : found.items) {
      note_marks(left, type.kind, *workload);
      const auto had = before.find(client::key_of(*workload));
      const Json& has = runtime::find(*workload, {"spec", "updateStrategy"});
      if (had != before.end() && has.is_object() && had->second != has) {
        note(left, type.kind + "/" + had->first, "has another update strategy than before: " + text_at(has, {"type"}));
      }
    }
  }
  co_return left;
}

}  // namespace

Task<Result<Strategies>> strategies_now(client::KubernetesClient& api) {
  CO_TRY(const auto found, co_await api.list_all(client::types::daemon_sets));
  Strategies strategies;
  for (const auto& daemon_set : found.items) {
    strategies[client::key_of(*daemon_set)] = runtime::find(*daemon_set, {"spec", "updateStrategy"});
  }
  co_return strategies;
}

Task<void> look_at_traces(client::KubernetesClient& api, const Strategies& before, history::Recorder& recorder, runtime::Instant start,
                          runtime::Instant due, bool awaits_cordons) {
  runtime::Runtime& runtime = api.runtime();
  const auto is_awaited = [awaits_cordons](const suites::core::Traces::Trace& trace) {
    return awaits_cordons || trace.what != suites::core::Traces::cordon;
  };
  for (;;) {
    auto left = co_await traces_now(api, before);
    const bool is_last = runtime.now() >= due;
    if (left && (std::ranges::none_of(left.value(), is_awaited) || is_last)) {
      recorder.event(runtime.now() - start, "after", suites::core::Traces{.left = std::move(left.value())});
      co_return;
    }
    if (is_last) co_return;
    co_await runtime.sleep_for(std::chrono::milliseconds(500));
  }
}

}  // namespace skidpad::scenario
