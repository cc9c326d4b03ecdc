#include "controllers/version_operator/extras_keeper.hpp"

#include "controllers/version_operator/plan.hpp"

namespace skidpad::controllers::version_operator {

using runtime::Task;

namespace {

/// The release whose managed objects are due now.
std::optional<Version> release_to_compare(const Observation& seen) {
  const std::optional<Upgrade>& upgrade = seen.status.upgrade;
  if (!upgrade) return seen.status.pruning ? seen.status.version : std::nullopt;
  if (!seen.releases.contains(upgrade->goal()) || !concerns_objects(seen.releases, *upgrade) || upgrade->is_first_step()) {
    return std::nullopt;
  }
  return next_step(seen.components, *upgrade, seen.releases).verb == Step::Verb::nothing ? std::optional(upgrade->goal()) : std::nullopt;
}

/// Null for a step that gets no Event.
const char* extras_event_reason(ExtrasStep::Verb verb) {
  switch (verb) {
    case ExtrasStep::Verb::start_job: return "MigrationStarted";
    case ExtrasStep::Verb::mark: return "MigrationCompleted";
    case ExtrasStep::Verb::apply: return "ObjectsApplied";
    case ExtrasStep::Verb::prune: return "ObjectsPruned";
    default: return nullptr;
  }
}

}  // namespace

Task<Result<void>> ExtrasKeeper::look(Observation& seen) {
  seen.extras.trouble = std::exchange(trouble_, "");
  for (const auto part : {&ExtrasKeeper::look_at_migrations, &ExtrasKeeper::look_at_objects}) {
    auto looked = co_await (this->*part)(seen);
    if (!looked && looked.error().code != runtime::ErrorCode::forbidden) co_return looked;
    if (!looked) seen.extras.trouble = looked.error().message;
  }
  co_return runtime::success();
}

Task<Result<void>> ExtrasKeeper::look_at_migrations(Observation& seen) {
  const bool has_none = std::ranges::all_of(seen.releases, [](const auto& release) { return release.second.migration.is_null(); });
  if (has_none || !seen.status.upgrade) co_return runtime::success();
  client::ListOptions ours;
  ours.namespace_name = "kube-system";
  ours.label_selector = migration_label;
  // Jobs first: one that has succeeded is deleted only after its marker is there.
  auto jobs = co_await client_.list(client::types::jobs, ours);
  if (!jobs) co_return jobs.error();
  auto markers = co_await client_.list(client::types::config_maps, ours);
  if (!markers) co_return markers.error();
  for (const client::ObjectPointer& job : jobs.value().items) seen.extras.jobs.push_back(*job);
  for (const client::ObjectPointer& marker : markers.value().items) {
    seen.extras.migrated.insert(runtime::text_at(client::labels_of(*marker), {migration_label}));
  }
  seen.extras.knows_migrations = true;
  co_return runtime::success();
}

Task<Result<void>> ExtrasKeeper::look_at_objects(Observation& seen) {
  const std::optional<Version> version = release_to_compare(seen);
  if (!version) co_return runtime::success();
  const Json* const listed = objects_of(seen.releases, *version);
  Json list = listed == nullptr ? Json::array() : *listed;
  auto difference = co_await objects_.compare(std::move(list));
  if (!difference) co_return difference.error();
  seen.extras.compared = version;
  seen.extras.objects = std::move(difference.value());
  co_return runtime::success();
}

Task<Result<void>> ExtrasKeeper::carry_out(ExtrasStep step, Json cluster_version) {
  auto written = co_await write(step);
  if (!written) {
    trouble_ = written.error().message;
  } else if (const char* const reason = extras_event_reason(step.verb)) {
    events_.record(cluster_version, types::cluster_versions, client::EventType::normal, reason, step.why);
  }
  co_return written;
}

Task<Result<void>> ExtrasKeeper::write(ExtrasStep step) {
  using enum ExtrasStep::Verb;
  ASSERT(!step.objects.empty());
  if (step.verb == apply) co_return co_await objects_.apply(step.objects);
  if (step.verb == prune) co_return co_await objects_.prune(step.objects);
  const Json& object = step.objects.front();
  client::DeleteOptions as_seen;
  as_seen.resource_version = client::resource_version_of(object);  // the Job may just have succeeded
  as_seen.propagation = client::Propagation::foreground;           // so that two runs of the Job never overlap
  const client::ResourceType& type = step.verb == mark ? client::types::config_maps : client::types::jobs;
  auto request =
      step.verb == remove_job ? client_.remove(type, "kube-system", client::name_of(object), as_seen) : client_.create(type, object);
  auto written = co_await std::move(request);
  if (!written) co_return written.error();
  co_return runtime::success();
}

}  // namespace skidpad::controllers::version_operator
