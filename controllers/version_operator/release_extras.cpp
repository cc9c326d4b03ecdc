#include "controllers/version_operator/release_extras.hpp"

#include "harness/runtime/joined.hpp"

namespace skidpad::controllers::version_operator {

using runtime::text_at;

namespace {

/// Distinguishes a Job that has just failed from one that failed when the release was last tried.
constexpr char migration_attempt[] = "skidpad.dev/upgrade-started";

Json migration_metadata(const std::string& version) {
  std::string name = "migration-" + version;
  for (char& letter : name) letter = letter == '.' ? '-' : char(std::tolower(static_cast<unsigned char>(letter)));
  return {{"name", name}, {"namespace", "kube-system"}, {"labels", {{migration_label, version}}}};
}

Json migration_job(const Release& release, const Upgrade& upgrade, Duration progress_deadline) {
  Json job = {
      {"apiVersion", "batch/v1"}, {"kind", "Job"}, {"metadata", migration_metadata(release.version.text())}, {"spec", release.migration}};
  job["metadata"]["annotations"][migration_attempt] = runtime::format_rfc3339_micro(upgrade.started);
  job["spec"].erase("ttlSecondsAfterFinished");  // it must stay until it is marked
  if (!job["spec"].contains("activeDeadlineSeconds")) {
    job["spec"]["activeDeadlineSeconds"] = std::chrono::ceil<std::chrono::seconds>(progress_deadline).count();
  }
  if (Json& pod = job["spec"]["template"]["spec"]; !pod.contains("restartPolicy")) pod["restartPolicy"] = "Never";
  return job;
}

/// @param due  the version whose migration has to run now; "" for none
ExtrasStep migration_job_step(const Json& job, const ObservedExtras& observation, const std::string& due, const Upgrade& upgrade) {
  using enum ExtrasStep::Verb;
  const std::string version = text_at(client::labels_of(job), {migration_label}), title = "Job " + client::name_of(job);
  if (client::condition_status(job, "Complete") == "True" && !observation.migrated.contains(version)) {
    const Json marker = {{"apiVersion", "v1"},
                         {"kind", "ConfigMap"},
                         {"metadata", migration_metadata(version)},
                         {"data", {{"completed", text_at(job, {"status", "completionTime"})}}}};
    return {mark, title + " has succeeded", std::vector(1, marker)};
  }
  if (client::is_deleting(job)) return {wait, "waits until " + title + " is deleted"};
  const ExtrasStep removal(remove_job, "deletes " + title, std::vector(1, job));
  if (client::condition_status(job, "Failed") == "True") {
    if (version != due) return {};  // it stays, with its logs
    if (client::annotation(job, migration_attempt) != runtime::format_rfc3339_micro(upgrade.started)) return removal;
    return {fail, title + " failed: " + text_at(client::condition_of(job, "Failed"), {"message"})};
  }
  if (version != due) return removal;
  ExtrasStep running(wait, "waits for " + title);
  running.own_time = std::chrono::seconds(std::min<std::int64_t>(runtime::integer_at(job, {"spec", "activeDeadlineSeconds"}), INT32_MAX));
  return running;
}

std::string titles_of_managed(const std::vector<Json>& objects) {
  std::vector<std::string> titles;
  for (const Json& object : objects) titles.push_back(managed_title(object));
  return runtime::joined(titles, ", ");
}

std::vector<Json> added_by_upgrade(std::vector<Json> surplus, const Json& list, const Upgrade& upgrade) {
  std::set<std::string> listed;
  for (const Json& manifest : list) listed.insert(managed_title(manifest));
  std::erase_if(surplus, [&](const Json& object) {
    return !listed.contains(managed_title(object)) || client::created_at(object).value_or(WallTime()) < upgrade.started;
  });
  return surplus;
}

}  // namespace

std::string extras_problem(const Json& release) {
  if (const Json& list = runtime::find(release, {"objects"}); !list.is_null()) {
    if (const std::string problem = managed_list_problem(list); !problem.empty()) return "objects" + problem;
  }
  const Json& migration = runtime::find(release, {"migration"});
  if (!migration.is_null() && runtime::list_at(migration, {"template", "spec", "containers"}).empty()) {
    return "migration: is not the spec of a Job; expected template.spec.containers";
  }
  return "";
}

const Json* objects_of(const Releases& releases, const Version& version) {
  const auto release = releases.find(version);
  return release == releases.end() || release->second.objects.is_null() ? nullptr : &release->second.objects;
}

ExtrasStep migration_step(const ObservedExtras& observation, const Releases& releases, const Upgrade& upgrade, Duration progress_deadline) {
  using enum ExtrasStep::Verb;
  const Release& release = releases.at(upgrade.goal());
  const bool has_one = release.version > upgrade.from && !release.migration.is_null();
  if (has_one && !observation.knows_migrations) return {wait, "looks for the migration's marker"};
  const std::string due = has_one && !observation.migrated.contains(release.version.text()) ? release.version.text() : "";
  for (const Json& job : observation.jobs) {
    if (ExtrasStep step = migration_job_step(job, observation, due, upgrade); step.verb != nothing) return step;
  }
  if (due.empty()) return {};
  return {start_job, "starts the migration to " + due, std::vector(1, migration_job(release, upgrade, progress_deadline))};
}

bool concerns_objects(const Releases& releases, const Upgrade& upgrade) {
  return objects_of(releases, upgrade.goal()) != nullptr || objects_of(releases, upgrade.to) != nullptr;
}

ExtrasStep objects_step(const ObservedExtras& observation, const Releases& releases, const Upgrade& upgrade) {
  using enum ExtrasStep::Verb;
  if (!concerns_objects(releases, upgrade)) return {};
  if (observation.compared != upgrade.goal()) return {wait, "looks at the managed objects"};
  const ManagedDifference& objects = observation.objects;
  if (!objects.outdated.empty()) return {apply, "applies " + titles_of_managed(objects.outdated), objects.outdated};
  if (const Json* const given_up = objects_of(releases, upgrade.to); upgrade.back && given_up != nullptr) {
    const std::vector<Json> added = added_by_upgrade(objects.surplus, *given_up, upgrade);
    if (!added.empty()) return {prune, "deletes " + titles_of_managed(added), added};
  }
  if (!objects.unready.empty()) return {wait, "waits for " + runtime::joined(objects.unready, ", ")};
  return {};
}

ExtrasStep pruning_step(const ObservedExtras& observation, const Releases& releases, const Version& version) {
  using enum ExtrasStep::Verb;
  if (objects_of(releases, version) == nullptr) return {};
  if (observation.compared != version) return {wait, "looks for objects to prune"};
  if (observation.objects.surplus.empty()) return {};
  return {prune, "deletes " + titles_of_managed(observation.objects.surplus), observation.objects.surplus};
}

}  // namespace skidpad::controllers::version_operator
