#include "harness/suites/control_plane_healing/quorum_watch.hpp"

#include "harness/client/machines/quorum.hpp"
#include "harness/client/machines/unit_program.hpp"
#include "harness/history/etcd_events.hpp"
#include "harness/scenario/running/change_log.hpp"
#include "harness/suites/control_plane_healing/quorum_events.hpp"

namespace skidpad::suites::control_plane_healing {
namespace {

using client::machines::Machine;
using client::machines::QuorumState;
using runtime::Task;

constexpr runtime::Duration quorum_look_interval = std::chrono::seconds(1);

class QuorumWatch {
 public:
  explicit QuorumWatch(scenario::RunContext& run) : run_(run), log_(run.runtime, run.recorder, run.start), quorum_(run.driver.machines()) {}

  Task<void> look() {
    const auto state = co_await quorum_.state();
    auto machines = co_await run_.driver.machines().list();
    if (!state || !machines) co_return;
    std::erase_if(machines.value(), [](const Machine& machine) { return !runs_etcd(machine); });
    follow_repair(state.value(), machines.value());
    EtcdLeaders leaders;
    runtime::TaskGroup asking(co_await runtime::CurrentStop());
    for (const cluster::NodePlan* node : run_.assets.plan.etcd_nodes()) {
      const bool exists = std::ranges::any_of(machines.value(), [node](const Machine& machine) { return machine.spec.name == node->name; });
      if (exists) asking.spawn(node->name, ask(node->name, node->address, leaders));
    }
    co_await asking.join();
    log_.tell("cluster", std::move(leaders));
  }

 private:
  void follow_repair(const QuorumState& state, const std::vector<Machine>& machines) {
    if (!finished_attempt_) finished_attempt_ = state.attempt;
    if (state.attempt == finished_attempt_) return;
    if (!std::exchange(is_repairing_, true)) {
      QuorumRepairBegan began{.revisions = std::exchange(revisions_, {}), .snapshot_revision = state.snapshot_revision};
      for (const Machine& machine : machines) began.machines.push_back(machine.spec.name);
      for (const auto& [machine, revision] : began.revisions) revision_before_ = std::max(revision_before_, revision);
      run_.recorder.event(run_.now(), "cluster", std::move(began));
    }
    if (state.stage != client::machines::RepairStage::none) return;
    is_repairing_ = false;
    finished_attempt_ = state.attempt;
    to_inspect_ = state.machine;
    run_.recorder.event(run_.now(), "cluster",
                        history::EtcdRecovery{.id = "repair-" + std::to_string(state.attempt),
                                              .store = "api",
                                              .member = state.machine,
                                              .from_backup = state.from_snapshot,
                                              .restored_revision = state.restored_revision,
                                              .raised_to = state.raised_to});
  }

  Task<void> ask(std::string name, std::string address, EtcdLeaders& leaders) {
    client::EtcdClientOptions options = run_.view->etcd_client().options();
    options.endpoints = {{address, 2379}};
    client::EtcdClient& etcd = clients_.try_emplace(address, run_.runtime, options).first->second;
    const auto status = co_await etcd.status(options.endpoints.front());
    if (!status || status.value().is_learner) co_return;
    revisions_[name] = status.value().header.revision;
    if (name == to_inspect_) co_await inspect(etcd, name);
    if (status.value().leader != status.value().header.member_id) co_return;
    const auto list = co_await etcd.member_list();
    if (!list) co_return;
    for (const client::Member& member : list.value().members) {
      if (!member.is_learner) leaders.voters[name].push_back(member.name);
    }
  }

  Task<void> inspect(client::EtcdClient& etcd, std::string machine) {
    client::RangeRequest past = client::RangeRequest::one("/registry/health");
    past.revision = revision_before_;
    const auto read = co_await etcd.range(std::move(past));
    if (!read && read.error().code != runtime::ErrorCode::gone) co_return;
    const auto manifest =
        co_await run_.driver.machines().read_file(machine, std::string(client::machines::static_pod_directory) + "/etcd.yaml");
    if (!manifest) co_return;
    run_.recorder.event(run_.now(), machine,
                        RepairedMember{.compacted = !read, .forced = manifest.value().find("--force-new-cluster") != std::string::npos});
    to_inspect_.clear();
  }

  scenario::RunContext& run_;
  scenario::ChangeLog log_;
  client::machines::QuorumClient quorum_;
  std::map<std::string, client::EtcdClient> clients_;  ///< by address
  std::map<std::string, std::int64_t> revisions_;      ///< by machine
  std::optional<std::int64_t> finished_attempt_;
  bool is_repairing_ = false;
  std::int64_t revision_before_ = 0;
  std::string to_inspect_;
};

}  // namespace

Task<void> watch_quorum_repairs(scenario::RunContext& run) {
  QuorumWatch watch(run);
  for (;;) {
    co_await watch.look();
    co_await run.runtime.sleep_for(std::min(quorum_look_interval, scenario::scrape_interval(run.plan.timers)));
  }
}

}  // namespace skidpad::suites::control_plane_healing
