#include "harness/scenario/subjects/subject_board.hpp"

#include "harness/check/describe.hpp"
#include "harness/check/subjects.hpp"
#include "harness/client/kubernetes/pod_references.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/install/stand_in_gaps.hpp"
#include "harness/scenario/objects/readiness.hpp"

namespace skidpad::scenario {
namespace subject_board {
namespace {

using runtime::list_at;
using runtime::text_at;

bool is_service(const std::string& id) { return id.starts_with("Service/"); }

bool has_port(const Json& pod, const Json& port) {
  const Json& target = runtime::find(port, {"targetPort"});
  if (!target.is_string()) return true;
  for (const char* list : {"containers", "initContainers"}) {
    for (const Json& container : list_at(pod, {"spec", list})) {
      if (std::ranges::any_of(list_at(container, {"ports"}),
                              [&target](const Json& own) { return runtime::find(own, {"name"}) == target; })) {
        return true;
      }
    }
  }
  return false;
}

bool selects_labels(const Json& service, const Json& pod) {
  const Json& selector = list_at(service, {"spec", "selector"});
  for (const auto& label : selector.items()) {
    if (runtime::find(client::labels_of(pod), {label.key()}) != label.value()) return false;
  }
  return !selector.empty();
}

bool selects(const Json& service, const Json& pod) {
  const Json& ports = list_at(service, {"spec", "ports"});
  return selects_labels(service, pod) &&
         (ports.empty() || std::ranges::any_of(ports, [&pod](const Json& port) { return has_port(pod, port); }));
}

std::int64_t pods_wanted_by(const std::string& id, const Json& workload) {
  if (id.starts_with("Pod/")) return client::is_pod_finished(workload) ? 0 : 1;
  if (id.starts_with("DaemonSet/")) return runtime::integer_at(workload, {"status", "desiredNumberScheduled"});
  return runtime::integer_at(workload, {"spec", "replicas"}, 1);
}

bool reads(const Json& workload, const Json& settings) {
  if (client::namespace_of(workload) != client::namespace_of(settings)) return false;
  const client::PodReferences named = client::references_of(pod_template_in(workload));
  return (text_at(settings, {"kind"}) == "Secret" ? named.secrets : named.config_maps).contains(client::name_of(settings));
}

void add_once(std::vector<std::string>& list, const std::string& word) {
  if (std::ranges::count(list, word) == 0) list.push_back(word);
}

/// The entries whose keys begin with "PREFIX/".
template <class Map>
auto below(Map& map, const std::string& prefix) {
  return std::ranges::subrange(map.lower_bound(prefix + '/'), map.lower_bound(prefix + char('/' + 1)));
}

void deny_condition(Json& object, std::string_view type, const std::string& why) {
  if (client::condition_of(object, type).is_null()) return;
  for (Json& condition : object["status"]["conditions"]) {
    if (text_at(condition, {"type"}) == type) condition.update({{"status", "False"}, {"message", why}});
  }
}

}  // namespace
}  // namespace subject_board

std::string subject_id(const Json& object) { return runtime::text_at(object, {"kind"}) + "/" + client::key_of(object); }

std::string workload_of(const Json& pod) {
  const Json& owner = client::controller_of(pod);
  const std::string kind = api_group_of(owner) == "apps" || api_group_of(owner).empty() ? runtime::text_at(owner, {"kind"}) : "";
  const std::string key = client::make_key(client::namespace_of(pod), runtime::text_at(owner, {"name"}));
  if (kind == "ReplicaSet" && client::labels_of(pod).contains("pod-template-hash")) return "Deployment/" + key.substr(0, key.rfind('-'));
  return kind != "Pod" && check::is_workload_id(kind + "/") ? kind + "/" + key : "Pod/" + client::key_of(pod);
}

void SubjectBoard::mark(const std::string& id) {
  if (has(id) && changed_.insert(id).second) has_changed_.set();
}

void SubjectBoard::set_object(const std::string& id, client::ObjectPointer object) {
  subjects_[id].object = object;
  if (object) subjects_[id].last_object = object;
  mark(id);
  if (!subject_board::is_service(id)) return;
  members_[id].clear();
  portless_[id].clear();
  if (!object) return;
  for (const auto& [key, pod] : subject_board::below(pods_, client::namespace_of(*object))) {
    if (subject_board::selects(*object, *pod.object)) members_[id][key] = &pod;
    else if (subject_board::selects_labels(*object, *pod.object)) portless_[id].insert(key);
  }
}

void SubjectBoard::set_pod(const std::string& key, client::ObjectPointer object) {
  if (object && client::is_pod_finished(*object)) object = nullptr;
  Pod& pod = pods_[key];
  const auto set_member = [&](const std::string& id, bool is_member) {
    if (is_member) members_[id][key] = &pod;
    if (is_member || members_[id].erase(key) > 0) mark(id);
  };
  set_member(pod.workload, false);
  for (const auto& [id, service] : subject_board::below(subjects_, "Service/" + client::split_key(key).namespace_name)) {
    const bool has_labels = object && service.object && subject_board::selects_labels(*service.object, *object);
    const bool is_member = has_labels && subject_board::selects(*service.object, *object);
    set_member(id, is_member);
    if (has_labels && !is_member ? portless_[id].insert(key).second : portless_[id].erase(key) > 0) mark(id);
  }
  if (!object) {
    pods_.erase(key);
    return;
  }
  pod = {.object = object, .workload = workload_of(*object)};
  examine(pod);
  set_member(pod.workload, true);
}

void SubjectBoard::set_status(const std::string& id, std::string trouble, bool has_status) {
  if (has(id) && subjects_.at(id).has_pods) return;
  Subject& subject = subjects_[id];
  subject.has_pods = false;
  subject.seen = {.ready = trouble.empty() ? 1 : 0, .wanted = 1, .why = trouble, .no_status = !has_status};
  mark(id);
}

void SubjectBoard::require(const std::string& id, bool is_required) {
  named_[id] = is_required;
  mark(id);
}

void SubjectBoard::record_write(const Json& object) const {
  const std::string own = subject_id(object), id = own.starts_with("Pod/") ? workload_of(object) : own;
  if (has(id)) run_.recorder.event(run_.now(), id, history::SubjectWritten{.object = own});
  if (!own.starts_with("ConfigMap/") && !own.starts_with("Secret/")) return;
  for (const auto& [reader, subject] : subjects_) {
    if (!subject.object || !subject_board::reads(*subject.object, object)) continue;
    run_.recorder.event(run_.now(), reader, history::SubjectWritten{.object = own});
  }
}

void SubjectBoard::release(const std::string& id) {
  named_.erase(id);
  if (has(id) && !subjects_.at(id).has_pods) subjects_.at(id).seen.wanted = 0;
  mark(id);
}

void SubjectBoard::look_again() {
  for (auto& [key, pod] : pods_) examine(pod);
  for (const auto& [id, subject] : subjects_) mark(id);
}

void SubjectBoard::examine(Pod& pod) const {
  const Json& object = *pod.object;
  const std::string node_name = runtime::text_at(object, {"spec", "nodeName"});
  const client::ObjectPointer node = run_.view->node_informer().store().find(node_name);
  const bool is_node_lost = !node_name.empty() && !(node && client::is_node_ready(*node));
  pod.faults = reach_.faults_on(object);
  pod.is_unobserved = reach_.is_unobserved(object);
  pod.is_node_away = is_node_lost || (node && runtime::bool_at(*node, {"spec", "unschedulable"}));
  pod.is_stand_in = run_.driver.existing() == nullptr && runs_only_stand_ins(run_.plan.scenario.images, object);
  pod.trouble = client::is_deleting(object) ? "Terminating" : reach_.why_stopped(object);
  if (pod.trouble.empty() && is_node_lost) pod.trouble = "on a node that is not Ready";
  if (pod.trouble.empty() && !client::is_pod_ready(object)) pod.trouble = readiness_of(object).message;
}

void SubjectBoard::count_pods(const std::string& id, history::SubjectSeen& seen) {
  const auto& members = members_[id];
  std::map<std::string_view, std::size_t> troubles;
  seen.ready = seen.unobserved = 0;
  seen.node_away = false;
  seen.stand_in |= !members.empty();
  for (const auto& [key, pod] : members) {
    if (!pod->trouble.empty()) ++troubles[pod->trouble];
    seen.ready += pod->trouble.empty();
    seen.unobserved += pod->trouble.empty() && pod->is_unobserved;
    seen.node_away |= pod->is_node_away;
    seen.stand_in &= pod->is_stand_in;
    for (const std::string& fault : pod->faults) subject_board::add_once(seen.faults, fault);
  }
  seen.why.clear();
  if (!seen.is_degraded()) return;
  if (troubles.size() > 1) troubles.erase("Terminating");  // the state of the replacement pods is more informative
  const auto most = std::ranges::max_element(troubles, {}, [](const auto& trouble) { return trouble.second; });
  if (most == troubles.end()) seen.why = check::counted(std::size_t(seen.wanted - seen.ready), "pod") + " missing";
  else seen.why = check::counted(most->second, "pod") + " " + std::string(most->first);
}

void SubjectBoard::update_workload(const std::string& id, Subject& subject) {
  history::SubjectSeen& seen = subject.seen;
  pods_counted_.healthy -= std::size_t(seen.ready);
  pods_counted_.wanted -= std::size_t(seen.wanted);
  const bool is_gone = !subject.object || client::is_deleting(*subject.object);
  if (!is_gone) seen.wanted = subject_board::pods_wanted_by(id, *subject.object);
  else if (!is_required_by_name(id)) seen.wanted = 0;
  // A DaemonSet stops asking for pods when its last node is lost.
  if (id.starts_with("DaemonSet/") && subject.was_healthy && is_required_by_name(id)) seen.wanted = std::max<std::int64_t>(seen.wanted, 1);
  count_pods(id, seen);
  if (is_gone && seen.is_degraded()) seen.why = "it was deleted";
  pods_counted_.healthy += std::size_t(seen.ready);
  pods_counted_.wanted += std::size_t(seen.wanted);
}

/// A port that has had an endpoint must keep one, whatever the other ports have.
void SubjectBoard::check_ports(const std::string& id, Subject& service) {
  for (const Json& port : runtime::list_at(*service.object, {"spec", "ports"})) {
    const auto serves = [&port](const auto& member) {
      return member.second->trouble.empty() && subject_board::has_port(*member.second->object, port);
    };
    const std::int64_t number = runtime::integer_at(port, {"port"});
    const bool is_served = std::ranges::any_of(members_[id], serves), was_served = service.was_port_served[number] |= is_served;
    if (is_served || !was_served) continue;
    service.seen.ready = service.seen.unobserved = 0;
    service.seen.why = "no Ready pod has the port " + runtime::text_at(port, {"targetPort"});
  }
}

std::vector<std::string> SubjectBoard::ports_never_served(const std::string& id) const {
  std::vector<std::string> ports;
  if (!has(id)) return ports;
  for (const auto& [port, was_served] : subjects_.at(id).was_port_served) {
    if (!was_served) ports.push_back(std::to_string(port));
  }
  return ports;
}

std::vector<std::string> SubjectBoard::selected_without_replicas(const Json& service) const {
  const client::Selector selector = client::Selector::from_map(runtime::list_at(service, {"spec", "selector"}));
  std::vector<std::string> workloads;
  for (const Manifest& one : run_.installed) {
    if (selector.empty() || !is_workload_object(one.object) || runtime::integer_at(one.object, {"spec", "replicas"}, 1) != 0) continue;
    const bool is_beside_it = client::namespace_of(one.object) == client::namespace_of(service);
    if (is_beside_it && selector.matches(client::labels_of(pod_template_in(one.object)))) workloads.push_back(subject_id(one.object));
  }
  return workloads;
}

bool SubjectBoard::would_miss(const Subject& service, const std::string& workload) const {
  if (!service.object) return true;
  const client::ObjectPointer object = has(workload) ? subjects_.at(workload).last_object : nullptr;
  return !object || !subject_board::selects(*service.object, pod_template_in(*object));
}

std::string SubjectBoard::why_no_pod_matches(const std::string& id, const Json& service) {
  const std::string why = "no pod matches its selector and ports";
  if (portless_[id].empty()) return why;
  const std::string port = runtime::text_at(runtime::list_at(service, {"spec", "ports"}).front(), {"targetPort"});
  return why + ": pod " + client::split_key(*portless_[id].begin()).name + " has no port named " + port;
}

/// A Service needs one endpoint for as long as a workload that it last selected wants pods.
void SubjectBoard::update_service(const std::string& id, Subject& subject) {
  history::SubjectSeen& seen = subject.seen;
  const auto& members = members_[id];
  subject.has_had_members |= !members.empty();
  if (!members.empty()) subject.last_selected.clear();
  if (!subject.has_had_members && subject.object) subject.last_selected = selected_without_replicas(*subject.object);
  for (const auto& [key, pod] : members) subject_board::add_once(subject.last_selected, pod->workload);
  seen.workloads = subject.last_selected;
  const auto wants_pods = [this](const std::string& workload) {
    return has(workload) ? find(workload)->wanted > 0 : !members_[workload].empty();
  };
  const bool is_meant = subject.object ? !runtime::list_at(*subject.object, {"spec", "selector"}).empty() : is_required_by_name(id);
  seen.wanted = is_meant && std::ranges::any_of(seen.workloads, wants_pods) ? 1 : 0;
  if (is_recording_ && !subject.began_idle) subject.began_idle = seen.wanted == 0;
  // Such a Service may stay empty because of a workload without replicas, but only if it would still select that workload.
  if (subject.began_idle.value_or(false) && seen.wanted == 0 && members.empty()) {
    std::erase_if(seen.workloads, [&](const std::string& workload) { return would_miss(subject, workload); });
  }
  count_pods(id, seen);
  if (subject.object && seen.ready > 0) check_ports(id, subject);
  if (is_meant && members.empty()) seen.why = subject.object ? why_no_pod_matches(id, *subject.object) : "it was deleted";
  if (!is_meant && subject.object) seen.why = "its selector was removed";
  for (const Probe& probe : run_.plan.scenario.probes) {
    const client::NamespacedName named = client::split_key(id.substr(id.find('/') + 1));
    if (probe.service != named.name || probe.query || probe.namespace_name.value_or(named.namespace_name) != named.namespace_name) continue;
    subject_board::add_once(seen.probes, probe.name);
  }
}

void SubjectBoard::publish(const std::string& id, Subject& subject) {
  history::SubjectSeen& seen = subject.seen;
  subject.was_healthy |= seen.wanted > 0 && !seen.is_degraded();
  // An operator may leave one of its Services without endpoints, such as the one for replicas. A trial is judged against its undisturbed
  // run instead.
  const bool is_implied = subject.was_healthy && subject.object && !subject_board::is_service(id);
  seen.required = !run_.plan.scenario.trial && (is_named(id) ? named_.at(id) : is_implied);
  if (seen.required && seen.is_degraded()) broken_.insert(id);
  else broken_.erase(id);
  if (is_recording_) log_.tell(id, seen);
}

void SubjectBoard::update() {
  if (changed_.empty()) return;
  for (const std::string& id : std::set(changed_)) {
    Subject& subject = subjects_.at(id);
    if (!subject.has_pods || subject_board::is_service(id)) continue;
    const bool was_wanted = subject.seen.wanted > 0;
    update_workload(id, subject);
    if (was_wanted && subject.seen.wanted > 0) continue;
    for (const auto& [other, service] : subject_board::below(subjects_, "Service")) {
      if (std::ranges::count(service.last_selected, id) > 0) mark(other);
    }
  }
  for (const std::string& id : std::exchange(changed_, {})) {
    Subject& subject = subjects_.at(id);
    if (subject.has_pods && subject_board::is_service(id)) update_service(id, subject);
    publish(id, subject);
  }
  if (on_change) on_change();
}

Task<void> SubjectBoard::run() {
  for (;;) {
    update();
    has_changed_.reset();
    co_await has_changed_.wait();
  }
}

void SubjectBoard::begin_recording() {
  is_recording_ = true;
  look_again();
  update();
}

const history::SubjectSeen* SubjectBoard::find(const std::string& id) const { return has(id) ? &subjects_.at(id).seen : nullptr; }

std::vector<client::ObjectPointer> SubjectBoard::ready_pods() const {
  std::vector<client::ObjectPointer> ready;
  for (const auto& [key, pod] : pods_) {
    if (has(pod.workload) && pod.trouble.empty()) ready.push_back(pod.object);
  }
  return ready;
}

std::string SubjectBoard::first_trouble() const {
  return broken_.empty() ? "" : check::subject_title(*broken_.begin()) + ": " + find(*broken_.begin())->why;
}

std::optional<Json> SubjectBoard::corrected(const Json& object, Belief belief) const {
  const std::string id = subject_id(object);
  if (id.starts_with("Pod/")) {
    std::string why = reach_.why_stopped(object);
    if (why.empty() && belief == Belief::only_if_observed && reach_.is_unobserved(object)) why = "its kubelet cannot report";
    if (why.empty() || !client::is_pod_ready(object)) return std::nullopt;
    Json pod = object;
    for (const char* type : {"Ready", "ContainersReady"}) subject_board::deny_condition(pod, type, why);
    for (Json& status : pod["status"]["containerStatuses"]) status["ready"] = false;
    return pod;
  }
  if (api_group_of(object) != "apps" || !has(id) || !subjects_.at(id).has_pods) return std::nullopt;
  const std::int64_t ready = find(id)->ready - (belief == Belief::only_if_observed ? find(id)->unobserved : 0);
  std::optional<Json> workload;
  for (const char* counter : {"readyReplicas", "availableReplicas", "numberReady", "numberAvailable"}) {
    if (runtime::integer_at(object, {"status", counter}) <= ready) continue;
    if (!workload) workload = object;
    (*workload)["status"][counter] = ready;
  }
  if (workload && ready == 0) subject_board::deny_condition(*workload, "Available", find(id)->why);
  return workload;
}

}  // namespace skidpad::scenario
