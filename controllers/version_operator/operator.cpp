#include "controllers/version_operator/operator.hpp"

#include <algorithm>
#include <utility>

#include "controllers/common/reconcile.hpp"

namespace skidpad::controllers::version_operator {

using runtime::Error;
using runtime::ErrorCode;
using runtime::success;

namespace {

constexpr char events_total[] = "controller_version_operator_events_total";
constexpr char upgrade_phase_metric[] = "controller_version_operator_phase";
constexpr char reconcile_total[] = "controller_reconcile_total";

bool comes_with_releases(const Component& own, const Releases& releases) {
  return own.offered &&
         std::all_of(releases.begin(), releases.end(), [](const auto& release) { return !release.second.image_of(own_program).empty(); });
}

client::InformerOptions waking(Duration poll_interval, const char* namespace_name) {
  client::InformerOptions options;
  options.namespace_name = namespace_name;
  options.backoff_max = poll_interval;
  options.backoff_first = std::min(options.backoff_first, poll_interval);
  return options;
}

/// "worker-1 (NotReady)"; "" for a healthy node.
std::string trouble_of(const Json& node) {
  std::string trouble = client::is_node_ready(node) ? "" : "NotReady";
  if (client::condition_status(node, "DiskPressure") == "True") trouble = "DiskPressure";
  return trouble.empty() ? "" : client::name_of(node) + " (" + trouble + ")";
}

/// The delay before retrying a step after this many consecutive failures: none at first, then longer and longer, but never a large part of
/// the deadline.
Duration wait_after(int failures, const Settings& settings) {
  constexpr int doublings_max = 6;
  const Duration wait =
      std::max<Duration>(settings.poll_interval / 10, std::chrono::milliseconds(250)) * ((1 << std::min(failures - 1, doublings_max)) - 1);
  return std::min(wait, settings.policy.progress_deadline / 6);
}

std::string_view upgrade_phase_of(const Status& status) {
  const Upgrade upgrade = status.upgrade.value_or(Upgrade());
  if (!status.upgrade && status.etcd.to.empty()) return "idle";
  if (upgrade.halted || status.etcd.halted) return "halted";
  if (upgrade.paused) return "paused";
  return upgrade.back || status.etcd.back ? "rolling_back" : "upgrading";
}

void show_upgrade_phase(client::Metrics& metrics, std::string_view current) {
  for (const char* const phase : {"idle", "upgrading", "paused", "rolling_back", "halted"}) {
    metrics.set(upgrade_phase_metric, phase == current ? 1 : 0, {{"phase", phase}});
  }
}

/// Marks the pods on silent nodes as lost. Not for the nodes themselves, whose own upgrade may be what silenced them.
void mark_lost(Component& pods, const Nodes& nodes) {
  const auto is_silent_host = [](const client::ObjectPointer& node) {
    return client::labels_of(*node).contains("node-role.kubernetes.io/control-plane") && !client::is_node_ready(*node);
  };
  for (Instance& instance : pods.instances) {
    instance.lost = std::any_of(nodes.begin(), nodes.end(), [&](const client::ObjectPointer& node) {
      return client::name_of(*node) == instance.node && !client::is_node_ready(*node);
    });
    // An unscheduled pod may be waiting for the place of a pod that cannot terminate.
    if (instance.node.empty() && std::any_of(nodes.begin(), nodes.end(), is_silent_host)) instance.lost = true;
  }
}

}  // namespace

VersionOperator::VersionOperator(runtime::Runtime& runtime, client::ControllerHost& host, Settings settings,
                                 std::vector<std::unique_ptr<Exchange>> exchanges, EtcdMembers& etcd)
    : runtime_(runtime),
      client_(host.client()),
      events_(host.events()),
      metrics_(host.metrics()),
      settings_(std::move(settings)),
      exchanges_(std::move(exchanges)),
      etcd_(etcd),
      versions_(client_, types::cluster_versions, waking(settings_.poll_interval, "")),
      pods_(client_, client::types::pods, waking(settings_.poll_interval, "kube-system")) {
  metrics_.describe(events_total, "What the version operator told of, by reason.");
  metrics_.describe(upgrade_phase_metric, "1 for the phase of the upgrade, as this instance last saw it while it led.");
  metrics_.describe(reconcile_total, "Looks at the cluster, by result.");
  const auto wake = [this](const client::ObjectPointer&) { dirty_.set(); };
  versions_.add_handler(client::on_any_change(wake));
  pods_.add_handler(client::on_any_change([this](const client::ObjectPointer&) {
    if (busy_) dirty_.set();
  }));
}

Task<void> VersionOperator::watch() {
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup tasks(stop);
  tasks.spawn("versions", versions_.run());
  tasks.spawn("pods", pods_.run());
  co_await tasks.join();
}

Task<void> VersionOperator::lead() {
  for (Stopwatch* watch : {&progress_, &etcd_progress_, &trial_}) watch->forget();
  const Duration pause = settings_.poll_interval / 10;
  // The backoff stays short, because an upgrade's progress deadline keeps running. A step that fails waits longer: see wait_after().
  for (ErrorBackoff backoff(pause, 2 * pause);;) {
    dirty_.reset();
    auto done = co_await run_reconcile(runtime_, metrics_, "version-operator", pass());
    if (done) backoff.reset();
    client::Metrics::Labels labels;
    labels["controller"] = "version-operator";
    labels["result"] = done ? "success" : "error";
    metrics_.count(reconcile_total, labels);
    if (!done) {
      Json fields = Json::object();
      fields["error"] = done.error().message;
      runtime_.log().warning("reconcile_failed", fields);
    }
    // Always pause, to limit the load on the API servers however often the loop is woken.
    const Duration jittered = done ? runtime_.random().between(pause, pause + pause / 4) : backoff.next(runtime_.random());
    co_await runtime_.sleep_for(jittered);
    if (done && !busy_) co_await dirty_.wait_for(runtime_, settings_.poll_interval);
    // A pause or a proving time may last for hours, and each reconcile makes a dozen requests.
    else if (done && runtime_.now() - stirred_at_ > settings_.poll_interval) co_await dirty_.wait_for(runtime_, 3 * pause);
  }
}

Task<Result<void>> VersionOperator::pass() {
  auto read = co_await client_.get(types::cluster_versions, "", object_name);
  if (!read && read.error().code == ErrorCode::not_found) co_return co_await set_up();
  if (!read) co_return read.error();
  const Json object = std::move(read.value());
  if (const auto unsure = std::exchange(unanswered_, std::nullopt); unsure && unsure->status == runtime::find(object, {"status"})) {
    tell(object, unsure->events);
  }
  auto seen = co_await look(object);
  if (!seen) co_return seen.error();
  const Decision decision = decide(settings_.policy, seen.value());
  busy_ = decision.status.upgrade || !decision.status.etcd.to.empty();
  Json status = to_json(decision.status);
  if (status != runtime::find(object, {"status"})) {
    stirred_at_ = runtime_.now();
    auto saved = co_await save(object, status);
    if (!saved && runtime::effect_unknown(saved.error().code)) unanswered_ = Unanswered{std::move(status), decision.events};
    if (!saved) co_return saved;
  }
  tell(object, decision.events);
  show_upgrade_phase(metrics_, upgrade_phase_of(decision.status));
  if (decision.request) {
    Json request = Json::object();
    request["spec"]["desired"] = decision.request->text();
    auto requested = co_await client_.patch(types::cluster_versions, "", object_name, client::PatchType::merge, std::move(request));
    if (!requested) co_return requested.error();
    dirty_.set();
  }
  const bool is_etcd_next = decision.etcd_step.deed > EtcdStep::Deed::wait;
  if (is_etcd_next || decision.step.verb > Step::Verb::wait) stirred_at_ = runtime_.now();
  if (is_etcd_next) {
    runtime_.log().info(
        "etcd_step",
        Json{{"step", to_text(decision.etcd_step.deed)}, {"member", decision.etcd_step.member.name}, {"image", decision.etcd_step.image}});
  }
  auto step = is_etcd_next ? etcd_.carry_out(decision.etcd_step) : carry_out(decision.step);
  auto done = co_await std::move(step);
  if (done && !decision.extras_step.objects.empty()) {
    dirty_.set();
    done = co_await extras_.carry_out(decision.extras_step, object);
  }
  failed_steps_ = done ? 0 : failed_steps_ + 1;
  if (!done) co_await runtime_.sleep_for(wait_after(failed_steps_, settings_));
  co_return done;
}

Task<Result<void>> VersionOperator::set_up() {
  busy_ = true;  // setup is brief, so reconcile again soon
  auto defined = co_await client_.create(client::types::custom_resource_definitions, custom_resource_definition());
  if (!defined && defined.error().code != ErrorCode::already_exists) co_return defined.error();
  auto nodes = co_await list_nodes();
  if (!nodes) co_return nodes.error();
  std::vector<Instance> instances;
  for (const std::unique_ptr<Exchange>& exchange : exchanges_) {
    if (exchange->name() != "kube-apiserver") continue;
    auto api_servers = co_await exchange->look(nodes.value());
    if (!api_servers) co_return api_servers.error();
    instances = std::move(api_servers.value().instances);
  }
  const std::optional<Version> running = instances.empty() ? std::nullopt : instances.front().version;
  if (!running) {
    Error unknown(ErrorCode::invalid, "what the API servers run is no release; create ClusterVersion \"version\" by hand");
    co_return unknown;
  }
  Json object = Json::object();
  object["apiVersion"] = types::cluster_versions.api_version();
  object["kind"] = types::cluster_versions.kind;
  object["metadata"]["name"] = object_name;
  object["spec"]["desired"] = running->text();
  auto created = co_await client_.create(types::cluster_versions, std::move(object));
  if (!created && created.error().code != ErrorCode::already_exists) co_return created.error();
  co_return success();
}

Task<Result<Observation>> VersionOperator::look(Json object) {
  Observation seen;
  seen.spec = spec_of(object);
  seen.status = status_of(object);
  seen.generation = runtime::integer_at(object, {"metadata", "generation"});
  seen.requested_by = requester_of(object);
  seen.now = runtime_.wall_now();
  auto releases = co_await read_releases();
  if (!releases) co_return releases.error();
  seen.releases = std::move(releases.value());
  auto nodes = co_await list_nodes();
  if (!nodes) co_return nodes.error();
  for (const client::ObjectPointer& node : nodes.value()) {
    if (std::string trouble = trouble_of(*node); !trouble.empty()) seen.nodes_unwell.push_back(std::move(trouble));
  }
  for (const std::unique_ptr<Exchange>& exchange : exchanges_) {
    auto component = co_await exchange->look(nodes.value());
    const bool is_own = exchange->name() == own_program;
    if (is_own && !component && component.error().code == ErrorCode::not_found) continue;  // the operator runs somewhere else
    if (!component) co_return component.error();
    if (is_own && !comes_with_releases(component.value(), seen.releases)) continue;
    if (component.value().kind != "Node") mark_lost(component.value(), nodes.value());
    seen.components.push_back(std::move(component.value()));
  }
  std::optional<Version> heading_for = seen.status.version;
  if (seen.status.upgrade) heading_for = seen.status.upgrade->to;
  const auto wanted = seen.spec.desired && seen.spec.desired != heading_for ? seen.releases.find(*seen.spec.desired) : seen.releases.end();
  if (wanted != seen.releases.end()) {
    auto used = co_await uses_of(client_, wanted->second.removed_apis);
    if (!used) co_return used.error();
    seen.removed_apis_used = std::move(used.value());
  }
  seen.backup_taken = client::time_at(object, {"metadata", "annotations", backup_annotation});
  CO_TRY(co_await look_at_etcd(seen));
  CO_TRY(co_await extras_.look(seen));
  read_stopwatches(seen);
  CO_TRY(co_await template_gate_.look(std::move(object), std::move(nodes.value()), seen));
  co_return seen;
}

Task<Result<Nodes>> VersionOperator::list_nodes() {
  auto listed = co_await client_.list_all(client::types::nodes);
  if (!listed) co_return listed.error();
  co_return std::move(listed.value().items);
}

Task<Result<void>> VersionOperator::look_at_etcd(Observation& seen) {
  client::ListOptions of_etcd;
  of_etcd.namespace_name = "kube-system";
  of_etcd.label_selector = "component=etcd";
  auto members = co_await client_.list(client::types::pods, std::move(of_etcd));
  if (!members) co_return members.error();
  seen.etcd_members = members.value().items.size();
  for (const client::ObjectPointer& member : members.value().items) seen.etcd_ready += client::is_pod_ready(*member) ? 1 : 0;
  std::optional<Version> heading_for = seen.status.version;
  if (seen.status.upgrade) heading_for = seen.status.upgrade->goal();
  const auto release = heading_for ? seen.releases.find(*heading_for) : seen.releases.end();
  if (release == seen.releases.end() || !release->second.etcd) co_return success();
  seen.etcd = co_await etcd_.look(std::move(members.value().items));
  if (!seen.etcd) co_return success();
  seen.etcd->goal = release->second.etcd;
  seen.etcd->backup_taken = seen.backup_taken;
  seen.etcd->now = seen.now;
  for (const auto& [version, known] : seen.releases) {
    if (known.etcd) seen.etcd->offered.push_back(*known.etcd);
    seen.etcd->offered.insert(seen.etcd->offered.end(), known.etcd_stops.begin(), known.etcd_stops.end());
  }
  co_return success();
}

Task<Result<Releases>> VersionOperator::read_releases() {
  client::ListOptions offered;
  offered.namespace_name = "kube-system";
  offered.label_selector = std::string(release_label) + "=true";
  auto listed = co_await client_.list(client::types::config_maps, std::move(offered));
  if (!listed) co_return listed.error();
  Releases releases;
  for (const client::ObjectPointer& map : listed.value().items) {
    auto release = release_of(*map);
    if (!release) {
      Json fields = Json::object();
      fields["error"] = release.error().message;
      runtime_.log().warning("release_unreadable", fields);
      continue;
    }
    const Version version = release.value().version;
    releases.emplace(version, std::move(release.value()));
  }
  co_return releases;
}

void VersionOperator::read_stopwatches(Observation& seen) {
  const auto read = [&](Stopwatch& watch, std::optional<WallTime> date) { return watch.read(date, runtime_.now(), runtime_.wall_now()); };
  const std::optional<Upgrade>& upgrade = seen.status.upgrade;
  seen.unchanged_for = read(progress_, upgrade ? std::optional(upgrade->progressed) : std::nullopt);
  seen.on_trial_for = read(trial_, upgrade ? upgrade->proving_since : std::nullopt);
  if (seen.etcd && !seen.etcd->is_blind()) {
    seen.etcd->unchanged_for = read(etcd_progress_, seen.spec.paused ? std::nullopt : std::optional(seen.status.etcd.progressed));
  }
}

Task<Result<void>> VersionOperator::save(Json object, Json status) {
  object["status"] = std::move(status);
  auto saved = co_await client_.update_status(types::cluster_versions, std::move(object));
  if (!saved) co_return saved.error();
  co_return success();
}

void VersionOperator::tell(const Json& object, const std::vector<PendingEvent>& events) {
  for (const PendingEvent& pending : events) {
    events_.record(object, types::cluster_versions, pending.warning ? client::EventType::warning : client::EventType::normal,
                   pending.reason, pending.message);
    metrics_.count(events_total, {{"reason", pending.reason}});
    runtime_.log().info("told", {{"reason", pending.reason}, {"message", pending.message}});
  }
}

Task<Result<void>> VersionOperator::carry_out(Step step) {
  const bool acts = step.verb != Step::Verb::nothing && step.verb != Step::Verb::wait;
  if (!acts) co_return success();
  Json fields = Json::object();
  fields["step"] = to_text(step.verb);
  fields["component"] = step.component;
  fields["instance"] = step.instance.name;
  fields["image"] = step.image;
  if (!step.emulated.empty()) fields["emulated_version"] = step.emulated;
  runtime_.log().info("step", fields);
  PodProgram program(step.image, step.emulated);
  program.template_flags = template_gate_.flags_for(step);
  for (const std::unique_ptr<Exchange>& exchange : exchanges_) {
    if (exchange->name() != step.component) continue;
    if (step.verb == Step::Verb::offer) co_return co_await exchange->offer(program);
    if (step.verb == Step::Verb::put_back) co_return co_await exchange->put_back();
    co_return co_await exchange->replace(step.instance, program);
  }
  ASSERT(!"a step names a component that was seen");
  co_return success();
}

}  // namespace skidpad::controllers::version_operator
