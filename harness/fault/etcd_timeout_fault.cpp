/// @file etcd_timeout_fault.cpp
/// What the etcd operator asks of its members times out, and it cannot know whether it happened.
/// Promise: members that start on the targets meanwhile are affected within two seconds. Witness: the removal of a member that does not exist times out.
#include "harness/fault/etcd_operator_fault.hpp"
#include "harness/fault/member_certificates.hpp"

namespace skidpad::fault {
namespace {

class EtcdTimeouts final : public Fault {
 public:
  EtcdTimeouts(Scene scene, Ratio chance, std::uint32_t seed, std::vector<TargetMachine> targets) : runtime_(scene.driver.runtime()), admin_(scene.admin), chance_(chance), seed_(seed), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    const std::vector<std::string> told = co_await tell(chance_);
    if (told.empty()) co_return runtime::Error(runtime::ErrorCode::unavailable, "no member of the etcd operator's cluster answers on the targets");
    co_return runtime::success();
  }
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    co_await tell(Ratio{});  // a member that does not hear it forgets by itself
    co_return runtime::success();
  }
  bool wears_off() const override { return true; }
  Task<void> uphold() override {
    if (runtime_.now() - last_told_ >= tell_every) co_await tell(chance_);
  }

  Task<Sighting> witness() override {
    Sighting sighting{.witness = "a client of etcd", .independent = true, .evidence = "finds no member"};
    const std::vector<std::string> addresses = co_await tell(chance_);
    if (addresses.empty()) co_return sighting;
    client::EtcdClient etcd(runtime_, co_await member_client_options(admin_, addresses));
    for (int call = 1; call <= trial_calls_max; ++call) {
      const auto removed = co_await etcd.member_remove(nobody);
      sighting.evidence = "call " + std::to_string(call) + ": " + (removed ? "done" : removed.error().message);
      sighting.confirmed = sighting.evidence.ends_with("request timed out");
      if (sighting.confirmed || removed || removed.error().code != runtime::ErrorCode::not_found) break;
    }
    co_return sighting;
  }

 private:
  static constexpr std::uint16_t metrics_port = 2382;  ///< it never has TLS
  static constexpr Duration tell_every = std::chrono::seconds(2), answer_time_max = std::chrono::milliseconds(250);
  static constexpr int trial_calls_max = 1000;
  static constexpr client::MemberId nobody{1};

  /// The addresses of those who heard it.
  Task<std::vector<std::string>> tell(Ratio chance) {
    std::vector<std::string> told;
    for (const TargetMachine& target : targets_) {
      runtime::HttpClientOptions options;
      options.servers = {{target.address, metrics_port}};
      options.connect_timeout = options.request_timeout = answer_time_max;
      runtime::HttpClient member(runtime_, std::move(options));
      runtime::HttpRequest order;
      order.method = "PUT";
      order.target = "/debug/timeouts";
      order.body = Json{{"numerator", chance.numerator}, {"denominator", chance.denominator}, {"seed", seed_}}.dump();
      const auto answer = co_await member.request(std::move(order));
      if (answer && answer.value().status == 200) told.push_back(target.address);
    }
    last_told_ = runtime_.now();
    co_return told;
  }

  runtime::Runtime& runtime_;
  client::KubernetesClient& admin_;
  Ratio chance_;
  std::uint32_t seed_;
  std::vector<TargetMachine> targets_;
  runtime::Instant last_told_{};
};

}  // namespace

namespace types {

FaultType etcd_times_out() {
  return {.word = "etcd_times_out",
          .about = "the etcd operator's calls that add, promote, remove or defragment a member, or move the leader, time out; half of them take effect nevertheless",
          .lasts = Lasts::always_for_a_time,
          .keys = {Key{"chance", Need::optional, "that a call times out", language::ShareRule{}, Ratio{1, 1}}},
          .needs_in_cluster = "the etcd operator",
          .needs_our = "etcd",
          .needs_our_because = "a real etcd cannot be told to let calls time out",
          .effects = {history::Effect::steps_unsure},
          .object = needs_operator,
          .make = [](Order order) -> std::unique_ptr<Fault> {
            return std::make_unique<EtcdTimeouts>(order.scene, order.settings.share("chance").value_or(Ratio{1, 1}), order.seed, std::move(order.targets));
          }};
}

}  // namespace types

}  // namespace skidpad::fault
