#include "controllers/catalog/catalog_controller.hpp"

#include "controllers/catalog/decision.hpp"
#include "controllers/catalog/followed_catalogs.hpp"
#include "controllers/catalog/new_release.hpp"
#include "controllers/catalog/rollout/rollout_runner.hpp"
#include "controllers/common/reconcile.hpp"
#include "harness/client/controller_host.hpp"
#include "harness/client/kubernetes/informer.hpp"
#include "harness/runtime/command.hpp"
#include "harness/runtime/flags.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::controllers::catalog {
namespace {

using runtime::Error;
using runtime::ErrorCode;
using runtime::success;

constexpr char reconcile_total[] = "controller_reconcile_total";
constexpr char events_total[] = "controller_catalog_events_total";

struct Settings {
  client::ControllerHostOptions host;
  std::string source;
  Duration source_interval = std::chrono::hours(1);
  std::string directory = "/var/lib/skidpad-catalog";
  Duration poll_interval = std::chrono::seconds(10);
  std::string new_releases_from;
  std::string provider, provider_token_file;
  RolloutSettings rollout{.deadline = std::chrono::minutes(10)};

  void add_to(runtime::Flags& flags) {
    host.add_to(flags);
    flags.add("source", source, "a catalog to begin with: a folder, a git repository or a web address; more are Catalog objects");
    flags.add("source-interval", source_interval, "how often to look at it");
    flags.add("directory", directory,
              "where copies of catalogs are kept that are elsewhere, and where a source without a leading slash lies");
    flags.add("new-releases-from", new_releases_from,
              "tells the version operator of releases that only the catalog names: those in this folder, as VERSION/kube-apiserver and so "
              "on, or `any`, if all images can be pulled; \"\": of none");
    flags.add("provider", provider,
              "ADDRESS:PORT of the machine provider's API, in a cluster that was made from a template; without it, an upgrade takes only "
              "the release");
    flags.add("provider-token-file", provider_token_file, "file with the token for it");
    flags.add("progress-deadline", rollout.deadline,
              "a version is rolled back if a batch is not healthy by then; its interval and its check's initializing timeout are added");
    flags.add("poll-interval", poll_interval, "how often to look at the cluster when nothing happens");
  }
};

client::InformerOptions waking(Duration poll_interval) {
  client::InformerOptions options;
  options.backoff_max = poll_interval;
  options.backoff_first = std::min(options.backoff_first, poll_interval);
  return options;
}

class CatalogController {
 public:
  CatalogController(runtime::Runtime& runtime, client::ControllerHost& host, Settings settings)
      : runtime_(runtime),
        host_(host),
        client_(host.client()),
        settings_(std::move(settings)),
        followed_(runtime, host.client(), settings_.directory, dirty_),
        templates_(client_, types::cluster_templates, waking(settings_.poll_interval)),
        catalogs_(client_, types::catalogs, waking(settings_.poll_interval)),
        versions_(client_, types::cluster_versions, waking(settings_.poll_interval)) {
    host_.metrics().describe(reconcile_total, "Looks at the cluster, by result.");
    host_.metrics().describe(events_total, "What the catalog controller told of, by reason.");
    if (!settings_.provider.empty()) rollout_.emplace(host, settings_.rollout);
    const auto wake = [this](const client::ObjectPointer&) { dirty_.set(); };
    templates_.add_handler(client::on_any_change(wake));
    versions_.add_handler(client::on_any_change(wake));
    catalogs_.add_handler(client::on_any_change([this](const client::ObjectPointer&) { sources_dirty_.set(); }));
  }

  Task<void> watch() {
    runtime::StopState& stop = co_await runtime::CurrentStop();
    runtime::TaskGroup tasks(stop);
    tasks.spawn("templates", templates_.run());
    tasks.spawn("catalogs", catalogs_.run());
    tasks.spawn("versions", versions_.run());
    if (rollout_) tasks.spawn("lifeline", rollout_->guard_api());
    co_await tasks.join();
  }

