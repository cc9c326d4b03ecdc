#include "harness/scenario/subjects/subjects_watcher.hpp"

#include "harness/scenario/subjects/power_cuts.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/subjects.hpp"
#include "harness/cluster/client_pod_name.hpp"
#include "harness/history/object_events.hpp"
#include "harness/scenario/objects/readiness.hpp"
#include "harness/scenario/own/users_pods.hpp"
#include "harness/scenario/subjects/trouble_watch.hpp"

namespace skidpad::scenario {
namespace {

class SubjectsWatcher final : public Watcher, history::EventListener {
 public:
  using Watcher::Watcher;
  ~SubjectsWatcher() override { run_.recorder.remove_listener(*this); }

  void begin_before_creation() override {
    run_.subjects = &board_;
    run_.proving = &proving_;
    run_.recorder.add_listener(*this);
  }

  Task<void> before_install() override {
    informers_ = {&run_.view->pod_informer()};
    if (brings_applications(run_.plan.scenario)) {
      using namespace client::types;
      more_informers_.emplace(*run_.admin);
      for (const auto* type : {&deployments, &stateful_sets, &daemon_sets, &replica_sets, &replication_controllers, &services}) {
        informers_.push_back(&more_informers_->informer(*type, eagerly_in("")));
      }
      more_informers_->start(run_.tasks);
    } else {
      informers_.push_back(&run_.view->deployment_informer());
    }
    for (client::Informer* informer : informers_) {
      if (!informer->has_synced()) (void)co_await informer->synced().wait_for(run_.runtime, std::chrono::minutes(1));
      if (!informer->has_synced()) run_.abort("the " + informer->type().plural + " of all namespaces cannot be listed");
      for (const auto& [key, object] : informer->store().objects()) earlier_.insert(informer->type().kind + "/" + key);
    }
  }

  Task<void> prepare() override {
    namespaces_ = judged_namespaces(run_);
    for (const Manifest& manifest : run_.installed) board_.require(subject_id(manifest.object), manifest.is_steady);
    for (const OwnDeployment& own : run_.plan.scenario.controllers.own) {
      const bool has_namespace = own.deployment.find('/') != std::string::npos;
      board_.require("Deployment/" + (has_namespace ? "" : run_.plan.workload_namespace + "/") + own.deployment, true);
    }
    for (const WorkloadDeployment& deployment : run_.plan.scenario.workload.deployments) add_own(deployment);
    for (client::Informer* informer : informers_) follow(*informer);
    follow_cron_jobs();
    board_.update();
    run_.tasks.spawn("subjects", board_.run());
    co_return;
  }

  /// Adds the condition `subjects` only if a subject is unhealthy and the condition on the objects does not fail already.
  void add_conditions(std::vector<Condition>& conditions) const override {
    const auto objects = std::ranges::find(conditions, history::objects_layer, &Condition::name);
    const std::string trouble = board_.first_trouble();
    if (!trouble.empty() && (objects == conditions.end() || objects->ok)) conditions.push_back({.name = "subjects", .observed = trouble});
  }

  void begin_in_steady_state() override {
    const Scenario& scenario = run_.plan.scenario;
    board_.begin_recording();
    if (scenario.install.empty() || scenario.defaults.has("expect") || scenario.defaults.has("expect.guarantees")) return;
    if (!scenario.defaults.has("workload") && !scenario.defaults.has("workload.traffic")) return;
    const std::string why =
        "no client wrote to what the scenario installs; set `data` for that, or workload.traffic to judge the cluster's own store";
    for (const std::string& name : scenario.expect.guarantees) {
      const check::GuaranteeType* const type = check::find_guarantee_type(name);
      if (scenario.data && (name != "linearizable" || !scenario.data->is_set())) continue;  // data_intact judges that
      if (type != nullptr && type->needs == check::Requirement::recorded_writes) {
        run_.recorder.event(run_.now(), name, history::Unbound{.why = why});
      }
    }
  }

  Task<void> audit() override {
    std::vector<std::string> unasked;
    for (const Manifest& manifest : run_.installed) {
      const std::string id = subject_id(manifest.object);
      const auto note = [&](const std::string& why) {
        run_.recorder.event(run_.now(), manifest_title(manifest.object), history::Untested{.why = why});
      };
      for (const std::string& port : board_.ports_never_served(id)) note("its port " + port + " never had an endpoint");
      if (id.starts_with("CronJob/") && !board_.has(id)) note("none of its Jobs finished during the run");
      if (api_group_of(manifest.object) == "apps" && board_.is_named(id) && board_.has(id) && board_.find(id)->wanted == 0) {
        note("it asks for no pod");
      }
      const history::SubjectSeen* const service = id.starts_with("Service/") ? board_.find(id) : nullptr;
      if (service != nullptr && service->wanted == 0 && service->ready == 0 && !service->workloads.empty()) {
        note("its workload asks for no pod");
      }
      if (service != nullptr && service->ready > 0 && !service->stand_in && service->probes.empty()) {
        unasked.push_back(manifest_title(manifest.object));
      }
    }
    record_stuck_cron_jobs();
    if (const std::string why = power_cuts_.why_writes_survived(run_.driver); !why.empty()) {
      run_.recorder.event(run_.now(), "power cut", history::Untested{.why = "unsynced writes may have survived it, because " + why});
    }
    const history::Untested by_status{.why = "no probe has it as its `service`, so its row shows only the readiness of its pods"};
    if (!unasked.empty() && !run_.plan.scenario.trial) run_.recorder.event(run_.now(), check::listed(unasked, 3), by_status);
    co_return;
  }

