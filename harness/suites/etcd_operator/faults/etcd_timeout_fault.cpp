/// @file etcd_timeout_fault.cpp
/// An operator's requests to etcd's members time out, and it cannot know whether they took effect.
/// Promise: members that start on the targets meanwhile are affected within a second, and sooner if they replace a missing one.
/// Witness: the removal of a member that does not exist times out.
#include "harness/cluster/self_hosted.hpp"
#include "harness/fault/each_once.hpp"
#include "harness/runtime/task_group.hpp"
#include "harness/suites/etcd_operator/faults/etcd_operator_fault.hpp"
#include "harness/suites/etcd_operator/faults/member_certificates.hpp"

namespace skidpad::fault {
namespace {

class EtcdTimeouts final : public Fault {
 public:
  /// @param is_own  the members are those of the cluster's own etcd, not the etcd operator's
  /// @param moves_into_pods  that etcd begins with a bootstrap member on other ports
  EtcdTimeouts(Scene scene, bool is_own, bool moves_into_pods, Json order, std::vector<TargetMachine> targets)
      : runtime_(scene.driver.runtime()),
        admin_(scene.admin),
        own_(is_own ? &scene.etcd : nullptr),
        may_meet_first_member_(is_own && moves_into_pods),
        order_(std::move(order)),
        targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    const std::vector<runtime::Endpoint> told = co_await tell(order_);
    if (told.empty()) co_return runtime::Error(runtime::ErrorCode::unavailable, "no member of etcd answers on the targets");
    co_return runtime::success();
  }
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    Json never = {{"numerator", 0}, {"denominator", 1}};
    co_await tell(std::move(never));  // on a member that misses this, the fault expires by itself
    co_return runtime::success();
  }
  bool wears_off() const override { return true; }
  Task<void> uphold() override {
    // A missing member may start at any moment, and gets requests at once.
    if (is_one_missing_ || runtime_.now() - last_told_ >= tell_every) co_await tell(order_);
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation{.witness = "a client of etcd", .independent = true, .evidence = "finds no member"};
    const std::vector<runtime::Endpoint> told = co_await tell(order_);
    if (told.empty()) co_return confirmation;
    std::vector<std::string> addresses;
    for (const runtime::Endpoint& member : told) addresses.push_back(member.address);
    client::EtcdClientOptions options = co_await member_client_options(admin_, addresses);
    if (told.size() == 1 && told.front().port == boot_metrics_port) {
      options.endpoints = {{told.front().address, cluster::boot_etcd_client_port}};
    }
    if (own_ != nullptr) options.tls = own_->options().tls;
    client::EtcdClient etcd(runtime_, std::move(options));
    for (int call = 1; call <= trial_calls_max; ++call) {
      const auto removed = co_await etcd.member_remove(nobody);
      confirmation.evidence = "call " + std::to_string(call) + ": " + (removed ? "done" : removed.error().message);
      confirmation.confirmed = confirmation.evidence.ends_with("request timed out");
      if (confirmation.confirmed || removed || removed.error().code != runtime::ErrorCode::not_found) break;
    }
    // A new seed resets the member's state, so that the operator's first removal still times out after the witness's.
    if (runtime::bool_at(order_, {"each_once"})) order_["seed"] = static_cast<std::uint32_t>(runtime::integer_at(order_, {"seed"}) + 1);
    co_return confirmation;
  }

 private:
  /// These ports never use TLS.
  static constexpr std::uint16_t own_metrics_port = 2381, boot_metrics_port = 12381, managed_metrics_port = 2382;
  static constexpr Duration tell_every = std::chrono::seconds(1), answer_time_max = std::chrono::milliseconds(250);
  static constexpr int trial_calls_max = 1000;
  static constexpr client::MemberId nobody{1};

  /// Returns the members that received the order. It is sent to all in parallel: an unreachable host must not delay the others.
  Task<std::vector<runtime::Endpoint>> tell(Json order) {
    std::vector<runtime::Endpoint> told;
    runtime::TaskGroup calls(co_await runtime::CurrentStop());
    for (const TargetMachine& target : targets_) {
      calls.spawn(target.name, tell_one({target.address, own_ != nullptr ? own_metrics_port : managed_metrics_port}, order.dump(), told));
      if (may_meet_first_member_) calls.spawn(target.name, tell_one({target.address, boot_metrics_port}, order.dump(), told));
    }
    co_await calls.join();
    last_told_ = runtime_.now();
    heard_max_ = std::max(heard_max_, told.size());
    is_one_missing_ = told.size() < heard_max_;
    co_return told;
  }

  Task<void> tell_one(runtime::Endpoint at, std::string body, std::vector<runtime::Endpoint>& told) {
    runtime::HttpClientOptions options;
    options.servers = {at};
    options.connect_timeout = options.request_timeout = answer_time_max;
    runtime::HttpClient member(runtime_, std::move(options));
    runtime::HttpRequest order;
    order.method = "PUT";
    order.target = "/debug/timeouts";
    order.body = std::move(body);
    const auto answer = co_await member.request(std::move(order));
    if (answer && answer.value().status == 200) told.push_back(std::move(at));
  }

  runtime::Runtime& runtime_;
  client::KubernetesClient& admin_;
  const client::EtcdClient* own_;
  bool may_meet_first_member_;
  Json order_;
  std::vector<TargetMachine> targets_;
  runtime::Instant last_told_{};
  std::size_t heard_max_ = 0;
  bool is_one_missing_ = false;
};

/// The etcd operator's members are on workers.
std::optional<Objection> needs_members(const Circumstances& it) {
  if (auto found = has_chance_and_each_once(it)) return found;
  const NodeSet& own = it.nodes.at(language::Role::etcd);
  return std::includes(own.begin(), own.end(), it.pool.begin(), it.pool.end()) ? std::nullopt : needs_operator(it);
}

}  // namespace

namespace types {

FaultType etcd_times_out() {
  return {.word = "etcd_times_out",
          .about =
              "maintenance calls to etcd time out (add, promote, remove, defragment, move leader, compact, snapshot); half of them still "
              "take effect",
          .details = "A target of workers affects the etcd operator's cluster; a target of etcd nodes affects the cluster's own etcd.",
          .witness = "a request to etcd",
          .during_creation = true,
          .lasts = Lasts::always_for_a_time,
          .overlap = Overlap::refused_on_one_node,
          .keys = {Key{"chance", Need::optional, "probability that a call times out", language::ShareRule{}, Ratio{1, 1}}, each_once_key()},
          .needs_in_cluster = "the etcd operator, if the target is a worker",
          .needs_our = "etcd",
          .needs_our_because = "a real etcd cannot be made to time out calls",
          .effects = {history::Effect::steps_unsure},
          .object = needs_members,
          .make = [](Order order) -> std::unique_ptr<Fault> {
    const Ratio chance = order.settings.share("chance").value_or(Ratio{1, 1});
    Json told = {{"numerator", chance.numerator},
                 {"denominator", chance.denominator},
                 {"seed", order.seed},
                 {"each_once", order.settings.flag("each_once")}};
    const auto own = order.assets.plan.etcd_nodes();
    const auto has_own = [&](const TargetMachine& target) {
      return std::any_of(own.begin(), own.end(), [&](const auto* node) { return node->name == target.name; });
    };
    const bool is_own = std::all_of(order.targets.begin(), order.targets.end(), has_own);
    return std::make_unique<EtcdTimeouts>(order.scene, is_own, order.spec.etcd_in_pods, std::move(told), std::move(order.targets));
  }};
}

}  // namespace types

}  // namespace skidpad::fault
