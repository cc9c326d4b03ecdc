// Serves the next version of a cluster's template, and records the upgrade to it and the rollback.
// It polls instead of watching: pods are read before their HealthChecks, and each change is known to lie between two polls.
#include "harness/catalog/next_blueprint.hpp"
#include "harness/runtime/archive.hpp"
#include "harness/scenario/running/change_log.hpp"
#include "harness/scenario/planning/template_upgrade.hpp"
#include "harness/suites/catalog/objects.hpp"
#include "harness/suites/catalog/rollout/snapshot.hpp"
#include "harness/suites/catalog/served_catalog.hpp"
#include "harness/suites/catalog/truth.hpp"
#include "harness/suites/core/templates/look.hpp"
#include "harness/suites/core/templates/suite.hpp"

namespace skidpad::suites::catalog {
namespace {

using namespace std::chrono_literals;
using runtime::Result;
using runtime::Task;
using runtime::text_at;

/// The time after an upgrade for a scale policy to scale up and for old processes to terminate.
constexpr Duration time_to_match_template = 5min;

RolloutState rollout_state_in(const Json& object) {
  RolloutState seen{.state = text_at(object, {"status", "state"}),
                    .version = text_at(object, {"status", "version"}),
                    .message = text_at(object, {"status", "message"})};
  for (const auto& [key, text] : client::annotations_of(object).items()) {
    if (!key.starts_with(request_annotation)) continue;
    TemplateRequest request;
    EventFields::read(Json::parse(text.get<std::string>()), request);
    seen.upgrades_asked += !request.version.empty() || request.automatic == true ? 1 : 0;
    seen.rollbacks_asked += request.action == "cancel" || request.action == "rollback" ? 1 : 0;
  }
  return seen;
}

class RolloutWatcher final : public scenario::Watcher {
 public:
  explicit RolloutWatcher(scenario::RunContext& run)
      : Watcher(run),
        from_(*run.plan.options.blueprint),
        to_(run.plan.options.template_upgrade->blueprint),
        plan_(plan_of_rollout(from_, to_)),
        log_(run.runtime, run.recorder, run.start) {}

  Task<void> prepare() override {
    plan_.fails_with = run_.plan.cluster.controllers.at("catalog").text("fails_with");
    log_.tell(to_.version, plan_);
    auto listener = listen_for_catalog(run_);
    const runtime::Endpoint server = listener->local();
    run_.tasks.spawn("catalog", serve(std::move(listener)));
    (void)co_await create_catalog(run_, server);
    run_.tasks.spawn("template_rollout", follow());
  }

  void add_conditions(std::vector<scenario::Condition>& conditions) const override {
    conditions.push_back({.name = "template_settled",
                          .ok = unsettled_.empty(),
                          .observed = unsettled_.empty() ? "nothing is due" : unsettled_,
                          .expected = "one version, and nothing due"});
  }

 private:
  Task<void> serve(std::unique_ptr<runtime::Listener> listener) {
    runtime::ArchivedFiles files{{"infra-templates/kubernetes/config.yml", "name: Kubernetes\n"}};
    for (const auto& [name, text] : run_.plan.options.template_upgrade->files) files["infra-templates/kubernetes/1/" + name] = text;
    const std::string archive = runtime::pack_archive(files);
    runtime::HttpServer server(run_.runtime, [&archive](const runtime::HttpRequest&, runtime::HttpResponder& responder) {
      return send_catalog(responder, archive);
    });
    co_await server.serve(std::move(listener));
  }

  Task<void> follow() {
    Json patch;
    patch["spec"]["answers"] = given_answers(to_);
    while (!to_.given.empty()) {
      const auto answered = co_await run_.admin->patch(cluster_templates, "", cluster_template_name, client::PatchType::merge, patch);
      if (answered) break;
      co_await run_.runtime.sleep_for(1s);
    }
    const Duration pause = std::clamp<Duration>(run_.plan.timers.healer_poll_interval / 2, 250ms, 2s);
    for (;;) {
      const auto looked = co_await look();
      if (!looked) unsettled_ = "not seen: " + looked.error().message;
      co_await run_.runtime.sleep_for(pause);
    }
  }

  Task<Result<void>> add_list(Snapshot& snapshot, client::ResourceType type) {
    client::ListOptions options;
    if (type.namespaced()) options.namespace_name = "kube-system";
    CO_TRY(auto listed, co_await run_.admin->list(type, std::move(options)));
    snapshot.objects[type.kind] = std::move(listed.items);
    co_return runtime::success();
  }

