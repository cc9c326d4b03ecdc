#include "harness/scenario/install/installer.hpp"

#include "harness/check/describe.hpp"
#include "harness/scenario/charts/chart_watcher.hpp"
#include "harness/scenario/install/install_language.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/install/preparation.hpp"
#include "harness/scenario/install/readiness_wait.hpp"

namespace skidpad::scenario {
namespace installing {
namespace {

using runtime::Result;
using namespace std::chrono_literals;

constexpr std::size_t calls_at_once = 16;
constexpr Duration cache_patience = 5s;      ///< until every API server knows of a new kind, Namespace or ServiceAccount
constexpr Duration operator_patience = 30s;  ///< until an operator has defined a kind, or is ready for its first custom resource

/// How long a call is retried while it fails with this error.
Duration patience_with(const runtime::Error& error, Duration with_outages) {
  if (is_outage(error)) return with_outages;
  if (error.code == runtime::ErrorCode::not_found) return error.http_status == 0 ? operator_patience : cache_patience;
  return error.code == runtime::ErrorCode::forbidden ? cache_patience : Duration::zero();
}

class EntryInstaller {
 public:
  EntryInstaller(RunContext& run, ObjectApplier& applier, std::size_t index)
      : run_(run),
        applier_(applier),
        entry_(run.plan.scenario.install[index]),
        field_(install_field(index)),
        due_(run.runtime.now() + run.plan.resolved(entry_.within.value_or(run.plan.scenario.steady_state.within))),
        objects_(run, field_, due_) {}

  Task<void> install(std::vector<Manifest> manifests) {
    const Instant began = run_.runtime.now();
    for (Manifest& manifest : manifests) keep_finished_job(manifest.object, due_ - began);
    HelmHook phase = HelmHook::none;
    for (InstallWave& wave : waves_of(std::move(manifests))) {
      if (std::exchange(phase, wave.hook) != wave.hook) co_await begin_phase(phase);
      co_await install(wave);
    }
    co_await begin_phase(HelmHook::other);
    co_await objects_.until_ready();
    const auto took = std::chrono::duration_cast<std::chrono::milliseconds>(run_.runtime.now() - began);
    const std::string text =
        check::counted(applied_, "object") + (entry_.is_awaited ? " ready" : " applied") + " after " + to_text(Duration(took));
    run_.recorder.event(run_.now(), history::event_kind::note, field_, {{"text", text}});
    run_.observer.note(field_ + ": " + text);
  }

 private:
  /// The calls of one wave. No call is started after a failure, so the first failure among the answers belongs to the first bad object.
  struct Calls {
    const std::vector<Manifest>& manifests;
    std::map<std::size_t, Result<Json>> answers{};
    std::size_t next = 0;
    bool has_failed = false;
  };

  Task<Result<Json>> apply_patiently(const Json& object) {
    const Instant began = run_.runtime.now();
    // Our own clusters pull no images.
    const Duration with_outages = entry_.within || run_.driver.existing() != nullptr ? Duration::max() : 2 * operator_patience;
    for (;;) {
      auto answer = co_await applier_.apply(object);
      if (answer || run_.runtime.now() >= due_ || run_.runtime.now() - began >= patience_with(answer.error(), with_outages)) {
        co_return answer;
      }
      co_await run_.runtime.sleep_for(250ms);
    }
  }

  Task<void> work_on(Calls& calls) {
    while (!calls.has_failed && calls.next < calls.manifests.size()) {
      const std::size_t index = calls.next++;
      auto answer = co_await apply_patiently(calls.manifests[index].object);
      calls.has_failed = calls.has_failed || !answer;
      calls.answers.emplace(index, std::move(answer));
    }
  }

  /// Returns the objects as the API has stored them.
  Task<std::vector<Json>> apply_all(const InstallWave& wave) {
    const std::vector<Manifest>& manifests = wave.manifests;
    std::vector<const Json*> objects;
    for (const Manifest& manifest : manifests) objects.push_back(&manifest.object);
    (void)co_await applier_.announce(std::move(objects));  // if this fails, each object is announced separately
    Calls calls{manifests};
    runtime::StopState& stop = co_await runtime::CurrentStop();
    runtime::TaskGroup workers(stop);
    for (std::size_t i = 0; i < (wave.is_in_order ? 1 : calls_at_once); ++i) workers.spawn("install", work_on(calls));
    co_await workers.join();
    if (stop.stop_requested()) throw runtime::Cancelled();
    std::vector<Json> stored;
    for (auto& [index, answer] : calls.answers) {
      if (!answer && is_outage(answer.error())) co_await objects_.until_ready();  // a stuck webhook pod is the better explanation
      if (!answer) give_up_manifest(run_, manifests[index], answer.error());
      stored.push_back(std::move(answer.value()));
    }
    co_return stored;
  }

