#include "harness/fault/pod_trouble_fault.hpp"

#include "harness/driver/container_access.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/side_by_side.hpp"

namespace skidpad::fault {
namespace {

using namespace std::chrono_literals;

constexpr Duration pod_renewal_interval = 250ms, pod_renewal_time_max = 5s, pod_trouble_felt_within = 12s;

Task<Result<void>> take_step(driver::Driver& driver, PodTroubleStep step, PlacedTrouble one) {
  const auto done = co_await driver.machines().trouble_pod(one.machine, step, one.trouble);
  if (done) co_return runtime::success();
  const std::string &said = done.error().message, call = "/pod: ";  // the provider's request path means nothing to users
  const std::size_t at = said.find(call);
  co_return runtime::Error(done.error().code, one.title + ": " + said.substr(at == std::string::npos ? 0 : at + call.size()));
}

}  // namespace

PlacedTrouble PodTroubleFault::placed(const Json& pod, const std::string& part, PodTrouble trouble) const {
  trouble.id = scene_.fault_id + "/" + client::uid_of(pod) + "/" + part;
  return {runtime::text_at(pod, {"spec", "nodeName"}), "pod " + client::key_of(pod), std::move(trouble)};
}

Task<Result<PlacedTroubles>> PodTroubleFault::wanted_at_first() {
  const std::vector<client::ObjectPointer> pods = pods_now_();
  CO_TRY(PlacedTroubles troubles, co_await wanted(pods));
  if (troubles.empty()) co_return runtime::Error(runtime::ErrorCode::not_found, "none of the pods runs");
  for (const client::ObjectPointer& pod : pods) first_pods_.insert(client::uid_of(*pod));
  co_return troubles;
}

Task<Result<void>> PodTroubleFault::check() {
  CO_TRY(const PlacedTroubles troubles, co_await wanted_at_first());
  std::vector<Task<Result<void>>> steps;
  for (const PlacedTrouble& one : troubles) steps.push_back(take_step(scene_.driver, PodTroubleStep::check, one));
  co_return co_await runtime::side_by_side(std::move(steps));
}

Task<Result<void>> PodTroubleFault::bring_about(PlacedTroubles troubles) {
  const auto end = [](PodTroubleFault& self, PlacedTrouble one) -> Task<Result<void>> {
    CO_TRY(co_await take_step(self.scene_.driver, PodTroubleStep::end, one));
    self.begun_.erase(one.trouble.id);
    co_return runtime::success();
  };
  const auto begin = [](PodTroubleFault& self, PlacedTrouble one) -> Task<Result<void>> {
    self.begun_.insert_or_assign(one.trouble.id, one);
    self.unsure_.insert(one.trouble.id);
    CO_TRY(co_await take_step(self.scene_.driver, PodTroubleStep::begin, one));
    self.unsure_.erase(one.trouble.id);
    co_return runtime::success();
  };
  std::map<std::string, PlacedTrouble> unwanted = begun_;
  std::vector<Task<Result<void>>> steps;
  for (const PlacedTrouble& one : troubles) {
    const auto before = unwanted.extract(one.trouble.id);
    if (!before || before.mapped() != one || unsure_.contains(one.trouble.id)) steps.push_back(begin(*this, one));
  }
  for (const auto& [id, one] : unwanted) steps.push_back(end(*this, one));
  co_return co_await runtime::side_by_side(std::move(steps));
}

Task<Result<void>> PodTroubleFault::inject() {
  CO_TRY(PlacedTroubles troubles, co_await wanted_at_first());
  co_return co_await bring_about(std::move(troubles));
}

Task<Result<void>> PodTroubleFault::heal() { return bring_about({}); }

Task<Result<void>> PodTroubleFault::renew() {
  const std::vector<client::ObjectPointer> pods = pods_now_();
  CO_TRY(PlacedTroubles troubles, co_await wanted(pods));
  CO_TRY(co_await bring_about(std::move(troubles)));
  for (const client::ObjectPointer& pod : pods) {
    if (!first_pods_.contains(client::uid_of(*pod))) later_pods_.insert(client::key_of(*pod));
  }
  co_return runtime::success();
}

Task<void> PodTroubleFault::uphold() {
  runtime::Runtime& runtime = scene_.driver.runtime();
  if (runtime.now() < next_renewal_) co_return;
  const auto renewed = co_await runtime::with_timeout<void>(runtime, pod_renewal_time_max, renew());
  last_error_ = renewed ? "" : renewed.error().message;
  next_renewal_ = runtime.now() + pod_renewal_interval;
}

std::string PodTroubleFault::left_changed() const {
  std::vector<std::string> told;
  if (!later_pods_.empty()) {
    told.push_back("it also hit the new " + runtime::joined(std::vector(later_pods_.begin(), later_pods_.end()), ", "));
  }
  if (!last_error_.empty()) told.push_back("at its end it could not be renewed: " + last_error_);
  return runtime::joined(told, "; ");
}

Task<Confirmation> PodTroubleFault::witness() {
  runtime::Runtime& runtime = scene_.driver.runtime();
  Confirmation confirmation{.witness = witness_, .independent = true};
  for (const runtime::Instant due = runtime.now() + pod_trouble_felt_within; !confirmation.confirmed && runtime.now() < due;) {
    std::vector<std::string> felt, missed;
    for (const auto& [id, one] : std::map(begun_)) {
      const auto observation = co_await scene_.driver.machines().trouble_pod(one.machine, PodTroubleStep::look, one.trouble);
      (observation && observation.value().felt ? felt : missed)
          .push_back(one.title + ": " + (observation ? observation.value().evidence : observation.error().message));
      if (proof_ == Proof::any && !felt.empty()) break;
    }
    confirmation.confirmed = !felt.empty() && (proof_ == Proof::any || missed.empty());
    confirmation.evidence = runtime::joined(confirmation.confirmed ? felt : missed, "; ");
    if (confirmation.confirmed) break;
    co_await runtime.sleep_for(50ms);
    if (wears_off()) co_await uphold();
  }
  co_return confirmation;
}

Key pod_scope() {
  return {"scope", Need::optional, "with a `target` that selects pods: `nodes` hits their nodes instead of the pods alone",
          language::ChoiceRule{{"pods", "nodes"}}};
}

bool runs_etcd(const Json& pod) {
  return std::ranges::any_of(runtime::list_at(pod, {"spec", "containers"}), [](const Json& container) {
    return runtime::file_name(runtime::text_at(container, {"image"})).starts_with("etcd");
  });
}

bool has_our_kubelet(const Json& pod) {
  return std::ranges::any_of(runtime::list_at(pod, {"status", "containerStatuses"}),
                             [](const Json& status) { return driver::is_own_container(runtime::text_at(status, {"containerID"})); });
}

}  // namespace skidpad::fault