  Task<Result<Snapshot>> take_snapshot() {
    static const client::ResourceType checks{"skidpad.dev", "v1", "healthchecks", "HealthCheck", client::Scope::namespaced};
    Snapshot snapshot;
    CO_TRY(const auto machines, co_await run_.driver.machines().list());
    for (const auto& machine : machines) {
      const auto unit = std::ranges::find(machine.spec.units, "kubelet", &client::machines::MachineUnit::name);
      if (unit != machine.spec.units.end()) snapshot.kubelets[machine.spec.name] = *unit;
    }
    CO_TRY(co_await add_list(snapshot, client::types::nodes));
    CO_TRY(co_await add_list(snapshot, client::types::pods));
    CO_TRY(co_await add_list(snapshot, checks));
    co_return snapshot;
  }

  Task<Result<void>> look() {
    const Duration begun = run_.now();
    CO_TRY(const Snapshot snapshot, co_await take_snapshot());
    CO_TRY(const Json object, co_await run_.admin->get(cluster_templates, "", cluster_template_name));
    const RolloutState now = rollout_state_in(object);
    const bool is_under_way = now.state == state::upgrading || now.state == state::rolling_back;
    const Blueprint& goal = (is_under_way ? now.state == state::upgrading : now.version == to_.version) ? to_ : from_;
    if (own_words_.empty()) own_words_ = own_words_in(snapshot, from_);
    log_.tell(cluster_template_name, now);
    record_instances(snapshot, goal, std::exchange(looked_, begun));
    const std::string wanted = text_at(object, {"spec", "version"});
    const bool is_asked = (!wanted.empty() && wanted != now.version) || !text_at(object, {"spec", "action"}).empty();
    if (is_under_way || std::exchange(upgrades_asked_, now.upgrades_asked) != now.upgrades_asked) {
      is_comparison_due_ = true;
      ended_.reset();
    }
    if (is_under_way || is_asked || now.version.empty() || is_comparison_due_) {
      unsettled_ = "the ClusterTemplate says " + now.state + ": " + now.message;
    } else {
      unsettled_.clear();
    }
    if (is_under_way || is_asked || !is_comparison_due_) co_return runtime::success();
    co_return co_await compare(goal, std::ranges::all_of(snapshot.objects.at("Node"), is_ready_node));
  }

  static bool is_ready_node(const client::ObjectPointer& node) { return client::is_node_ready(*node); }

  void record_instances(const Snapshot& snapshot, const Blueprint& goal, Duration since) {
    for (const auto& [key, service] : plan_.services) {
      ServiceInstances seen = instances_in(snapshot, key, goal);
      if (!log_.note(key, seen)) continue;
      seen.since = since;
      run_.recorder.event(run_.now(), key, std::move(seen));
    }
  }

  /// Compares objects and commands at once, but processes and health only when every node is Ready.
  Task<Result<void>> compare(const Blueprint& goal, bool are_nodes_ready) {
    static const client::ResourceType policies{"skidpad.dev", "v1", "scalepolicies", "ScalePolicy", client::Scope::namespaced};
    if (!ended_) {
      CO_TRY(Snapshot snapshot, co_await take_snapshot());
      CO_TRY(co_await add_list(snapshot, client::types::deployments));
      CO_TRY(co_await add_list(snapshot, client::types::daemon_sets));
      CO_TRY(co_await add_list(snapshot, policies));
      run_.recorder.event(run_.now(), goal.version,
                          RolloutEnd{.differences = differences_in(snapshot, goal, &goal == &to_ ? from_ : to_, own_words_)});
    }
    if (!ended_ || !are_nodes_ready) ended_ = run_.now();
    const templates::TemplateLook seen = co_await templates::see_template(run_, goal);
    check::Findings found;
    templates::judge_look(seen, found);
    if ((!seen.error.empty() || !found.violations.empty()) && run_.now() < *ended_ + time_to_match_template) co_return runtime::success();
    run_.recorder.event(run_.now(), seen.subject, seen);
    is_comparison_due_ = false;
    co_return runtime::success();
  }

  // Copies, because an exploration replaces the plan of a running cluster.
  const Blueprint from_;
  const Blueprint to_;
  RolloutPlanned plan_;
  scenario::ChangeLog log_;
  OwnWords own_words_;
  std::string unsettled_ = "not seen yet";
  Duration looked_{};  ///< when the last complete poll began
  std::int64_t upgrades_asked_ = 0;
  bool is_comparison_due_ = false;
  std::optional<Duration> ended_;
};

}  // namespace

std::unique_ptr<scenario::Watcher> rollout_watcher_for(scenario::RunContext& run) { return std::make_unique<RolloutWatcher>(run); }

}  // namespace skidpad::suites::catalog
