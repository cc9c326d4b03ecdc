#include "harness/suites/upgrades/watchers/account_watch.hpp"

#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/suites/upgrades/account_events.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {

using runtime::list_at;
using runtime::text_at;

namespace {

/// A digest of the fields that an API server stores exactly as a manifest has them.
std::string content_digest(const Json& object) {
  Json content = Json::array();
  if (const Json& data = runtime::find(object, {"data"}); !data.empty()) content.push_back(data);
  for (const Json& container : list_at(object, {"spec", "template", "spec", "containers"})) {
    content.push_back(text_at(container, {"image"}));
  }
  return runtime::to_hex(runtime::sha256(content.dump())).substr(0, 8);
}

ReleaseContents release_contents(const cluster::KubernetesRelease& release) {
  ReleaseContents contents{.migration = !release.migration.empty()};
  if (release.objects.empty()) return contents;
  contents.objects.emplace();
  for (const Json& manifest : Json::parse(release.objects)) {
    (*contents.objects)[text_at(manifest, {"kind"}) + "/" + client::name_of(manifest)] = content_digest(manifest);
  }
  return contents;
}

std::int64_t whole_seconds(std::optional<runtime::WallTime> date) { return date.value_or(runtime::WallTime()).time_since_epoch() / 1s; }

std::string migration_version(const Json& object) { return text_at(client::labels_of(object), {"skidpad.dev/migration"}); }

}  // namespace

AccountWatch::AccountWatch(scenario::RunContext& run) : run_(run), log_(run.runtime, run.recorder, run.start), informers_(*run.admin) {
  bool has_objects = false, has_migrations = false;
  for (const cluster::KubernetesRelease& release : run.plan.cluster.releases) {
    const ReleaseContents contents = release_contents(release);
    has_objects = has_objects || contents.objects;
    has_migrations = has_migrations || contents.migration;
    if (contents.objects || contents.migration) log_.tell(release.version, contents);
  }
  if (has_objects) follow_objects();
  if (has_migrations) follow_migrations();
  if (run.asks_for(guarantee::upgrade_pauses) || run.asks_for(guarantee::upgrade_history_true)) {
    follow(cluster::cluster_versions, [this](const Json& object, bool) { tell_account(object); });
  }
  informers_.start(run.tasks);
}

void AccountWatch::follow(const client::ResourceType& type, std::function<void(const Json&, bool)> tell) {
  client::InformerHandler handler =
      client::on_any_change([tell](const client::ObjectPointer& object) { tell(*object, client::is_deleting(*object)); });
  handler.deleted = [tell](const client::ObjectPointer& object) { tell(*object, true); };
  informers_.informer(type, scenario::eagerly_in(type.namespaced() ? "kube-system" : "")).add_handler(std::move(handler));
}

void AccountWatch::follow_objects() {
  using namespace client::types;
  std::vector<client::ResourceType> types{deployments, daemon_sets, stateful_sets,   pod_disruption_budgets,
                                          services,    config_maps, service_accounts};
  if (run_.plan.scenario.controllers.runs("health_checker")) {
    types.emplace_back("skidpad.dev", "v1", "healthchecks", "HealthCheck", client::Scope::namespaced);
    types.emplace_back("skidpad.dev", "v1", "scalepolicies", "ScalePolicy", client::Scope::namespaced);
  }
  for (const client::ResourceType& type : types) {
    follow(type, [this, kind = type.kind](const Json& object, bool gone) {
      const std::string set = text_at(client::labels_of(object), {"skidpad.dev/managed"});
      if (set == "template" || !list_at(object, {"metadata", "ownerReferences"}).empty()) return;
      log_.tell(kind + "/" + client::name_of(object),
                SystemObject{.managed = set == "release", .gone = gone, .content = content_digest(object)});
    });
  }
}

void AccountWatch::follow_migrations() {
  follow(client::types::jobs, [this](const Json& job, bool gone) {
    const auto is = [&job](const char* condition) { return client::condition_status(job, condition) == "True"; };
    if (const std::string version = migration_version(job); !version.empty()) {
      log_.tell(version, MigrationJob{.uid = client::uid_of(job), .succeeded = is("Complete"), .failed = is("Failed"), .gone = gone});
    }
  });
  follow(client::types::config_maps, [this](const Json& marker, bool gone) {
    if (const std::string version = migration_version(marker); !version.empty()) log_.tell(version, MigrationMarker{.gone = gone});
  });
}

void AccountWatch::tell_account(const Json& object) {
  const Json& status = runtime::find(object, {"status"});
  UpgradeAccount account{.pause_asked = runtime::bool_at(object, {"spec", "paused"}),
                         .paused = runtime::bool_at(status, {"paused"}),
                         .version = text_at(status, {"version"}),
                         .going_to = text_at(status, {"upgrade", "to"})};
  for (const Json& writer : list_at(object, {"metadata", "managedFields"})) {
    if (runtime::find(writer, {"fieldsV1", "f:spec"}).contains("f:desired")) account.asked_by.push_back(text_at(writer, {"manager"}));
  }
  for (const Json& entry : list_at(status, {"history"})) {
    account.entries.push_back({text_at(entry, {"version"}), text_at(entry, {"state"}), text_at(entry, {"requestedBy"}),
                               whole_seconds(client::time_at(entry, {"started"})), whole_seconds(client::time_at(entry, {"completed"}))});
  }
  if (!log_.note(client::name_of(object), account)) return;
  account.date = whole_seconds(run_.runtime.wall_now());
  run_.recorder.event(run_.now(), client::name_of(object), std::move(account));
}

}  // namespace skidpad::suites::upgrades
