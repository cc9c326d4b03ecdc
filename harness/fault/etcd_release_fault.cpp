#include "harness/fault/etcd_release_fault.hpp"

#include <algorithm>

#include "harness/cluster/own_etcd.hpp"

namespace skidpad::fault {
namespace {

using namespace std::chrono_literals;

constexpr Duration restart_time_max = 30s;

class EtcdReleaseFault final : public LastingFault {
 public:
  EtcdReleaseFault(Scene scene, std::string release, std::vector<TargetMachine> targets)
      : scene_(scene), release_(std::move(release)), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) {
      auto changed = co_await rewrite(target.name);
      if (!changed) co_return wrap(changed.error(), "changing etcd's release on " + target.name);
      std::vector<TargetMachine> one{target};
      co_await await_etcd_release(scene_, release_, std::move(one), restart_time_max);
    }
    co_return runtime::success();
  }

  Task<Result<void>> take_back_part() override {
    for (; !former_.empty(); former_.pop_back()) {
      client::machines::MachineFile file{cluster::etcd_manifest_path, former_.back().second};
      CO_TRY(co_await scene_.driver.machines().write_file(former_.back().first, std::move(file)));
    }
    co_return runtime::success();
  }

  /// The fault changed the manifests, so the witness asks the members themselves for their release.
  Task<Confirmation> witness() override { co_return co_await witness_etcd_release(scene_, release_, targets_); }

 private:
  Task<Result<void>> rewrite(std::string machine) {
    driver::MachineProviderClient& machines = scene_.driver.machines();
    CO_TRY(const std::string text, co_await machines.read_file(machine, cluster::etcd_manifest_path));
    CO_TRY(const Json manifest, runtime::parse_json(text));
    former_.emplace_back(machine, text);
    client::machines::MachineFile file{cluster::etcd_manifest_path, cluster::etcd_manifest_of_release(manifest, release_).dump(2)};
    co_return co_await machines.write_file(machine, std::move(file));
  }

  Scene scene_;
  std::string release_;
  std::vector<TargetMachine> targets_;
  std::vector<std::pair<std::string, std::string>> former_;  ///< machines, and the manifests that they had
};

std::optional<Objection> object_to_release(const Circumstances& it) {
  if (it.etcd_in_pods) return Objection{"kind", "is for static pods; expected no topology.etcd_in_pods"};
  const NodeSet& members = it.nodes.at(Role::etcd);
  if (!std::includes(members.begin(), members.end(), it.pool.begin(), it.pool.end())) {
    return Objection{"target", "may have no member of the cluster's own etcd; expected a target of the role etcd"};
  }
  if (!it.settings.flag(etcd_from_snapshot_key)) return std::nullopt;
  const std::string key(etcd_from_snapshot_key);
  if (it.count < members.size()) return Objection{key, "is for a whole cluster; expected target: all_etcd"};
  if (it.self_hosted) return Objection{key, "needs to stop the API servers; expected topology.hosting to be static_pods"};
  const NodeSet& control_plane = it.nodes.at(Role::control_plane);
  if (!std::includes(members.begin(), members.end(), control_plane.begin(), control_plane.end())) {
    return Objection{key, "needs to stop the API servers, and some are on other nodes; expected an etcd member on each control-plane node"};
  }
  return std::nullopt;
}

}  // namespace

Task<std::string> etcd_release_on(Scene scene, TargetMachine machine) {
  runtime::Endpoint endpoint{machine.address, own_etcd_port};
  const auto status = co_await scene.etcd.status(std::move(endpoint));
  const bool has_leader = status && status.value().leader != client::MemberId{};
  co_return has_leader ? status.value().version : std::string();
}

Task<void> await_etcd_release(Scene scene, std::string release, std::vector<TargetMachine> machines, Duration time_max) {
  runtime::Runtime& runtime = scene.driver.runtime();
  const runtime::Instant due = runtime.now() + time_max;
  for (const TargetMachine& machine : machines) {
    while (runtime.now() < due) {
      const std::string runs = co_await etcd_release_on(scene, machine);
      if (runs == release) break;
      co_await runtime.sleep_for(200ms);
    }
  }
}

Task<Confirmation> witness_etcd_release(Scene scene, std::string release, std::vector<TargetMachine> machines) {
  Confirmation confirmation;
  confirmation.witness = "etcd members";
  confirmation.independent = confirmation.confirmed = true;
  for (const TargetMachine& machine : machines) {
    const std::string runs = co_await etcd_release_on(scene, machine);
    confirmation.confirmed = confirmation.confirmed && runs == release;
    confirmation.evidence +=
        (confirmation.evidence.empty() ? "" : "; ") + machine.name + (runs.empty() ? " does not answer" : " runs " + runs);
  }
  co_return confirmation;
}

namespace types {

FaultType change_etcd_release() {
  return {.word = "change_etcd_release",
          .about = "an administrator's action: members of the cluster's own etcd change to another release, one after the other",
          .witness = "the versions that the components report",
          .keys = {Key{etcd_release_key, Need::required, "an etcd release such as 3.5.4, or `first` for the initial one",
                       language::etcd_version_rule()},
                   Key{etcd_from_snapshot_key, Need::optional,
                       "true: all members restart from a snapshot, restored by the release's own tool while API servers are stopped; "
                       "needed to downgrade a minor version",
                       language::FlagRule{}, false}},
          .needs = driver::Capability::exchange_components,
          .effects = {history::Effect::member_hit, history::Effect::upgrade_asked},
          .object = object_to_release,
          .make = [](Order order) -> std::unique_ptr<Fault> {
    std::string release = order.settings.text(etcd_release_key);
    if (order.settings.flag(etcd_from_snapshot_key)) return make_etcd_rebuild(std::move(order), std::move(release));
    return std::make_unique<EtcdReleaseFault>(order.scene, std::move(release), std::move(order.targets));
  }};
}

}  // namespace types

}  // namespace skidpad::fault
