/// A client sends a burst of writes to the etcd operator's cluster, so that its revision rises much faster than before.
/// Promise: only one key, the fault's own, is written. The fault counts as injected when the last write is answered.
/// Witness: the revision that a member reports afterwards.
#include "harness/suites/etcd_operator/faults/etcd_operator_fault.hpp"
#include "harness/suites/etcd_operator/faults/managed_etcd_fault.hpp"
#include "harness/suites/etcd_operator/faults/member_certificates.hpp"

namespace skidpad::fault {
namespace {

constexpr char rushed_key[] = "skidpad/rush";
constexpr std::uint32_t rounds_a_second = 10;

class EtcdRush final : public LastingFault {
 public:
  EtcdRush(Scene scene, std::vector<TargetMachine> targets, std::uint32_t rate, Duration length)
      : scene_(scene), targets_(std::move(targets)), rate_(rate), length_(length) {}

  Task<Result<void>> inject() override {
    runtime::Runtime& runtime = scene_.driver.runtime();
    etcd_ = co_await client_of_members(scene_.admin, targets_);
    const runtime::Instant end = runtime.now() + length_;
    for (runtime::Instant round = runtime.now(); runtime.now() < end; round += Duration(std::chrono::seconds(1)) / rounds_a_second) {
      co_await runtime.sleep_until(round);
      for (std::uint32_t count = 0; count < rate_ / rounds_a_second; ++count) {
        client::PutRequest request(rushed_key, "");
        const auto put = co_await etcd_->put(std::move(request));
        if (!put) co_return runtime::wrap(put.error(), "after " + std::to_string(writes_) + " writes");
        last_ = put.value().header.revision;
        ++writes_;
      }
    }
    co_return runtime::success();
  }

  Task<Confirmation> witness() override {
    const runtime::Endpoint member{targets_.front().address, member_client_port};
    const auto status = co_await etcd_->status(member);
    // A follower may be a moment behind.
    Confirmation confirmation{
        .witness = "etcd", .independent = true, .confirmed = status && status.value().header.revision + rate_ >= last_};
    confirmation.evidence =
        status ? "at revision " + std::to_string(status.value().header.revision) + " after " + std::to_string(writes_) + " writes"
               : status.error().message;
    co_return confirmation;
  }

 private:
  Scene scene_;
  std::vector<TargetMachine> targets_;
  std::uint32_t rate_;
  Duration length_;
  std::unique_ptr<client::EtcdClient> etcd_;
  std::uint64_t writes_ = 0;
  client::Revision last_{};
};

}  // namespace

namespace types {

FaultType rush_etcd() {
  return {.word = "rush_etcd",
          .about = "a burst of writes goes to the etcd operator's cluster; the next fault waits until it is over",
          .witness = "a request to etcd",
          .keys = {Key{"per_second", Need::required, "writes per second, rounded down to tens; fewer if the members cannot keep up",
                       language::CountRule{rounds_a_second, 10'000}},
                   Key{"for", Need::required, "how long the burst lasts", language::SpanRule{}}},
          .needs_in_cluster = "the etcd operator",
          .default_controller = "etcd_operator",
          .effects = {history::Effect::member_slowed},
          .object = needs_operator,
          .make = [](Order order) -> std::unique_ptr<Fault> {
    return std::make_unique<EtcdRush>(order.scene, std::move(order.targets), order.settings.count("per_second").value(),
                                      order.resolved(order.settings.span("for").value()));
  }};
}

}  // namespace types

}  // namespace skidpad::fault
