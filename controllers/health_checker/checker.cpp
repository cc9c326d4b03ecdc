#include "controllers/health_checker/checker.hpp"

#include "controllers/common/reconcile.hpp"
#include "controllers/health_checker/decision.hpp"
#include "controllers/health_checker/member_states.hpp"

namespace skidpad::controllers::health_checker {
namespace {

constexpr char check_reconciles_metric[] = "controller_reconcile_total";
constexpr char changes_metric[] = "controller_health_changes_handled_total";
constexpr char back_offs_metric[] = "controller_health_back_offs_total";
constexpr int check_workers = 4;
/// Poll at this interval, because the agents do not announce the end of a replacement that they began.
constexpr Duration busy_agents_interval = std::chrono::seconds(1);

bool wants_to_replace(const Service& service) {
  return service.status.replacement || (service.status.counters.unhealthy > 0 && service.spec.strategy != health::Strategy::none);
}

/// It is no error that somebody else has changed or deleted the check meanwhile.
std::string result_label(const Result<void>& done) {
  if (done) return "success";
  return done.error().code == runtime::ErrorCode::conflict || done.error().code == runtime::ErrorCode::not_found ? "conflict" : "error";
}

Json with_status(const Json& check, Json status) {
  return {{"apiVersion", health::health_checks.api_version()},
          {"kind", health::health_checks.kind},
          {"metadata", check.at("metadata")},
          {"spec", runtime::find(check, {"spec"})},
          {"status", std::move(status)}};
}

}  // namespace

Checker::Checker(client::ControllerHost& host, client::InformerSet& informers, const Settings& settings)
    : host_(host),
      runtime_(host.client().runtime()),
      settings_(settings),
      queue_(runtime_, queue_options("healthchecks")),
      caches_(informers),
      agents_(host, caches_, settings,
              {.reports_changed = [this](const std::string& key) { enqueue_with_dependents(key); },
               .hosts_changed = [this] { enqueue_all(); }}),
      assigner_(host, caches_),
      annotated_pods_(host, caches_),
      journal_(host, caches_) {
  host.metrics().describe(
      check_reconciles_metric,
      "Reconciles that failed, that a timer or a retry began, or that wrote although only a HealthCheck had changed, by result.");
  host.metrics().describe(changes_metric, "The other reconciles, which followed a change of an object or a report.");
  host.metrics().describe(back_offs_metric, "Reconciles after which a check had to pause, because it had spent its credits.");
  follow_checks();
  follow_members();
}

void Checker::follow_checks() {
  client::InformerHandler handler = client::on_any_change([this](const ObjectPointer& check) {
    Tracked& tracked = tracked_[client::key_of(*check)];
    const auto selector = client::Selector::from_label_selector(runtime::find(*check, {"spec", "selector"}));
    tracked.selector = selector ? selector.value() : client::Selector::nothing();
    tracked.workload = runtime::text_at(*check, {"spec", "workload"});
    enqueue_with_dependents(client::key_of(*check), Cause::check);
  });
  handler.deleted = [this](const ObjectPointer& check) {
    enqueue_with_dependents(client::key_of(*check));
    tracked_.erase(client::key_of(*check));
  };
  caches_.checks.add_handler(std::move(handler));
}

void Checker::follow_members() {
  const auto on_pod = [this](const ObjectPointer& pod) { enqueue_checks_of(client::namespace_of(*pod), workload_of(*pod), *pod); };
  client::InformerHandler pods = client::on_any_change(on_pod);
  pods.updated = [on_pod](const ObjectPointer& before, const ObjectPointer& now) {
    if (client::labels_of(*before) != client::labels_of(*now)) on_pod(before);
    on_pod(now);
  };
  caches_.pods.add_handler(std::move(pods));

  for (client::Informer* kind : {&caches_.deployments, &caches_.stateful_sets, &caches_.daemon_sets}) {
    kind->add_handler(client::on_any_change([this, kind](const ObjectPointer& workload) {
      enqueue_checks_of(client::namespace_of(*workload), kind->type().kind + "/" + client::name_of(*workload),
                        runtime::find(*workload, {"spec", "template"}));
    }));
  }
  caches_.managed_etcds.add_handler(client::on_any_change([this, on_pod](const ObjectPointer& cluster) {
    for (const ObjectPointer& pod : caches_.pods.store().in_namespace(client::namespace_of(*cluster))) {
      if (client::is_controlled_by(*pod, *cluster)) on_pod(pod);
    }
  }));

  client::InformerHandler everything = client::on_any_change([this](const ObjectPointer&) { enqueue_all(); });
  caches_.healer_state.add_handler(everything);
  everything.updated = [this](const ObjectPointer& before, const ObjectPointer& now) {
    if (client::labels_of(*before) != client::labels_of(*now) || client::annotations_of(*before) != client::annotations_of(*now)) {
      enqueue_all();
    }
  };
  caches_.nodes.add_handler(std::move(everything));
}

void Checker::enqueue_checks_of(const std::string& namespace_name, const std::string& workload, const Json& pod) {
  const std::string prefix = namespace_name + "/";
  for (auto each = tracked_.lower_bound(prefix); each != tracked_.end() && each->first.starts_with(prefix); ++each) {
    if (each->second.workload == workload || each->second.selector.matches(client::labels_of(pod))) enqueue(each->first);
  }
}

void Checker::enqueue(const std::string& key, Cause cause) {
  if (tracked_.contains(key)) tracked_.at(key).cause = std::max(tracked_.at(key).cause, cause);
  queue_.add(key);
}

void Checker::enqueue_with_dependents(const std::string& key, Cause cause) {
  enqueue(key, cause);
  for (const std::string& dependent : std::exchange(tracked_[key].dependents, {})) enqueue(dependent, cause);
}

void Checker::enqueue_all() {
  for (const auto& [key, tracked] : tracked_) enqueue(key);
}

Task<void> Checker::watch() {
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup tasks(stop);
  tasks.spawn("agents", agents_.run());
  tasks.spawn("etcd clusters", caches_.watch_etcd_clusters());
  co_await tasks.join();
}

Task<void> Checker::lead() {
  runtime::StopState& stop = co_await runtime::CurrentStop();
  co_await agents_.warmed_up().wait();
  clock_origin_ = runtime_.wall_now() - runtime_.now().time_since_epoch();
  enqueue_all();
  runtime::TaskGroup tasks(stop);
  tasks.spawn("assignments", assigner_.lead());
  tasks.spawn("annotations", annotated_pods_.lead());
  tasks.spawn("lost hosts", agents_.remove_lost_hosts());
  for (int count = 0; count < check_workers; ++count) {
    tasks.spawn("checks", queue_.work([this](std::string key) { return take_turn(std::move(key)); }));
  }
  co_await tasks.join();
}

WallTime Checker::now() const { return std::chrono::floor<std::chrono::microseconds>(clock_origin_ + runtime_.now().time_since_epoch()); }

Task<Result<void>> Checker::take_turn(std::string key) {
  const ObjectPointer check = caches_.checks.store().find(key);
  if (!check) {
    assigner_.forget(key);
    journal_.forget(key);
    co_return runtime::success();
  }
  if (const Duration rest = tracked_[key].not_before - runtime_.now(); rest > Duration::zero()) {
    queue_.add_after(key, rest);
    co_return runtime::success();
  }
  const Cause cause = std::exchange(tracked_[key].cause, Cause::timer);
  const auto done = co_await run_reconcile(runtime_, host_.metrics(), program, reconcile(key), reconcile_time_max);
  const bool has_written = tracked_.contains(key) && std::exchange(tracked_.at(key).has_written, false);
  const bool is_own_doing = cause == Cause::timer || (cause == Cause::check && has_written);
  if (done && !is_own_doing) host_.metrics().count(changes_metric);
  else host_.metrics().count(check_reconciles_metric, {{"controller", program}, {"result", result_label(done)}});
  if (!done && is_lasting_failure(queue_, key)) {
    host_.events().record(*check, health::health_checks, client::EventType::warning, "ReconcileFailed", done.error().message);
  }
  co_return done;
}

Task<Result<void>> Checker::reconcile(std::string key) {
  const client::NamespacedName place = client::split_key(key);
  CO_TRY(const ObjectPointer check, co_await caches_.api.get_shared(health::health_checks, place.namespace_name, place.name));
  Plan plan = plan_for(*check, caches_.view_of(place.namespace_name));
  if (plan.begins) {
    CO_TRY(const NamespaceView fresh, co_await caches_.fresh_view_of(place.namespace_name));
    plan = plan_for(*check, fresh);
  }
  CO_TRY(co_await save(check, plan));
  assigner_.assign(key, shares_of(*check, plan.service, settings_.storm_interval));
  const auto deleted = co_await delete_pod(place.namespace_name, plan.service);
  CO_TRY(co_await journal_.write_audit(check, plan.service.status.audit, now()));
  if (deleted) schedule_next(key, plan);
  co_return deleted;
}

Service Checker::look_at(const Json& check, const NamespaceView& view, Moment& moment) const {
  Service service = survey(check, view, moment);
  if (!is_watched(service)) return service;
  agents_.add_reports(client::key_of(check), service);
  update_members(service, agents_.hosts(), moment);
  return service;
}

Checker::Plan Checker::plan_for(const Json& check, const NamespaceView& view) {
  Plan plan(now());
  Service& service = plan.service = look_at(check, view, plan.moment);
  if (!is_watched(service)) return plan;
  std::vector<Service> others;
  if (wants_to_replace(service)) {
    for (const ObjectPointer& other : checks_near(check, view)) {
      others.push_back(look_at(*other, view, plan.moment));
      if (const auto tracked = tracked_.find(client::key_of(*other)); tracked != tracked_.end()) {
        tracked->second.dependents.insert(client::key_of(check));
      }
    }
  }
  const Surroundings around{agents_.hosts(), others, settings_.storm_interval};
  const std::int64_t begun = service.status.replacements;
  decide(service, around, plan.moment);
  plan.begins = service.status.replacements != begun;
  if (!plan.begins) return plan;
  const std::set<std::string> rivals = rivals_of(service, around);
  std::ranges::copy_if(view.checks, std::back_inserter(plan.rivals),
                       [&](const ObjectPointer& other) { return rivals.contains(client::name_of(*other)); });
  return plan;
}

/// Each write is conditional on the resourceVersion that was read. Rivals are written first: that fails if a rival has decided meanwhile,
/// and invalidates any decision that a rival is still making.
Task<Result<void>> Checker::save(ObjectPointer check, const Plan& plan) {
  for (const ObjectPointer& rival : plan.rivals) {
    Json status = runtime::find(*rival, {"status"});
    status["fence"] = runtime::integer_at(status, {"fence"}) + 1;
    CO_TRY(co_await caches_.api.update_status(health::health_checks, with_status(*rival, std::move(status))));
  }
  Json status = to_json(plan.service.status, *check, plan.moment.now());
  if (status == runtime::find(*check, {"status"})) co_return runtime::success();
  CO_TRY(co_await caches_.api.update_status(health::health_checks, with_status(*check, std::move(status))));
  if (const auto tracked = tracked_.find(client::key_of(*check)); tracked != tracked_.end()) tracked->second.has_written = true;
  journal_.report_changes(*check, plan.service.status, plan.moment.now());
  co_return runtime::success();
}

Task<Result<void>> Checker::delete_pod(std::string namespace_name, const Service& service) {
  const std::optional<Replacement>& open = service.status.replacement;
  if (!open || open->method != Method::delete_pod || open->step != Replacement::Step::removing ||
      !service.subjects.contains(open->member)) {
    co_return runtime::success();
  }
  client::DeleteOptions exactly;
  exactly.uid = open->uid;
  const auto removed = co_await caches_.api.remove(client::types::pods, namespace_name, open->member, exactly);
  if (!removed && removed.error().code != runtime::ErrorCode::not_found) co_return removed.error();
  co_return runtime::success();
}

void Checker::schedule_next(const std::string& key, const Plan& plan) {
  const auto tracked = tracked_.find(key);
  if (tracked == tracked_.end()) return;
  const Duration back_off = tracked->second.credits.spend(runtime_.now());
  if (back_off > Duration::zero()) host_.metrics().count(back_offs_metric);
  tracked->second.not_before = runtime_.now() + std::max(back_off, pause_after(plan.service.subjects.size()));
  if (const auto deadline = plan.moment.next_deadline()) queue_.add_after(key, *deadline - now());
  if (plan.service.agents_busy) queue_.add_after(key, busy_agents_interval);
}

}  // namespace skidpad::controllers::health_checker