  Task<void> lead() {
    runtime::StopState& stop = co_await runtime::CurrentStop();
    runtime::TaskGroup tasks(stop);
    if (rollout_) rollout_->begin_to_lead();
    tasks.spawn("sources", follow_sources());
    tasks.spawn("cluster", follow_cluster());
    co_await tasks.join();
  }

 private:
  ErrorBackoff error_backoff() const { return {settings_.poll_interval / 2, settings_.poll_interval}; }

  /// A source that answers slowly must not hold up an upgrade.
  Task<void> follow_sources() {
    for (ErrorBackoff backoff = error_backoff();;) {
      sources_dirty_.reset();
      auto looked = co_await run_reconcile(runtime_, host_.metrics(), "sources", followed_.look());
      note("sources", looked);
      if (looked) backoff.reset();
      const Duration wait = looked ? settings_.poll_interval : backoff.next(runtime_.random());
      (void)co_await sources_dirty_.wait_for(runtime_, wait);
    }
  }

  Task<void> follow_cluster() {
    for (ErrorBackoff backoff = error_backoff();;) {
      dirty_.reset();
      auto done = co_await run_reconcile(runtime_, host_.metrics(), "cluster", pass());
      note("cluster", done);
      co_await runtime_.sleep_for(settings_.poll_interval / 10);  // limits the load on the API servers, however often the loop is woken
      if (done) backoff.reset();
      const Duration wait = done ? settings_.poll_interval / (is_rolling_ ? 4 : 1) : backoff.next(runtime_.random());
      (void)co_await dirty_.wait_for(runtime_, wait);
    }
  }

  void note(const char* what, const Result<void>& result) {
    // Conflicts are expected during a rollout: it writes objects whose status keeps changing.
    const char* const failure = !result && rollout_ && result.error().code == ErrorCode::conflict ? "conflict" : "error";
    host_.metrics().count(reconcile_total, {{"controller", what}, {"result", result ? "ok" : failure}});
    if (result || result.error().code == ErrorCode::conflict) return;
    Json fields = Json::object();
    fields["what"] = what;
    fields["error"] = result.error().message;
    runtime_.log().warning("look_failed", fields);
  }

  Task<Result<void>> pass() {
    auto read = co_await client_.get(types::cluster_templates, "", object_name);
    if (!read && read.error().code == ErrorCode::not_found) co_return co_await set_up();
    if (!read) co_return read.error();
    Json object = std::move(read.value());
    auto version = co_await client_.get(types::cluster_versions, "", cluster_version_name);
    if (!version && version.error().code != ErrorCode::not_found) co_return version.error();
    CO_TRY(auto releases, co_await read_releases());
    Observation seen;
    seen.desired = desired_state_of(object);
    seen.status = status_of(object);
    if (version) seen.cluster = cluster_view_of(version.value());
    for (const auto& [release, told] : releases) seen.releases.insert(release);
    seen.now = runtime_.wall_now();
    // Keep the catalog alive: the decision points into it, and it may be replaced meanwhile.
    const std::shared_ptr<const templates::Catalog> catalog = find_source(seen);
    CO_TRY(co_await announce_new_releases(seen, std::move(releases)));
    if (rollout_) {
      CO_TRY(co_await rollout_->look(seen));
    }
    Decision decision = decide(seen);
    if (!rollout_ && !settings_.source.empty()) {
      decision.status.not_taken = {"all but the release (the cluster was not made from a template)"};
    }
    if (rollout_) {
      CO_TRY(co_await rollout_->prepare(seen, decision));
    }
    is_rolling_ = seen.whole && !seen.whole->waits_for.empty();
    CO_TRY(const Json saved, co_await save(object, decision));
    tell(object, decision);
    if (rollout_) {
      CO_TRY(co_await rollout_->carry_out(decision));
    }
    std::string saved_version = runtime::text_at(saved, {"metadata", "resourceVersion"});
    co_return co_await carry_out(decision, std::move(saved_version));
  }

