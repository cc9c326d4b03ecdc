// What an administrator asks of the plane mover.
#include "harness/client/kubernetes/cluster_topology.hpp"
#include "harness/cluster/moving_planes.hpp"
#include "harness/fault/asking_again.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/suites/planes/suite.hpp"

namespace skidpad::suites::planes {
namespace {

using client::cluster_topologies;
using language::Need;

/// A merge patch of the spec. With `to` it removes the counts of earlier moves.
Json desired_change(const language::Settings& settings) {
  Json change = Json::object();
  if (settings.has("to")) {
    change = cluster::topology_spec_of(settings);
    for (const char* field : {"etcd", "controlPlane", "workers", "etcdScalePolicy"}) change.emplace(field, nullptr);
    for (const char* field : {"min", "max", "increment"}) {
      if (change["etcdScalePolicy"].is_object()) change["etcdScalePolicy"].emplace(field, nullptr);
    }
  }
  if (settings.has("paused")) change["paused"] = settings.flag("paused");
  return change;
}

class MoveRequest final : public fault::LastingFault {
 public:
  MoveRequest(fault::Scene scene, Json change) : scene_(std::move(scene)), patch_({{"spec", std::move(change)}}) {}

  runtime::Task<runtime::Result<void>> inject() override {
    const auto ask = [this] {
      return scene_.admin.patch(cluster_topologies, "", client::cluster_topology_name, client::PatchType::merge, patch_);
    };
    const auto changed = co_await fault::ask_until_answered(scene_.driver.runtime(), ask);
    if (!changed) co_return runtime::wrap(changed.error(), "changing the ClusterTopology");
    co_return runtime::success();
  }

  runtime::Task<fault::Confirmation> witness() override {
    fault::Confirmation confirmation{.witness = "etcd", .independent = true};
    const std::string key = "/registry/" + cluster_topologies.group + "/" + cluster_topologies.plural + "/" + client::cluster_topology_name;
    const auto stored = co_await scene_.etcd.get(key);
    const auto object = runtime::parse_json(stored && stored.value() ? stored.value()->value : "");
    if (!object) {
      confirmation.evidence = key + (stored ? " is missing or unreadable" : ": " + stored.error().message);
      co_return confirmation;
    }
    Json patched = object.value();
    patched.merge_patch(patch_);
    confirmation.confirmed = patched == object.value();
    confirmation.evidence = "ClusterTopology is stored with " + runtime::find(object.value(), {"spec"}).dump();
    co_return confirmation;
  }

 private:
  fault::Scene scene_;
  Json patch_;
};

/// Maps a refusal, which begins with a field name, to the fault's key for that field.
fault::Objection objection_from(const std::string& refusal) {
  static const std::map<std::string, std::string> keys = {{"spec.etcd", "etcd"},
                                                          {"spec.controlPlane", "control_plane"},
                                                          {"spec.workers", "workers"},
                                                          {"spec.etcdScalePolicy.min", "etcd_min"},
                                                          {"spec.etcdScalePolicy.max", "etcd_max"}};
  const std::size_t colon = refusal.find(": ");
  const auto key = keys.find(refusal.substr(0, colon));
  return key == keys.end() ? fault::Objection{"", refusal} : fault::Objection{key->second, refusal.substr(colon + 2)};
}

std::optional<fault::Objection> check_move(const fault::Circumstances& it) {
  if (!it.controllers.contains("plane_mover")) {
    return fault::Objection{"kind", "the plane mover does not run; expected controllers.plane_mover"};
  }
  const Json spec = cluster::topology_spec_of(it.settings);
  if (!it.settings.has("to")) {
    if (spec.size() == 1 && it.settings.has("paused")) return std::nullopt;
    return fault::Objection{"", "names no deployment type; expected `to`, or only `paused`"};
  }
  if (const auto goal = client::topology_goal(spec); !goal) return objection_from(goal.error().message);
  return std::nullopt;
}

std::vector<language::Key> move_keys() {
  const language::CountRule size{1, client::plane_size_max};
  std::vector<language::Key> keys = {
      {"to", Need::optional, "the deployment type; required unless the fault only sets `paused`",
       language::one_of(words(cluster::TopologyType{}))},
      {"etcd", Need::optional, "an odd number of members, or with a scale policy of hosts for them; 3 when absent, or 1 if standalone",
       size},
      {"control_plane", Need::optional,
       "machines with an API server; when absent 1 if standalone, 2 if separated, and otherwise 3 or one for each member", size},
      {"workers", Need::optional, "worker machines; when absent as many as there are, and at least 1 if separated",
       language::CountRule{0, client::topology_workers_max}},
      {"paused", Need::optional, "whether the move waits before its next step from now on", language::FlagRule{}}};
  std::ranges::copy(cluster::etcd_scale_policy_keys(), std::back_inserter(keys));
  return keys;
}

}  // namespace

fault::FaultType move_planes() {
  return {.word = "move_planes",
          .about = "an administrator's action: the ClusterTopology asks for another deployment type or size",
          .details =
              "Its target has no effect on the move: write `control_plane_0`. The targets of later faults count in the new topology, and "
              "`when: recovered` waits for the end of the move.",
          .witness = "the object as stored in etcd",
          .keys = move_keys(),
          .needs = driver::Capability::separate_loopback,
          .needs_in_cluster = "the plane mover",
          .default_controller = "plane_mover",
          .touches = "ClusterTopology",
          .touches_how = "changes the ClusterTopology",
          .object = check_move,
          .make = [](fault::Order order) -> std::unique_ptr<fault::Fault> {
    return std::make_unique<MoveRequest>(order.scene, desired_change(order.settings));
  }};
}

}  // namespace skidpad::suites::planes
