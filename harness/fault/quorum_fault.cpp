/// A majority of the cluster's own etcd members are lost permanently, until the quorum is restored by the procedure of the cluster's
/// distribution.
/// Promise: if the restore fails, every member gets its previous state back when the driver reverts its faults.
#include "harness/fault/fault_type.hpp"
#include "harness/runtime/task_group.hpp"

namespace skidpad::fault {
namespace {

using namespace std::chrono_literals;
using client::machines::MemberChange;
using client::machines::MemberStep;
using runtime::Error;
using runtime::ErrorCode;

/// A kubelet starts a changed static pod after its next file check, within 20 s. A k3s or RKE2 server takes longer.
constexpr Duration member_start_max = 5min;
constexpr Duration member_look_interval = 1s;
constexpr std::uint16_t member_client_port = 2379;
constexpr int looks_without_answer = 3;

class LostQuorum final : public Fault {
 public:
  LostQuorum(Scene scene, std::vector<TargetMachine> targets, std::vector<TargetMachine> survivors)
      : scene_(scene), lost_(std::move(targets)), survivors_(std::move(survivors)) {}

  Task<Result<void>> inject() override {
    if (survivors_.empty()) co_return Error(ErrorCode::invalid, "no member would be left to restore the quorum from");
    for (const TargetMachine& target : lost_) CO_TRY(co_await lose(target));
    co_return runtime::success();
  }
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    const TargetMachine first = survivors_.front();
    // Any other surviving member would treat the new cluster as a foreign one.
    for (std::size_t i = 1; i < survivors_.size(); ++i) CO_TRY(co_await lose(survivors_[i]));
    CO_TRY(co_await step(first, MemberStep::reset));
    CO_TRY(co_await await_member(first));
    CO_TRY(co_await step(first, MemberStep::settle));
    CO_TRY(co_await await_member(first));
    std::vector<TargetMachine> joining = lost_;
    joining.insert(joining.end(), survivors_.begin() + 1, survivors_.end());
    for (const TargetMachine& machine : joining) CO_TRY(co_await join(machine, first));
    CO_TRY(co_await step(first, MemberStep::keep));
    for (const TargetMachine& machine : joining) CO_TRY(co_await step(machine, MemberStep::keep));
    co_return runtime::success();
  }

  /// Resets nothing, because the quorum may never have been lost. Restores all members at once, since no member can serve alone.
  Task<Result<void>> take_back_part() override {
    Result<void> first = runtime::success();
    runtime::TaskGroup members(co_await runtime::CurrentStop());
    for (const auto* machines : {&lost_, &survivors_}) {
      for (const TargetMachine& machine : *machines) members.spawn(machine.name, give_back(machine, first));
    }
    co_await members.join();
    co_return first;
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "etcd";
    confirmation.independent = true;
    for (int look = 0; look < looks_without_answer; ++look) {
      auto read = co_await scene_.etcd.get("/registry/health");  // linearizable
      if (read) {
        confirmation.evidence = "it still answers linearizable reads";
        co_return confirmation;
      }
      confirmation.evidence = "no linearizable read is answered: " + read.error().message;
    }
    confirmation.confirmed = true;
    co_return confirmation;
  }

 private:
  Task<Result<void>> lose(TargetMachine machine) {
    CO_TRY(members_[machine.name], co_await scene_.driver.machines().change_member(machine.name, MemberChange()));
    co_return runtime::success();
  }
  Task<Result<void>> step(TargetMachine machine, MemberStep step) {
    MemberChange change;
    change.step = step;
    auto done = co_await scene_.driver.machines().change_member(machine.name, std::move(change));
    if (!done) co_return done.error();
    co_return runtime::success();
  }
  Task<void> give_back(TargetMachine machine, Result<void>& first) {
    auto back = co_await step(std::move(machine), MemberStep::give_back);
    if (!back && first) first = std::move(back);
  }