  std::shared_ptr<const templates::Catalog> find_source(Observation& seen) const {
    const FollowedCatalog* followed = followed_.find(seen.desired.catalog, seen.why_not);
    seen.is_source_awaited = followed == nullptr && !followed_.has_looked();
    if (followed == nullptr) return nullptr;
    const std::shared_ptr<const templates::Catalog> catalog = followed->source->catalog();
    const auto found = templates::find_template(*catalog, seen.desired.template_name);
    if (!found) seen.why_not = found.error().message;
    if (found) seen.source = found.value();
    seen.policy.manager = seen.desired.manager_version;
    seen.policy.needs_verdict = followed->spec.needs_verdict;
    seen.policy.keys = followed->spec.keys;
    return catalog;
  }

  /// Creates the CRDs, and the objects if they are missing.
  Task<Result<void>> set_up() {
    for (Json& definition : custom_resource_definitions()) {
      auto defined = co_await client_.create(client::types::custom_resource_definitions, std::move(definition));
      if (!defined && defined.error().code != ErrorCode::already_exists) co_return defined.error();
    }
    if (!settings_.source.empty()) {
      Json spec = {{"source", settings_.source}, {"pollInterval", runtime::format_go_duration(settings_.source_interval)}};
      CO_TRY(co_await create(types::catalogs, own_catalog_name, std::move(spec)));
    }
    Json desired = Json::object();
    if (rollout_) {
      CO_TRY(desired["answers"], co_await rollout_->given_answers());
    }
    CO_TRY(co_await create(types::cluster_templates, object_name, std::move(desired)));
    dirty_.set();
    sources_dirty_.set();
    co_return success();
  }

  Task<Result<void>> create(client::ResourceType type, std::string name, Json spec) {
    Json object = Json::object();
    object["apiVersion"] = type.api_version();
    object["kind"] = type.kind;
    object["metadata"]["name"] = name;
    object["spec"] = std::move(spec);
    auto created = co_await client_.create(type, std::move(object));
    if (!created && created.error().code != ErrorCode::already_exists) co_return created.error();
    co_return success();
  }

  /// The releases to which the version operator can upgrade the cluster.
  Task<Result<Releases>> read_releases() {
    client::ListOptions offered;
    offered.namespace_name = "kube-system";
    offered.label_selector = "skidpad.dev/release=true";
    auto listed = co_await client_.list(client::types::config_maps, std::move(offered));
    if (!listed) co_return listed.error();
    Releases releases;
    for (const client::ObjectPointer& map : listed.value().items) {
      const auto release = runtime::parse_json(runtime::text_at(*map, {"data", "release.json"}));
      if (release) releases[runtime::text_at(release.value(), {"version"})] = release.value();
    }
    co_return releases;
  }

  /// Saves the status before the decision is carried out, so that the next leader can continue from it.
  Task<Result<Json>> save(Json object, Decision decision) {
    Json status = to_json(decision.status);
    if (status == runtime::find(object, {"status"})) co_return object;
    object["status"] = std::move(status);
    co_return co_await client_.update_status(types::cluster_templates, std::move(object));
  }

  /// Announces releases that were published after the cluster was created, so that they are offered too.
  Task<Result<void>> announce_new_releases(Observation& seen, Releases known) {
    if (seen.source == nullptr || settings_.new_releases_from.empty()) co_return success();
    for (const templates::TemplateVersion& version : seen.source->versions) {
      const std::string name = version.release();
      const Json release = new_release(known, name);
      if (release.is_null() || !can_be_had(name)) continue;
      Json object = {
          {"metadata", {{"name", "release-" + name}, {"namespace", "kube-system"}, {"labels", {{"skidpad.dev/release", "true"}}}}},
          {"data", {{"release.json", release.dump(2)}}}};
      auto created = co_await client_.create(client::types::config_maps, std::move(object));
      if (!created && created.error().code != ErrorCode::already_exists) co_return created.error();
      known[name] = release;
      seen.releases.insert(name);
    }
    co_return success();
  }

