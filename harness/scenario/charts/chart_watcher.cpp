#include "harness/scenario/charts/chart_watcher.hpp"

#include "harness/check/describe.hpp"
#include "harness/history/subject_events.hpp"
#include "harness/scenario/charts/chart_steps.hpp"
#include "harness/scenario/charts/reference_looks.hpp"
#include "harness/scenario/charts/steady_looks.hpp"
#include "harness/scenario/install/install_language.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/install/readiness_wait.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/objects/readiness.hpp"
#include "harness/scenario/own/users_pods.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

namespace {

bool is_staying(const RunContext& run, const Json& pod) {
  return !client::is_deleting(pod) && !client::is_pod_finished(pod) && is_users_pod(run, pod);
}

/// @return the Jobs that were changed, as they were
std::vector<Json> keep_finished_jobs(std::vector<Manifest>& manifests, Duration at_least) {
  std::vector<Json> changed;
  for (Manifest& manifest : manifests) {
    if (manifest.object["kind"] != "Job" || is_hook_for(manifest.object, "")) continue;
    if (Json before = manifest.object; keep_finished_job(manifest.object, at_least)) changed.push_back(std::move(before));
  }
  return changed;
}

}  // namespace

class ChartWatcher::StepFault final : public fault::LastingFault {
 public:
  StepFault(ChartWatcher& charts, std::size_t index)
      : charts_(charts),
        run_(charts.run_),
        step_(run_.plan.scenario.faults[index]),
        release_(charts.releases_.at(entry_of_step(run_.plan.scenario, step_).value())),
        command_{std::string(step_.kind->word.substr(std::string_view("helm_").size())), step_.id(index)} {
    command_.may_repeat = step_.is_in_background();
    if (step_.is(fault::types::helm_upgrade)) command_.version = charts.upgrades_.at(index);
  }

  Task<void> prepare() override {
    co_await charts_.until_idle(release_);
    co_await look_at_references(run_, command_.subject);
  }

  Task<runtime::Result<void>> inject() override {
    if (!release_.failure().empty()) co_return runtime::Error(runtime::ErrorCode::io, "before it, " + release_.failure());
    CO_TRY(revision_before_, co_await release_.stored_revision());
    const std::set<std::string> pods_before = staying_pods();
    release_.begin(command_);
    while (release_.is_busy() && !(step_.is_in_background() && staying_pods() != pods_before)) co_await run_.runtime.sleep_for(20ms);
    // A workload that stops for its update briefly has no pod, so the next fault would find no node.
    const Instant due = run_.runtime.now() + run_.plan.resolved(run_.plan.scenario.steady_state.within);
    const bool awaits_pod = step_.is_in_background() && !pods_before.empty() && release_.failure().empty();
    while (awaits_pod && charts_.workers_with_pods().empty() && run_.runtime.now() < due) co_await run_.runtime.sleep_for(20ms);
    if (release_.is_busy() || release_.failure().empty()) co_return runtime::success();
    co_return runtime::Error(runtime::ErrorCode::io, release_.failure());
  }

  std::string waits_for() const override { return "helm " + command_.verb + " has not ended"; }

  Task<fault::Confirmation> witness() override {
    const auto now = co_await release_.stored_revision();
    fault::Confirmation confirmation{.witness = "API", .independent = true};
    if (!now) confirmation.evidence = now.error().message;
    else confirmation.evidence = now.value() == 0 ? "the release is gone" : "the release has revision " + std::to_string(now.value());
    if (now && command_.verb == "uninstall") confirmation.confirmed = now.value() == 0;
    else if (now) confirmation.confirmed = now.value() >= revision_before_ + (command_.verb == "test" ? 0 : 1);
    co_return confirmation;
  }

 private:
  std::set<std::string> staying_pods() const {
    std::set<std::string> uids;
    for (const auto& [key, pod] : run_.view->pod_informer().store().objects()) {
      if (is_staying(run_, *pod)) uids.insert(client::uid_of(*pod));
    }
    return uids;
  }

  ChartWatcher& charts_;
  RunContext& run_;
  scenario::Fault step_;
  ChartRelease& release_;
  ChartRelease::Command command_;
  std::int64_t revision_before_ = 0;
};

bool is_installed_by_helm(const RunContext& run, std::size_t entry) {
  const Scenario& scenario = run.plan.scenario;
  return scenario.install[entry].helm && run.driver.simulated_world() == nullptr && why_chart_is_rendered(scenario, entry).empty();
}

std::vector<std::string> ChartWatcher::workers_with_pods() const {
  if (releases_.empty()) return {};
  std::set<std::string> busy;
  for (const auto& [key, pod] : run_.view->pod_informer().store().objects()) {
    if (is_staying(run_, *pod)) busy.insert(runtime::text_at(*pod, {"spec", "nodeName"}));
  }
  std::vector<std::string> workers = run_.view->worker_names();
  std::erase_if(workers, [&busy](const std::string& name) { return !busy.contains(name); });
  return workers;
}

