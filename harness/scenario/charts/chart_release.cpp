#include "harness/scenario/charts/chart_release.hpp"

#include "harness/cluster/installed_objects.hpp"
#include "harness/fault/asking_again.hpp"
#include "harness/scenario/charts/chart_values.hpp"
#include "harness/scenario/charts/helm_failure.hpp"
#include "harness/scenario/charts/post_render.hpp"
#include "harness/scenario/charts/reference_looks.hpp"
#include "harness/scenario/install/install_language.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/install/renderers.hpp"
#include "harness/scenario/install/stand_in_gaps.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/objects/steady_objects.hpp"
#include "harness/scenario/subjects/subject_board.hpp"

namespace skidpad::scenario {

using runtime::Result;
using namespace std::chrono_literals;

namespace {

bool is_same_in_chart(const Json& written, const Json& placed) {
  const std::string& home = client::namespace_of(written);
  return written["kind"] == placed["kind"] && client::name_of(written) == client::name_of(placed) &&
         (home.empty() || client::namespace_of(placed).empty() || home == client::namespace_of(placed));
}

std::set<std::string> identities_of(const std::vector<Manifest>& manifests) {
  std::set<std::string> identities;
  for (const Manifest& manifest : manifests) identities.insert(object_identity(manifest.object));
  return identities;
}

std::vector<Manifest> those_with_values(std::vector<Manifest> manifests) {
  std::erase_if(manifests, [](const Manifest& one) { return one.object["kind"] != "Secret" && all_values_in(one.object).empty(); });
  return manifests;
}

bool keeps_old_pods(const Json& workload) {
  const Json& strategy = runtime::find(workload, {"spec", "updateStrategy"});
  return runtime::text_at(strategy, {"type"}) == "OnDelete" || runtime::integer_at(strategy, {"rollingUpdate", "partition"}) > 0;
}

}  // namespace

std::vector<Manifest> ChartRelease::Revision::all() const {
  std::vector<Manifest> both = objects;
  both.insert(both.end(), hooks.begin(), hooks.end());
  return both;
}

ChartRelease::ChartRelease(RunContext& run, std::size_t entry)
    : run_(run),
      entry_(run.plan.scenario.install[entry]),
      name_(run.plan.scenario.loaded.files->charts.at(install_field(entry)).chart.release.value()),
      namespace_name_(entry_.home().value()),
      applier_(run),
      helm_(run, namespace_name_, run.plan.resolved(entry_.within.value_or(run.plan.scenario.steady_state.within))),
      looks_(run, applier_) {}

ChartRelease::Version ChartRelease::fit(const LoadedChart& loaded, std::vector<Manifest> prepared) const {
  Version version{&loaded};
  std::multimap<std::string, const Json*> by_name;
  for (Manifest& manifest : prepared) {
    if (manifest.chart_file.empty()) version.extras.push_back(manifest);
    else by_name.emplace(client::name_of(manifest.object), &manifest.object);
    for (const auto& watcher : run_.watchers) watcher->adjust_manifest(manifest.object);
    if (run_.driver.existing() != nullptr) cluster::mark_as_installed(manifest.object, run_.driver.existing()->run_namespace);
  }
  for (const Manifest& manifest : loaded.manifests) {
    const Json& written = manifest.object;
    if (client::name_of(written).empty()) continue;
    // Helm stores the release in its namespace, and adopts an existing object whose label and annotations name the release.
    if (written["kind"] == "Namespace" && client::name_of(written) == namespace_name_) {
      Json& metadata = version.extras.emplace_back(manifest).object["metadata"];
      metadata["labels"]["app.kubernetes.io/managed-by"] = "Helm";
      metadata["annotations"].update({{"meta.helm.sh/release-name", name_}, {"meta.helm.sh/release-namespace", namespace_name_}});
    }
    const auto [first, last] = by_name.equal_range(client::name_of(written));
    const auto same = std::find_if(first, last, [&written](const auto& other) { return is_same_in_chart(written, *other.second); });
    if (same == last) {
      if (hook_of(written) != HelmHook::other || is_skipped(entry_, written)) version.edits[edit_key(written)] = nullptr;
      continue;
    }
    Json operations = Json::array();
    for (const Json& operation : Json::diff(written, *same->second)) {
      if (operation["path"] != "/metadata/namespace") operations.push_back(operation);
    }
    if (!operations.empty()) version.edits[edit_key(written)] = std::move(operations);
  }
  return version;
}

void ChartRelease::begin(Command command) {
  ASSERT(!is_busy_);
  is_busy_ = true;
  run_.tasks.spawn("helm " + command.verb, run_command(command));
}

Task<void> ChartRelease::run_command(Command command) {
  Result<void> done = runtime::success();
  if (command.verb == "install") done = co_await install(command);
  else if (command.verb == "uninstall") done = co_await uninstall(command);
  else if (command.verb == "test") done = co_await run_helm(command, revisions_.back());
  else done = co_await change(command);
  failure_ = done ? "" : done.error().message;
  is_busy_ = false;
}

Task<Result<std::int64_t>> ChartRelease::stored_revision() {
  client::ListOptions options;
  options.namespace_name = namespace_name_;
  options.label_selector = "owner=helm,name=" + name_;
  const auto ask = [&] { return run_.admin->list_all(client::types::secrets, options); };
  CO_TRY(const client::ObjectList stored, co_await fault::ask_until_answered(run_.runtime, ask));
  std::int64_t highest = 0;
  for (const client::ObjectPointer& secret : stored.items) {
    highest = std::max<std::int64_t>(highest, std::strtol(runtime::text_at(client::labels_of(*secret), {"version"}).c_str(), nullptr, 10));
  }
  co_return highest;
}

/// A kind that is not served yet counts as namespaced.
Task<std::vector<Manifest>> ChartRelease::placed(std::vector<Manifest> manifests) {
  for (Manifest& manifest : manifests) {
    const auto type = co_await applier_.type_of(manifest.object);
    place_in_namespace(manifest.object, type ? type.value().scope : client::Scope::namespaced, namespace_name_);
  }
  co_return manifests;
}

/// Hooks, the objects in `crds` and Helm's own Secrets do not get the run's mark. So they are noted for removal if they do not exist yet.
Task<Result<void>> ChartRelease::note_for_removal(std::vector<Manifest> manifests) {
  if (run_.driver.existing() == nullptr) co_return runtime::success();
  CO_TRY(const std::int64_t revision, co_await stored_revision());
  for (const std::int64_t next : {revision + 1, revision + 2}) {
    const Json metadata{{"namespace", namespace_name_}, {"name", "sh.helm.release.v1." + name_ + ".v" + std::to_string(next)}};
    manifests.push_back({{{"apiVersion", "v1"}, {"kind", "Secret"}, {"metadata", metadata}}});
  }
  CO_TRY(const std::vector<Manifest> live, co_await looks_.live(manifests));
  const std::set<std::string> present = identities_of(live);
  cluster::InstallNote note;
  for (const Manifest& manifest : manifests) {
    const auto type = co_await applier_.type_of(manifest.object);
    const bool is_new = !client::name_of(manifest.object).empty() && !present.contains(object_identity(manifest.object));
    if (type && is_new) note.add_unmarked(type.value(), manifest.object);
  }
  co_return co_await note.write_down(*run_.admin, run_.driver.existing()->run_namespace, run_.now());
}

/// @return what the revision will be, as far as that is known without a cluster
Task<Result<ChartRelease::Revision>> ChartRelease::prepare(const Version& version) {
  std::vector<Manifest> extras = version.extras;
  std::ranges::stable_partition(extras, [](const Manifest& one) { return one.object["kind"] == "Namespace"; });
  for (Manifest& extra : extras) {
    const auto ask = [&] { return applier_.apply(extra.object); };
    CO_TRY(co_await fault::ask_until_answered(run_.runtime, ask));
    extra.is_steady = false;
    if (revisions_.empty()) run_.installed.push_back(extra);
  }
  std::vector<Manifest> manifests = version.loaded->manifests;
  std::erase_if(manifests, [&version](const Manifest& one) { return version.edits.value(edit_key(one.object), Json::array()).is_null(); });
  manifests = co_await placed(std::move(manifests));
  Revision revision{.loaded = version.loaded};
  for (Manifest& manifest : manifests) {
    (is_hook_for(manifest.object, "") ? revision.hooks : revision.objects).push_back(std::move(manifest));
  }
  co_return revision;
}

Task<Result<std::vector<Manifest>>> ChartRelease::stored_objects(std::string part) {
  const std::vector<std::string> words{"get", part}, arguments{name_};
  const HelmEnd end = co_await helm_.run(words, arguments, Json::object());
  if (!end.why.empty()) co_return runtime::Error(runtime::ErrorCode::io, "helm get " + part + ": " + end.why);
  CO_TRY(std::vector<Manifest> manifests, objects_of_helm_output(end.output));
  co_return co_await placed(std::move(manifests));
}

/// With `lookup`, Helm may have rendered other objects than were expected.
Task<Result<void>> ChartRelease::take_revision(const LoadedChart* loaded) {
  Revision revision{.loaded = loaded};
  CO_TRY(revision.number, co_await stored_revision());
  CO_TRY(revision.objects, co_await stored_objects("manifest"));
  CO_TRY(revision.hooks, co_await stored_objects("hooks"));
  std::set<std::string> replaced = identities_of(revision.objects);
  if (!revisions_.empty()) replaced.merge(identities_of(objects()));
  std::erase_if(run_.installed, [&replaced](const Manifest& one) { return replaced.contains(object_identity(one.object)); });
  std::vector<const Json*> marked;
  for (Manifest& manifest : revision.objects) {
    manifest.is_steady = entry_.is_steady;
    run_.installed.push_back(manifest);
    marked.push_back(&manifest.object);
  }
  CO_TRY(co_await applier_.announce(std::move(marked)));
  revisions_.push_back(std::move(revision));
  co_return runtime::success();
}

Task<Result<void>> ChartRelease::run_helm(const Command& command, const Revision& target) {
  std::vector<std::string> words{command.verb}, arguments{name_};
  if (command.verb == "rollback") arguments.push_back(std::to_string(target.number));
  if (command.version.loaded != nullptr) {
    std::ranges::copy(value_flags(target.loaded->chart), std::back_inserter(words));
    if (command.verb == "upgrade") words.emplace_back("--reset-values");
    arguments.push_back(target.loaded->chart.chart);
  }
  std::vector<Manifest> tasks = target.hooks;
  const std::string phase = command.verb == "uninstall" ? "delete" : command.verb;
  std::erase_if(tasks, [&phase](const Manifest& hook) { return !is_hook_for(hook.object, phase) || !is_workload_object(hook.object); });
  CO_TRY(co_await note_for_removal(target.all()));
  CO_TRY(const std::vector<Manifest> tasks_before, co_await looks_.live(tasks));
  history::HelmRan ran;
  for (bool is_first = true; is_first || ran.repeated; is_first = false) {
    if (!is_first) co_await run_.runtime.sleep_for(run_.plan.timers.node_monitor_grace_period + 5s);
    const Instant began = run_.runtime.now();
    const HelmEnd end = co_await helm_.run(words, arguments, command.version.edits);
    ran = {.verb = command.verb,
           .chart = target.loaded->identity.title(),
           .took = run_.runtime.now() - began,
           .exited = end.exited,
           .why = end.why};
    ran.repeated = is_first && command.may_repeat && !end.why.empty();
    explain_failure(ran, target.all(), hooks_run_);
    const auto tasks_after = co_await looks_.live(tasks_before);
    if (tasks_after && end.why.empty()) ran.hooks_not_run = unchanged_objects(tasks_before, tasks_after.value());
    run_.recorder.event(run_.now(), command.subject, ran);
    if (!tasks_after) co_return tasks_after.error();
  }
  if (!ran.why.empty()) co_return runtime::Error(runtime::ErrorCode::io, "helm " + command.verb + " failed");
  for (const Manifest& hook : target.hooks) {
    if (is_hook_for(hook.object, phase)) hooks_run_.insert(object_identity(hook.object));
  }
  for (const Manifest& task : tasks) {
    if (run_.driver.existing() != nullptr || !runs_only_stand_ins(run_.plan.scenario.images, task.object)) continue;
    run_.recorder.event(run_.now(), manifest_title(task.object), history::Untested{.why = "the hook is a stand-in, and succeeds at once"});
  }
  co_return runtime::success();
}

Task<Result<void>> ChartRelease::install(const Command& command) {
  CO_TRY(const Revision target, co_await prepare(command.version));
  CO_TRY(co_await looks_.remember_others(namespace_name_));
  CO_TRY(co_await run_helm(command, target));
  co_return co_await take_revision(target.loaded);
}

void ChartRelease::leave_all_but(const std::vector<Manifest>& staying, const std::vector<Manifest>& objects) {
  const std::set<std::string> kept = identities_of(staying);
  for (const Manifest& manifest : objects) {
    if (!kept.contains(object_identity(manifest.object))) run_.objects->leave(manifest.object);
  }
}

void ChartRelease::note_gaps_of_upgrade(const Revision& before) {
  const auto note = [this](const Manifest& manifest, const char* why) {
    run_.recorder.event(run_.now(), manifest_title(manifest.object), history::Untested{.why = why});
  };
  if (revisions_.back().loaded->chart != before.loaded->chart) {
    for (const Manifest& manifest : objects()) {
      if (keeps_old_pods(manifest.object)) {
        note(manifest, "its update strategy keeps pods of the earlier version, so the upgrade does not replace them");
      }
    }
    return;
  }
  const std::set<std::string> staying = identities_of(objects());
  for (const Manifest& manifest : before.objects) {
    if (manifest.object["kind"] == "Job" || staying.contains(object_identity(manifest.object))) continue;
    note(manifest, "an upgrade to the same chart removes it from the release, which is a mistake if a program needs it");
  }
}

Task<Result<void>> ChartRelease::change(const Command& command) {
  const Revision current = revisions_.back();
  const bool is_upgrade = command.verb == "upgrade";
  if (!is_upgrade && revisions_.size() < 2) co_return runtime::Error(runtime::ErrorCode::io, "no upgrade has succeeded");
  Revision target = is_upgrade ? Revision() : revisions_[revisions_.size() - 2];
  if (is_upgrade) {
    CO_TRY(target, co_await prepare(command.version));
  }
  CO_TRY(const std::vector<Manifest> values_before, co_await looks_.live(those_with_values(current.all())));
  CO_TRY(const std::vector<Manifest> claims_before, co_await looks_.claims_of(current.all()));
  leave_all_but(target.objects, current.objects);
  for (const Manifest& manifest : target.objects) run_.subjects->record_write(manifest.object);
  CO_TRY(co_await run_helm(command, target));
  CO_TRY(co_await take_revision(target.loaded));
  leave_all_but(objects(), current.objects);
  for (const Manifest& manifest : entry_.is_steady ? objects() : std::vector<Manifest>()) {
    co_await run_.objects->join(manifest.object, SteadyObjects::Job::must_not_fail);
  }
  CO_TRY(const history::ClaimsCompared claims, co_await looks_.compare_claims(claims_before, revisions_.front().objects, objects()));
  run_.recorder.event(run_.now(), command.subject, claims);
  if (!is_upgrade) co_return runtime::success();
  note_gaps_of_upgrade(current);
  CO_TRY(co_await look_at_definitions(run_, command.subject, *revisions_.front().loaded, *target.loaded, objects()));
  const std::vector<Manifest> rendered = those_with_values(target.all());
  CO_TRY(const std::vector<Manifest> values_after, co_await looks_.live(rendered));
  const history::PasswordsCompared values = looks_.compare_values(values_before, values_after, rendered, *current.loaded, *target.loaded);
  run_.recorder.event(run_.now(), command.subject, values);
  co_return runtime::success();
}

Task<Result<void>> ChartRelease::uninstall(const Command& command) {
  leave_all_but({}, objects());
  CO_TRY(co_await run_helm(command, revisions_.back()));
  const std::set<std::string> gone = identities_of(objects());
  std::erase_if(run_.installed, [&gone](const Manifest& one) { return gone.contains(object_identity(one.object)); });
  std::vector<Manifest> ever;
  for (const Revision& revision : revisions_) std::ranges::copy(revision.all(), std::back_inserter(ever));
  history::ReleaseLeft left;
  for (const Instant began = run_.runtime.now();; co_await run_.runtime.sleep_for(500ms)) {
    CO_TRY(left, co_await looks_.leftovers(ever, name_, namespace_name_));
    if (left.objects.empty() || run_.runtime.now() - began > (left.is_going ? 2min : 5s)) break;
  }
  run_.recorder.event(run_.now(), command.subject, left);
  co_return runtime::success();
}

}  // namespace skidpad::scenario