  /// These waits are bounded, as a workload may become ready only with its webhook configuration, its custom resource or the work of a
  /// hook.
  Task<void> wait_before(const InstallWave& wave) {
    if (wave.stage == InstallStage::webhooks) co_await objects_.until_pods_exist_or(10s);
    if (wave.stage == InstallStage::custom_resources && has_webhooks_) co_await objects_.until_ready_or(operator_patience);
  }

  /// Helm deletes the hooks of a phase once all of them have succeeded.
  Task<void> begin_phase(HelmHook phase) {
    const std::map<std::string, Json> hooks = hooks_;
    for (const auto& [identity, hook] : hooks) co_await delete_hook_if(hook, "hook-succeeded");
    if (phase == HelmHook::post_install) co_await objects_.until_ready_or(operator_patience);
  }

  /// Deletes only hooks that this entry has created.
  Task<void> delete_hook_if(const Json& hook, std::string_view policy) {
    const std::string identity = object_identity(hook);
    if (!has_delete_policy(hook, policy) || hooks_.erase(identity) == 0) co_return;
    std::erase_if(run_.installed, [&identity](const Manifest& one) { return object_identity(one.object) == identity; });
    const auto type = co_await applier_.type_of(hook);
    client::DeleteOptions options;
    options.propagation = client::Propagation::background;
    for (bool is_first = true;; is_first = false) {
      const auto removed = co_await run_.admin->remove(type.value(), client::namespace_of(hook), client::name_of(hook), options);
      if (!removed && removed.error().code == runtime::ErrorCode::not_found) co_return;
      if (run_.runtime.now() >= due_) {
        run_.abort(field_ + ": deleting the hook " + manifest_title(hook) + ": " + (removed ? "it stays" : answer_in(removed.error())));
      }
      if (!is_first) co_await run_.runtime.sleep_for(250ms);
    }
  }

  Task<void> install(InstallWave& wave) {
    co_await wait_before(wave);
    const bool is_hook = wave.hook != HelmHook::none;
    for (const Manifest& manifest : wave.manifests) {
      if (is_hook) co_await delete_hook_if(manifest.object, "before-hook-creation");
      else hooks_.erase(object_identity(manifest.object));
    }
    applied_ += wave.manifests.size();
    std::vector<Json> stored = co_await apply_all(wave);
    ReadinessWait prerequisites(run_, field_, due_);
    for (std::size_t i = 0; i < stored.size(); ++i) {
      Manifest& manifest = wave.manifests[i];
      const auto resolved = co_await applier_.type_of(manifest.object);
      const client::ResourceType& type = resolved.value();
      const bool is_job = type == client::types::jobs,
                 is_passing = is_hook && entry_.helm && has_delete_policy(manifest.object, "hook-succeeded");
      if (wave.stage == InstallStage::definitions || (is_hook && (is_job || type == client::types::pods))) {
        prerequisites.add(type, std::move(stored[i]));
      } else if (entry_.is_awaited && !is_passing) {
        objects_.add(type, std::move(stored[i]));
      }
      place_in_namespace(manifest.object, type.scope, run_.plan.workload_namespace);
      manifest.is_steady = entry_.is_steady && !(is_hook && type.group != "apps");
      if (is_hook && entry_.helm) hooks_[object_identity(manifest.object)] = manifest.object;
      run_.installed.push_back(std::move(manifest));
    }
    co_await prerequisites.until_ready();
    if (wave.stage != InstallStage::webhooks) co_return;
    has_webhooks_ = true;
    co_await run_.runtime.sleep_for(1s);  // nothing shows when the API servers have loaded the webhooks
  }

  RunContext& run_;
  ObjectApplier& applier_;
  const InstallEntry& entry_;
  std::string field_;
  Instant due_;
  ReadinessWait objects_;
  std::map<std::string, Json> hooks_;  ///< the chart's hooks that exist, by identity
  std::size_t applied_ = 0;
  bool has_webhooks_ = false;
};

/// If several entries have applied an object, the last one wins.
void keep_last_of_each(std::vector<Manifest>& installed) {
  std::map<std::string, std::size_t> counts;
  for (const Manifest& manifest : installed) ++counts[object_identity(manifest.object)];
  std::erase_if(installed, [&counts](const Manifest& manifest) { return --counts[object_identity(manifest.object)] > 0; });
}

}  // namespace
}  // namespace installing

Task<void> install_all(RunContext& run) {
  if (!run.plan.scenario.loaded.files) run.abort("the files of `install` were not loaded");
  ObjectApplier applier(run);
  std::vector<InstallBatch> batches = co_await prepare_install(run, applier);
  for (std::size_t i = 0; i < run.plan.scenario.install.size(); ++i) {
    if (is_installed_by_helm(run, i)) {
      co_await run.charts->install(i, batches);
      continue;
    }
    installing::EntryInstaller installer(run, applier, i);
    co_await installer.install(std::move(batches[i].manifests));
  }
  installing::keep_last_of_each(run.installed);
}

}  // namespace skidpad::scenario
