#include "harness/scenario/install/readiness_wait.hpp"

#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/objects/readiness.hpp"
#include "harness/scenario/objects/stuck.hpp"
#include "harness/scenario/own/controller_logs.hpp"

namespace skidpad::scenario {
namespace {

constexpr Duration install_poll_interval = std::chrono::milliseconds(100);
constexpr std::size_t install_looks_until_note = 10;

bool has_created_its_pods(const Json& object) {
  const std::string kind = runtime::text_at(object, {"kind"});
  if (!is_workload_object(object) || kind == "Pod") return true;
  const auto count = [&object](std::string_view field) { return runtime::integer_at(object, {"status", field}); };
  if (kind == "DaemonSet") return count("observedGeneration") > 0 && count("currentNumberScheduled") >= count("desiredNumberScheduled");
  return kind == "Job" ? count("active") > 0 : count("replicas") >= runtime::integer_at(object, {"spec", "replicas"}, 1);
}

/// A Pod that is Ready has not done a hook's work yet.
bool is_awaited_no_longer(const Json& object) {
  const bool is_hook_pod = runtime::text_at(object, {"kind"}) == "Pod" && hook_of(object) != HelmHook::none;
  return is_hook_pod ? runtime::text_at(object, {"status", "phase"}) == "Succeeded" : readiness_of(object).ready;
}

}  // namespace

bool tells_of_missing_image(const std::string& pod) {
  constexpr std::string_view reasons[] = {"ErrImage", "ImagePullBackOff", "InvalidImageName"};
  return std::ranges::any_of(reasons, [&pod](std::string_view reason) { return pod.find(reason) != std::string::npos; });
}

void ReadinessWait::add(client::ResourceType type, Json object) {
  // A claim may wait for its first consumer, which a later entry may create.
  if (type != client::types::persistent_volume_claims && !is_awaited_no_longer(object)) {
    pending_.push_back({std::move(type), std::move(object)});
  }
}

Task<void> ReadinessWait::refresh(Pending& pending) {
  auto now = co_await run_.admin->get(pending.type, client::namespace_of(pending.object), client::name_of(pending.object));
  if (now) pending.object = std::move(now.value());
  pending.is_done = is_awaited_no_longer(pending.object);
  if (readiness_of(pending.object).failed) co_await give_up(pending, "has failed");
}

Task<void> ReadinessWait::give_up(const Pending& pending, std::string how) {
  const std::string summary =
      readiness_of(pending.object).ready ? object_title(pending.object) + " (still runs, but a hook must finish)" : "";
  history::StuckObject stuck = co_await explain_stuck(*run_.admin, pending.type, pending.object, summary);
  // The warnings would only repeat that, or be outdated.
  if (std::ranges::any_of(stuck.pods, tells_of_missing_image)) stuck.warnings.clear();
  run_.recorder.event(run_.now(), stuck.subject, stuck);
  run_.abort(field_ + " " + how + ": " + stuck.text());
}

/// Checks the pending objects in turn, because the first may only be waiting for another. A registry gets time to come back, but skidpad's
/// own clusters have no registry.
Task<void> ReadinessWait::look_for_hopeless() {
  Pending& pending = pending_[looks_++ % pending_.size()];
  co_await refresh(pending);
  if (pending.is_done) co_return;
  const history::StuckObject stuck = co_await explain_stuck(*run_.admin, pending.type, pending.object);
  if (looks_ == install_looks_until_note) run_.observer.note(field_ + " waits for " + stuck.text());
  if (looks_ >= install_looks_until_note && !has_told_crash_) {
    const std::string crash = co_await crash_of_controller(run_);
    has_told_crash_ = !crash.empty();
    if (has_told_crash_) run_.observer.note(crash + "the run goes on waiting");
  }
  if (!tells_of_missing_image(stuck.summary) && std::ranges::none_of(stuck.pods, tells_of_missing_image)) {
    pending.lacks_image_since.reset();
    co_return;
  }
  if (stuck.text().find("InvalidImageName") != std::string::npos) co_await give_up(pending, "needs an image that cannot be pulled");
  if (run_.driver.existing() == nullptr) co_await give_up(pending, "needs an image that nothing in `images` stands for");
  if (!pending.lacks_image_since) pending.lacks_image_since = run_.runtime.now();
  if (run_.runtime.now() - *pending.lacks_image_since >= std::chrono::minutes(1)) {
    co_await give_up(pending, "needs an image that cannot be pulled");
  }
}

Task<void> ReadinessWait::until_ready_or(Duration patience) {
  const Instant due = std::min(due_, run_.runtime.now() + patience);
  for (std::size_t polls = 0; !pending_.empty();) {
    co_await refresh(pending_.front());
    if (pending_.front().is_done) {
      pending_.pop_front();
      continue;
    }
    if (run_.runtime.now() >= due) co_return;
    co_await run_.runtime.sleep_for(install_poll_interval);
    if (++polls % 20 == 0) co_await look_for_hopeless();
  }
}

Task<void> ReadinessWait::until_ready() {
  co_await until_ready_or(due_ - run_.runtime.now());
  if (!pending_.empty()) co_await give_up(pending_.front(), "is not ready in time");
}

Task<void> ReadinessWait::until_pods_exist_or(Duration patience) {
  const Instant due = std::min(due_, run_.runtime.now() + patience);
  for (Pending& pending : pending_) {
    co_await refresh(pending);
    while (!pending.is_done && !has_created_its_pods(pending.object) && run_.runtime.now() < due) {
      co_await run_.runtime.sleep_for(install_poll_interval);
      co_await refresh(pending);
    }
  }
}

}  // namespace skidpad::scenario