  Task<Result<void>> join(TargetMachine machine, TargetMachine first) {
    MemberChange change;
    change.step = MemberStep::join;
    change.survivor = first.address;
    const std::string member = members_[machine.name];
    if (!member.empty()) {
      CO_TRY(const client::MemberAdded added, co_await add(member.substr(member.find('=') + 1)));
      change.initial_cluster = member;
      for (const client::Member& one : added.members) {
        if (!one.name.empty() && !one.peer_urls.empty()) change.initial_cluster += "," + one.name + "=" + one.peer_urls.front();
      }
    }
    auto joined = co_await scene_.driver.machines().change_member(machine.name, std::move(change));
    if (!joined) co_return joined.error();
    CO_TRY(co_await await_member(machine));
    CO_TRY(co_await step(machine, MemberStep::settle));
    co_return co_await await_member(machine);
  }
  /// After a member has joined, etcd refuses to add another one for some seconds.
  Task<Result<client::MemberAdded>> add(std::string peer_url) {
    const runtime::Instant due = scene_.driver.runtime().now() + member_start_max;
    for (;;) {
      std::vector<std::string> urls{peer_url};
      auto added = co_await scene_.etcd.member_add(std::move(urls), false);
      // Do not retry a request whose outcome is unknown.
      const bool refused = !added && (added.error().code == ErrorCode::unavailable || added.error().code == ErrorCode::conflict);
      if (!refused || scene_.driver.runtime().now() >= due) co_return added;
      co_await scene_.driver.runtime().sleep_for(member_look_interval);
    }
  }
  /// Waits until the member reports a leader several times in a row, because its file may just have been changed.
  Task<Result<void>> await_member(TargetMachine machine) {
    const runtime::Instant due = scene_.driver.runtime().now() + member_start_max;
    for (int steady = 0; steady < looks_without_answer;) {
      runtime::Endpoint at{machine.address, member_client_port};
      auto status = co_await scene_.etcd.status(std::move(at));
      const bool leads = status && status.value().leader != client::MemberId{};
      steady = leads ? steady + 1 : 0;
      if (!leads && scene_.driver.runtime().now() >= due) {
        co_return Error(ErrorCode::timeout, "the etcd member on " + machine.name + " does not come back" +
                                                (status ? ": it knows no leader" : ": " + status.error().message));
      }
      co_await scene_.driver.runtime().sleep_for(member_look_interval);
    }
    co_return runtime::success();
  }

  Scene scene_;
  std::vector<TargetMachine> lost_;
  std::vector<TargetMachine> survivors_;
  std::map<std::string, std::string> members_;  ///< by machine, for members that must be added explicitly
};

std::optional<Objection> check_quorum(const Circumstances& it) {
  const NodeSet& members = it.nodes.at(Role::etcd);
  if (!std::includes(members.begin(), members.end(), it.pool.begin(), it.pool.end())) {
    return Objection{"target", "may have no member of the cluster's own etcd; expected etcd_majority"};
  }
  if (it.count * 2 <= members.size()) return Objection{"target", "leaves a quorum; expected etcd_majority"};
  if (it.count >= members.size()) return Objection{"target", "leaves no member to restore the quorum from; expected etcd_majority"};
  return std::nullopt;
}

}  // namespace

namespace types {

FaultType quorum_lost() {
  return {
      .word = "quorum_lost",
      .about = "a majority of etcd members is permanently lost; then the quorum is restored by the procedure of the cluster's distribution",
      .witness = "a request to etcd",
      .lasts = Lasts::always_for_a_time,
      .lasts_about = "time until the restore begins",
      .overlap = Overlap::refused_in_the_cluster,
      .needs = driver::Capability::restore_quorum,
      .effects = {history::Effect::member_hit},
      .object = check_quorum,
      .make = [](Order order) -> std::unique_ptr<Fault> {
    std::vector<TargetMachine> survivors;
    for (const cluster::NodePlan* node : order.assets.plan.etcd_nodes()) {
      const bool is_lost = std::any_of(order.targets.begin(), order.targets.end(),
                                       [node](const TargetMachine& target) { return target.name == node->name; });
      if (!is_lost) survivors.push_back({node->name, node->address});
    }
    return std::make_unique<LostQuorum>(order.scene, std::move(order.targets), std::move(survivors));
  }};
}

}  // namespace types
}  // namespace skidpad::fault