 private:
  void recorded(const history::Event& event) override {
    power_cuts_.take(event);
    troubles_.take(event);
    if (reach_.take(event) || (event.kind == history::event_kind::object && event.subject.starts_with("Node/"))) board_.look_again();
  }
  void performed(const history::Operation& operation) override { troubles_.take(operation); }

  /// Adds the workload as planned, until an informer delivers the real object. Without `install`, only Deployments have an informer.
  void add_own(const WorkloadDeployment& deployment) {
    const auto add = [this](const std::string& kind, const std::string& name, const Json& spec) {
      const Json object = {{"kind", kind}, {"metadata", {{"namespace", run_.plan.workload_namespace}, {"name", name}}}, {"spec", spec}};
      board_.require(subject_id(object), false);
      board_.set_object(subject_id(object), std::make_shared<const Json>(object));
    };
    add(deployment.stateful ? "StatefulSet" : "Deployment", deployment.name, {{"replicas", deployment.replicas}});
    if (deployment.service) add("Service", *deployment.service, {{"selector", {{"app", deployment.name}}}});
  }

  bool is_subject(const std::string& id, const Json& object) const {
    if (board_.has(id)) return true;
    if (id.starts_with("Service/") && runtime::list_at(object, {"spec", "selector"}).empty()) return false;
    if (board_.is_named(id)) return true;
    if (id.starts_with("ReplicaSet/") && client::labels_of(object).contains("pod-template-hash")) return false;
    if (!more_informers_ || earlier_.contains(id) || client::name_of(object) == cluster::client_pod_name) return false;
    const std::string& place = client::namespace_of(object);
    if (place == "kube-system" || (run_.driver.existing() != nullptr && !namespaces_.contains(place))) return false;
    if (!id.starts_with("Pod/")) return true;
    return workload_of(object) == id && runtime::text_at(client::controller_of(object), {"kind"}) != "Job" && is_users_pod(run_, object);
  }

  void follow(client::Informer& informer) {
    const bool has_pods = informer.type() == client::types::pods;
    const auto take = [this, &informer, has_pods](const client::ObjectPointer& changed) {
      const std::string key = client::key_of(*changed), id = informer.type().kind + "/" + key;
      if (is_subject(id, *changed)) board_.set_object(id, informer.store().find(key));
      if (has_pods && (more_informers_ || namespaces_.contains(client::namespace_of(*changed)))) {
        board_.set_pod(key, informer.store().find(key));
      }
    };
    informer.add_handler(client::on_any_change(take));
    const auto compare = [this](const client::ObjectPointer& before, const client::ObjectPointer& pod) {
      troubles_.pod_changed(*before, *pod);
    };
    if (has_pods) informer.add_handler({.updated = compare});
  }

  /// A Job whose pod cannot start never fails, so it needs its own check.
  void record_stuck_cron_jobs() {
    constexpr Duration pending_max = std::chrono::seconds(30);
    for (const auto& [key, pod] : run_.view->pod_informer().store().objects()) {
      const Json& owner = client::controller_of(*pod);
      if (runtime::text_at(owner, {"kind"}) != "Job" || runtime::text_at(*pod, {"status", "phase"}) != "Pending") continue;
      const std::string job = runtime::text_at(owner, {"name"}),
                        id = "CronJob/" + client::make_key(client::namespace_of(*pod), job.substr(0, job.rfind('-')));
      const auto created = client::time_at(*pod, {"metadata", "creationTimestamp"});
      if (!board_.is_required_by_name(id) || run_.plan.scenario.trial || !created || run_.runtime.wall_now() - *created < pending_max) {
        continue;
      }
      const std::string why = check::subject_title(id) + " has a Job whose pod is still " + readiness_of(*pod).message;
      return run_.recorder.event(run_.now(), "subjects_recovered", history::Unbound{.why = why});
    }
  }

  /// A CronJob is as healthy as the last of its Jobs to finish.
  void follow_cron_jobs() {
    if (!more_informers_) return;
    const auto take = [this](const client::ObjectPointer& before, const client::ObjectPointer& job) {
      const Json& owner = client::controller_of(*job);
      const std::string id =
          runtime::text_at(owner, {"kind"}) + "/" + client::make_key(client::namespace_of(*job), runtime::text_at(owner, {"name"}));
      const auto became = [&](const char* type) {
        return client::condition_status(*job, type) == "True" && client::condition_status(*before, type) != "True";
      };
      if (!id.starts_with("CronJob/") || !board_.is_named(id)) return;
      if (became("Complete")) board_.set_status(id, "", true);
      if (became("Failed")) board_.set_status(id, "its last Job has " + condition_text(client::condition_of(*job, "Failed")), true);
    };
    more_informers_->informer(client::types::jobs, eagerly_in("")).add_handler({.updated = take});
    more_informers_->start(run_.tasks);
  }

  FaultReach reach_{run_};
  SubjectBoard board_{run_, reach_};
  Proving proving_{run_, reach_, board_};
  TroubleWatch troubles_{run_, reach_, board_, proving_};
  std::optional<client::InformerSet> more_informers_;
  std::vector<client::Informer*> informers_;
  std::set<std::string> earlier_;  ///< the objects that existed before the scenario created any
  std::set<std::string> namespaces_;
  PowerCuts power_cuts_;
};

}  // namespace

std::unique_ptr<Watcher> subjects_watcher_for(RunContext& run) { return std::make_unique<SubjectsWatcher>(run); }

Health workload_pods(const RunContext& run) { return run.plan.scenario.is_workload_installed() ? run.subjects->pods() : run.view->pods(); }

}  // namespace skidpad::scenario
