#include "harness/scenario/own/watched_controller.hpp"

namespace skidpad::scenario {

using client::ObjectPointer;
using runtime::text_at;

namespace {

/// Changes when a container ends or starts.
std::string incarnation_of(const ObjectPointer& pod) {
  std::string text;
  if (!pod) return text;
  for (const Json& status : runtime::list_at(*pod, {"status", "containerStatuses"})) {
    text += runtime::find(status, {"restartCount"}).dump() + runtime::find(status, {"state", "running"}).dump();
  }
  return text;
}

}  // namespace

WatchedController::WatchedController(RunContext& run, OwnDeployment named, Calls calls, driver::proxy::CallProxyOptions options)
    : run_(run), named_(std::move(named)), is_recorded_(calls == Calls::recorded), reader_(*run.view) {
  options.seed = run.random.split("proxy of " + named_.name).next();
  options.identify = std::bind_front(&WatchedController::identify, this);
  options.leads = [this](const std::string& pod) { return leader_.empty() || pod == leader_; };
  options.report = std::bind_front(&WatchedController::note_call, this);
  auto started = driver::proxy::CallProxy::start(*run.admin, std::move(options));
  if (!started) run.abort("starting the proxy for " + named_.name + ": " + started.error().message);
  proxy_ = std::move(started.value());
  run.view->pod_informer().add_handler(client::on_any_change([this](const ObjectPointer& pod) { note_pod(*pod); }));
}

void WatchedController::note_pod(const Json& pod) {
  if (demands_route_ && is_unrouted(pod)) gaps_.insert("pod " + client::name_of(pod) + " ran without the proxy");
  if (!owns(pod) || client::annotation(pod, cluster::proxy_annotation) != to_text(proxy_->endpoint())) return;
  const bool has_init_containers = !runtime::list_at(pod, {"spec", "initContainers"}).empty();
  if (!has_init_containers) {
    initialized_at_[client::key_of(pod)] = {};
  } else if (client::condition_status(pod, "Initialized") == "True") {
    initialized_at_.try_emplace(client::key_of(pod), run_.runtime.wall_now());
  } else {
    initialized_at_.erase(client::key_of(pod));
  }
}

void WatchedController::note_direct_calls(const std::optional<DirectCalls>& calls) {
  if (!calls) gaps_.insert("no API server told whether calls have bypassed the proxy");
  for (const auto& [pod, call] : calls.value_or(DirectCalls())) {
    if (!initialized_at_.contains(pod) || call.at < initialized_at_.at(pod)) continue;
    gaps_.insert("pod " + pod + " sent " + call.text +
                 " to the API server and not to the proxy; its client must use KUBERNETES_SERVICE_HOST or kubernetes.default.svc");
  }
}

cluster::ProxyAccess WatchedController::access() const {
  // The cluster's own CA is included, so that a pod still trusts kubelets and anything else that this CA has signed.
  return {proxy_->endpoint(), proxy_->ca_pem() + run_.admin->config().ca_pem, service_address_};
}

void WatchedController::follow(const Json& deployment) {
  if (auto selector = client::Selector::from_label_selector(runtime::find(deployment, {"spec", "selector"}))) {
    selector_ = std::move(selector.value());
  }
  if (is_followed()) return;
  history::CallsBegan began;
  began.namespace_name = namespace_ = client::namespace_of(deployment);
  began.deployment = deployment_ = client::name_of(deployment);
  began.replicas = runtime::integer_at(deployment, {"spec", "replicas"}, 1);
  if (named_.deployment.starts_with("default/") && named_.lease.value_or("").starts_with("default/")) {
    named_.lease->replace(0, named_.lease->find('/'), namespace_);
  }
  began.lease = named_.lease.value_or("");
  if (is_recorded_) run_.recorder.event(run_.now(), named_.name, std::move(began));
}

void WatchedController::end_record() {
  history::CallsEnded ended;
  ended.gaps = proxy_->end_reports();
  ended.gaps.insert(ended.gaps.end(), gaps_.begin(), gaps_.end());
  ended.calls = calls_;
  if (is_recorded_) run_.recorder.event(run_.now(), named_.name, std::move(ended));
}

/// Operators of one namespace often have the same labels, so the ReplicaSet decides.
bool WatchedController::owns(const Json& pod) const {
  if (client::namespace_of(pod) != namespace_ || !selector_.matches(client::labels_of(pod))) return false;
  return text_at(client::controller_of(pod), {"name"}) == deployment_ + "-" + text_at(client::labels_of(pod), {"pod-template-hash"});
}

bool WatchedController::is_unrouted(const Json& pod) const {
  return owns(pod) && text_at(pod, {"status", "phase"}) == "Running" &&
         client::annotation(pod, cluster::proxy_annotation) != to_text(proxy_->endpoint());
}

ObjectPointer WatchedController::unrouted_pod() const {
  for (const ObjectPointer& pod : run_.view->pod_informer().store().in_namespace(namespace_)) {
    if (is_unrouted(*pod)) return pod;
  }
  return nullptr;
}

ObjectPointer WatchedController::find_pod(const std::string& name) const {
  ObjectPointer pod = run_.view->pod_informer().store().find(namespace_, name);
  return pod && owns(*pod) ? pod : nullptr;
}

std::vector<ObjectPointer> WatchedController::pods() const {
  std::vector<ObjectPointer> found = run_.view->pod_informer().store().in_namespace(namespace_);
  std::erase_if(found, [this](const ObjectPointer& pod) {
    return !owns(*pod) || !client::is_pod_active(*pod) || text_at(*pod, {"spec", "nodeName"}).empty();
  });
  std::ranges::stable_sort(
      found, {}, [this](const ObjectPointer& pod) { return std::pair(client::name_of(*pod) != leader_, !client::is_pod_ready(*pod)); });
  return found;
}

Duration WatchedController::own_delay() const {
  if (run_.plan.scenario.controllers.find_own(named_.name) == nullptr) return {};
  return std::chrono::minutes(1) + (named_.conduct.heals_nodes
                                        ? run_.plan.resolved(named_.conduct.heals_nodes->unhealthy_after.value_or(TimeSpan()))
                                        : Duration::zero());
}

bool WatchedController::is_led() const {
  const ObjectPointer pod = find_pod(leader_);
  return pod && run_.runtime.beat_now() <= renewed_at_ + lease_duration_ && incarnation_of(pod) == renewed_by_;
}

void WatchedController::settle_lease() {
  is_lease_settled_ = !leader_.empty() && run_.runtime.beat_now() <= renewed_at_ + lease_duration_;
  if (is_lease_settled_) named_.lease = lease_;
}

std::optional<Condition> WatchedController::leadership() const {
  const bool leads = is_led();
  if (!is_lease_settled_ || (!leads && pods().empty())) return std::nullopt;
  return Condition{named_.name + "_leader", leads, leads ? leader_ : "is missing: no pod renews the Lease " + lease_,
                   "a pod that renews the Lease"};
}

std::optional<WatchedController::HeldLease> WatchedController::forget_lease_of(const std::string& pod) {
  if (leader_ != pod) return std::nullopt;
  leader_.clear();
  return HeldLease{lease_, holder_};
}

bool WatchedController::lacks_leader() const {
  const std::vector<ObjectPointer> all = pods();
  return all.empty() ||
         (elects_ ? client::name_of(*all.front()) != leader_ || !is_led() : text_at(*all.front(), {"status", "phase"}) != "Running");
}

/// If the token is not bound to a pod, only the source address identifies the caller. That is the node's address where the pod network
/// masquerades.
driver::proxy::Caller WatchedController::identify(driver::proxy::Caller caller, const std::string& source_address) const {
  if (caller.pod.empty()) {
    std::vector<ObjectPointer> fitting = pods();
    const auto is_elsewhere = [&](const ObjectPointer& pod) {
      return text_at(*pod, {"status", "podIP"}) != source_address && text_at(*pod, {"status", "hostIP"}) != source_address;
    };
    if (fitting.size() > 1) std::erase_if(fitting, is_elsewhere);
    if (fitting.size() == 1) caller.pod = client::name_of(*fitting.front());
    if (!fitting.empty()) caller.node = text_at(*fitting.front(), {"spec", "nodeName"});
  }
  if (const ObjectPointer pod = caller.node.empty() ? find_pod(caller.pod) : nullptr) caller.node = text_at(*pod, {"spec", "nodeName"});
  caller.node_address = run_.view->node_address(caller.node);
  return caller;
}

void WatchedController::note_call(history::ControllerCall call, std::string_view request, std::string_view answer) {
  if (CallReader::needs_bodies(call)) reader_.read(call, request, answer);
  note_election(call);
  ++calls_;
  if (is_recorded_) run_.recorder.event(run_.now(), named_.name, std::move(call));
}

void WatchedController::note_election(const history::ControllerCall& call) {
  if (!call.is_of_lease() || !call.holder || !call.succeeded()) return;
  if (named_.lease ? named_.lease != client::make_key(call.namespace_name, call.name) : !call.about_node.empty()) return;
  // Ignore another Lease without a holder, such as one that the controller creates for its application.
  if (call.holder->empty() && !named_.lease && lease_ != client::make_key(call.namespace_name, call.name)) return;
  elects_ = true;
  if (!call.is_write()) return;
  leader_ = call.holder->empty() ? "" : call.pod;
  if (leader_.empty()) return;
  lease_ = client::make_key(call.namespace_name, call.name);
  holder_ = *call.holder;
  lease_duration_ = std::chrono::seconds(call.lease_seconds);
  renewed_at_ = run_.runtime.beat_now();
  renewed_by_ = incarnation_of(find_pod(leader_));
}

}  // namespace skidpad::scenario