std::vector<Manifest> ChartWatcher::hooks() const {
  std::vector<Manifest> all;
  for (const auto& [entry, release] : releases_) std::ranges::copy(release.hooks(), std::back_inserter(all));
  return all;
}

Task<void> ChartWatcher::before_install() {
  run_.charts = this;
  const Scenario& scenario = run_.plan.scenario;
  for (std::size_t i = 0; i < scenario.install.size() && !scenario.trial; ++i) {
    if (!scenario.install[i].helm || is_installed_by_helm(run_, i)) continue;
    const std::string cause = run_.driver.simulated_world() != nullptr ? "the cluster is simulated" : why_chart_is_rendered(scenario, i);
    const history::Untested rendered{.why = "its chart is rendered and applied without a release or `lookup`, because " + cause};
    run_.recorder.event(run_.now(), install_field(i), rendered);
  }
  co_return;
}

Task<void> ChartWatcher::until_idle(const ChartRelease& release) {
  while (release.is_busy()) {
    co_await run_.runtime.sleep_for(100ms);
    if (run_.driver.existing() != nullptr) continue;
    for (const auto& [key, pod] : run_.view->pod_informer().store().objects()) {
      const std::string trouble = readiness_of(*pod).message;
      if (!tells_of_missing_image(trouble)) continue;
      run_.abort("a chart needs an image that nothing in `images` stands for: Pod " + key + " (" + trouble + ")");
    }
  }
}

Task<void> ChartWatcher::install(std::size_t entry, const std::vector<InstallBatch>& batches) {
  const Scenario& scenario = run_.plan.scenario;
  const std::string field = install_field(entry);
  const Instant began = run_.runtime.now();
  ChartRelease& release = releases_.try_emplace(entry, run_, entry).first->second;
  const std::map<std::string, LoadedChart>& charts = scenario.loaded.files->charts;
  for (const InstallBatch& batch : batches) {
    if (!batch.step || entry_of_step(scenario, scenario.faults[*batch.step]) != entry) continue;
    upgrades_[*batch.step] = release.fit(charts.at(step_field(*batch.step)), batch.manifests);
  }
  const Duration within = run_.plan.resolved(scenario.install[entry].within.value_or(scenario.steady_state.within));
  std::vector<Manifest> manifests = batches[entry].manifests;
  const std::vector<Json> kept_jobs = keep_finished_jobs(manifests, within);
  release.begin({"install", field, release.fit(charts.at(field), std::move(manifests))});
  co_await until_idle(release);
  if (!release.failure().empty()) run_.abort(field + ": " + release.failure());
  ReadinessWait wait(run_, field, began + within);
  ObjectApplier applier(run_);
  for (const Manifest& manifest : scenario.install[entry].is_awaited ? release.objects() : std::vector<Manifest>()) {
    const auto type = co_await applier.type_of(manifest.object);
    if (!type) run_.abort(field + ": " + type.error().message);
    const auto stored = co_await run_.admin->get(type.value(), client::namespace_of(manifest.object), client::name_of(manifest.object));
    if (stored) wait.add(type.value(), stored.value());
  }
  co_await wait.until_ready();
  for (const Json& job : kept_jobs) {  // an upgrade may rely on these Jobs being gone
    const auto type = co_await applier.type_of(job);
    if (!type) run_.abort(field + ": " + type.error().message);
    Json patch;
    patch["spec"][job_lifetime] = job["spec"][job_lifetime];
    const auto patched =
        co_await run_.admin->patch(type.value(), client::namespace_of(job), client::name_of(job), client::PatchType::merge, patch);
    if (!patched) run_.abort(field + ": " + patched.error().message);
  }
  const std::string text =
      "Helm has installed " + charts.at(field).identity.title() + ", with " + check::counted(release.objects().size(), "object");
  run_.recorder.event(run_.now(), history::event_kind::note, field, {{"text", text}});
  run_.observer.note(field + ": " + text);
}

std::unique_ptr<fault::Fault> ChartWatcher::prepare_step(std::size_t index) { return std::make_unique<StepFault>(*this, index); }

void ChartWatcher::add_conditions(std::vector<Condition>& conditions) const {
  if (const std::string unscaled = was_steady_ ? "" : first_unscaled_workload(run_); !unscaled.empty()) {
    conditions.push_back({.name = "autoscalers", .ok = false, .observed = unscaled, .expected = "within its autoscaler's bounds"});
  }
  if (std::ranges::none_of(releases_, [](const auto& entry) { return entry.second.is_busy(); })) return;
  conditions.push_back({.name = "helm", .ok = false, .observed = "is still running", .expected = "finished"});
}

Task<void> ChartWatcher::look_before_faults() { return look_at_installed(run_); }

/// A command in the background may have failed after its step, also in a way that is not Helm's fault.
Task<void> ChartWatcher::audit() {
  for (const auto& [entry, release] : releases_) {
    const std::string why = release.is_busy() ? "Helm was still running at the end" : release.failure();
    if (!why.empty()) run_.recorder.event(run_.now(), "helm_succeeds", history::Unbound{.why = why});
  }
  co_await look_at_references(run_, last_look);
}

}  // namespace skidpad::scenario