  bool can_be_had(const std::string& release) const {
    constexpr const char* programs[] = {"kube-apiserver", "kube-controller-manager", "kube-scheduler"};
    return settings_.new_releases_from == "any" || std::all_of(std::begin(programs), std::end(programs), [&](const char* program) {
      return runtime_.disk().exists(settings_.new_releases_from + "/" + release + "/" + program);
    });
  }

  void tell(const Json& object, const Decision& decision) {
    for (const PendingEvent& pending : decision.events) {
      host_.events().record(object, types::cluster_templates, pending.is_warning ? client::EventType::warning : client::EventType::normal,
                            pending.reason, pending.message);
      host_.metrics().count(events_total, {{"reason", pending.reason}});
      runtime_.log().info("told", {{"reason", pending.reason}, {"message", pending.message}});
    }
  }

  Task<Result<void>> carry_out(Decision decision, std::string resource_version) {
    if (!decision.spec_patch.is_null()) {
      decision.spec_patch["metadata"]["resourceVersion"] = resource_version;  // do not overwrite the administrator's edits
      auto patched =
          co_await client_.patch(types::cluster_templates, "", object_name, client::PatchType::merge, std::move(decision.spec_patch));
      if (!patched) co_return patched.error();
    }
    if (decision.desired.empty()) co_return success();
    Json patch = Json::object();
    patch["spec"]["desired"] = decision.desired;
    auto ordered = co_await client_.patch(types::cluster_versions, "", cluster_version_name, client::PatchType::merge, std::move(patch));
    if (!ordered) co_return ordered.error();
    dirty_.set();
    co_return success();
  }

  runtime::Runtime& runtime_;
  client::ControllerHost& host_;
  client::KubernetesClient& client_;
  Settings settings_;
  runtime::Event dirty_;
  runtime::Event sources_dirty_;
  FollowedCatalogs followed_;
  std::optional<RolloutRunner> rollout_;
  bool is_rolling_ = false;
  client::Informer templates_;
  client::Informer catalogs_;
  client::Informer versions_;
};

}  // namespace

Task<int> catalog_main(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  Settings settings;
  runtime::Flags flags("catalog",
                       "Follows catalogs of cluster templates, and has the cluster upgraded to the version that its owner takes.");
  settings.add_to(flags);
  try {
    if (!flags.parse(arguments)) co_return 0;
  } catch (const UsageError& bad) {
    co_return runtime::command_failed(runtime, bad.what());
  }
  if (settings.poll_interval <= Duration::zero() || settings.source_interval <= Duration::zero()) {
    co_return runtime::command_failed(runtime, "--poll-interval and --source-interval must be more than 0");
  }
  if (const auto location = templates::read_location(settings.source); !settings.source.empty() && !location) {
    co_return runtime::command_failed(runtime, "--source: " + location.error().message);
  }
  if (settings.rollout.deadline < std::chrono::seconds(1)) {
    co_return runtime::command_failed(runtime, "--progress-deadline must be at least 1s");
  }
  if (!settings.provider.empty()) {
    auto provider = client::machines::provider_options(runtime, settings.provider, settings.provider_token_file);
    if (!provider) co_return runtime::command_failed(runtime, provider.error().message);
    settings.rollout = {std::move(provider.value()), settings.directory, settings.rollout.deadline,
                        std::max<Duration>(settings.poll_interval, std::chrono::seconds(2))};
  }
  auto kubeconfig = client::kubeconfig_of(runtime, settings.host.kubeconfig);
  if (!kubeconfig) co_return runtime::command_failed(runtime, kubeconfig.error().message);
  client::ControllerHost host(runtime, "catalog", std::move(kubeconfig.value()), settings.host);
  CatalogController controller(runtime, host, settings);
  std::function<Task<void>()> watch = [&controller] { return controller.watch(); };
  std::function<Task<void>()> lead = [&controller] { return controller.lead(); };
  co_return co_await host.run(std::move(watch), std::move(lead));
}

}  // namespace skidpad::controllers::catalog
