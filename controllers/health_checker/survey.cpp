#include "controllers/health_checker/survey.hpp"

#include <algorithm>
#include <set>

#include "harness/client/kubernetes/selector.hpp"

namespace skidpad::controllers::health_checker {
namespace {

using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

bool is_mirror(const Json& pod) { return client::annotations_of(pod).contains("kubernetes.io/config.mirror"); }
std::string probe_text(const health::Spec& spec) { return std::to_string(health::fingerprint(probe_of(spec))); }

std::string marked_recovery(const Json& object, Moment& moment) {
  const auto until = client::time_at(object, {"metadata", "annotations", health::recovering_until_annotation});
  return until && !moment.has_reached(*until) ? "it is marked until " + runtime::format_rfc3339(*until) : "";
}

std::string recovery_of_etcd_member(const Json& pod, const NamespaceView& view) {
  const auto cluster = view.workloads.find(workload_of(pod));
  if (cluster == view.workloads.end()) return "its EtcdCluster has not been read";
  if (runtime::find(*cluster->second, {"status", "recovery"}).is_object()) return "its etcd cluster is being restored";
  for (const Json& record : list_at(*cluster->second, {"status", "memberRecords"})) {
    if (text_at(record, {"name"}) == client::name_of(pod) && !runtime::bool_at(record, {"voter"})) return "it is an etcd learner";
  }
  return "";
}

std::string recovery_of_pod(const Json& pod, const NamespaceView& view, Moment& moment) {
  if (client::annotations_of(pod).contains("skidpad.dev/coming-image")) return "it is being upgraded";
  std::string why = marked_recovery(pod, moment);
  if (why.empty() && is_managed_etcd_member(pod)) why = recovery_of_etcd_member(pod, view);
  const auto node = view.nodes.find(text_at(pod, {"spec", "nodeName"}));
  return why.empty() && node != view.nodes.end() ? recovery_of_node(*node->second, view, moment) : why;
}

/// Init containers that go on running are sidecars.
std::string checked_container(const Json& pod, const health::Spec& spec) {
  std::string first;
  for (const std::string_view kind : {"containers", "initContainers"}) {
    for (const Json& container : list_at(pod, {"spec", kind})) {
      if (kind == "initContainers" && text_at(container, {"restartPolicy"}) != "Always") continue;
      const std::string name = text_at(container, {"name"});
      if (!spec.container.empty() && name != spec.container) continue;
      if (first.empty()) first = name;
      for (const Json& port : list_at(container, {"ports"})) {
        if (integer_at(port, {"containerPort"}) == spec.port) return name;
      }
    }
  }
  return first;
}

Subject subject_of_pod(const Json& pod, const health::Spec& spec) {
  const std::string owner = text_at(client::controller_of(pod), {"kind"});
  Subject subject;
  subject.uid = client::uid_of(pod);
  subject.node = text_at(pod, {"spec", "nodeName"});
  subject.address = text_at(pod, {"status", "podIP"});
  subject.container = checked_container(pod, spec);
  subject.ready = client::is_pod_ready(pod);
  subject.restarts = text_at(pod, {"spec", "restartPolicy"}) != "Never";
  subject.movable = owner == "ReplicaSet" || owner == "ReplicationController" || owner == "Job";
  subject.host_network = runtime::bool_at(pod, {"spec", "hostNetwork"});
  for (const std::string_view kind : {"containerStatuses", "initContainerStatuses"}) {
    for (const Json& container : list_at(pod, {"status", kind})) {
      if (text_at(container, {"name"}) != subject.container) continue;
      subject.instance = text_at(container, {"containerID"}, text_at(container, {"lastState", "terminated", "containerID"}));
      subject.running = runtime::find(container, {"state", "running"}).is_object();
    }
  }
  return subject;
}

class Surveyor {
 public:
  Surveyor(Service& service, const NamespaceView& view, Moment& moment)
      : service_(service),
        spec_(service.spec),
        view_(view),
        moment_(moment),
        selector_(client::Selector::from_label_selector(spec_.selector).value()) {}

  /// The API shows no instance of a host's service. It is named after the check and the boot, and AgentWatch renames it after each restart.
  void take_nodes(const std::string& check_uid) {
    for (const auto& [name, node] : view_.nodes) {
      if (!selector_.matches(client::labels_of(*node))) continue;
      Subject& subject = service_.subjects[name];
      subject.uid = client::uid_of(*node);
      subject.node = name;
      subject.address = address_of(*node);
      subject.instance = check_uid + "/" + text_at(*node, {"status", "nodeInfo", "bootID"}) + "/";
      const auto known = service_.status.members.find(name);
      if (known != service_.status.members.end() && known->second.instance.starts_with(subject.instance)) {
        subject.instance = known->second.instance;
      }
      subject.running = subject.host_network = true;
      subject.recovery = recovery_of_node(*node, view_, moment_);
      ++service_.scale;
    }
  }

  /// A workload that is selected as a whole counts with the replicas that it requests, so a missing pod does not lower the quorum.
  void take_pods() {
    std::set<std::string> counted;
    for (const auto& [name, workload] : view_.workloads) {
      if (!is_selected_whole(name, *workload)) continue;
      counted.insert(name);
      service_.scale += integer_at(*workload, {"spec", "replicas"},
                                   integer_at(*workload, {"spec", "size"}, integer_at(*workload, {"status", "desiredNumberScheduled"})));
    }
    for (const ObjectPointer& pod : view_.pods) {
      if (!is_selected(*pod) || !client::is_pod_active(*pod)) continue;
      Subject& subject = service_.subjects[client::name_of(*pod)] = subject_of_pod(*pod, spec_);
      subject.recovery = recovery_of_pod(*pod, view_, moment_);
      if (!counted.contains(workload_of(*pod))) ++service_.scale;
      const bool is_component =
          is_mirror(*pod) || is_managed_etcd_member(*pod) || text_at(client::labels_of(*pod), {"tier"}) == "control-plane";
      if (is_component && client::namespace_of(*pod) == system_namespace) service_.is_control_plane = true;
    }
  }

 private:
  bool is_selected_whole(const std::string& name, const Json& workload) const {
    const Json& pod = runtime::find(workload, {"spec", "template"});
    if (!spec_.workload.empty()) return name == spec_.workload && health::asks_for_check(client::annotations_of(pod));
    if (pod.is_object()) return selector_.matches(client::labels_of(pod));
    return selector_.matches({{"app", "etcd"}, {"etcd_cluster", client::name_of(workload)}});
  }

  /// During a rollout, old pods are not checked with the new pods' probe settings. Invalid annotations change nothing.
  bool is_selected(const Json& pod) {
    if (spec_.workload.empty()) return selector_.matches(client::labels_of(pod));
    const Json& annotations = client::annotations_of(pod);
    if (workload_of(pod) != spec_.workload || !health::asks_for_check(annotations)) return false;
    if (annotations == agreeing_annotations_) return true;
    const auto asked = health::spec_from_annotations(annotations, spec_.workload);
    if (!asked) return service_.status.members.contains(client::name_of(pod));
    if (probe_text(asked.value()) != probe_text(spec_)) return false;
    agreeing_annotations_ = annotations;
    return true;
  }

  Service& service_;
  const health::Spec& spec_;
  const NamespaceView& view_;
  Moment& moment_;
  client::Selector selector_;
  Json agreeing_annotations_;
};

/// May select too many pods, but is much cheaper than a survey.
std::function<bool(const ObjectPointer& pod)> rough_selection(const Json& check) {
  const auto parsed = client::Selector::from_label_selector(runtime::find(check, {"spec", "selector"}));
  return [selector = parsed ? parsed.value() : client::Selector::nothing(),
          workload = text_at(check, {"spec", "workload"})](const ObjectPointer& pod) {
    return workload.empty() ? selector.matches(client::labels_of(*pod)) : workload_of(*pod) == workload;
  };
}

bool is_about_hosts(const Json& check) { return runtime::find(check, {"spec"}).contains("hostService"); }

/// The result is keyed by name, and includes the check itself if it selects anything.
std::map<std::string, ObjectPointer> overlapping_checks(const Json& check, const NamespaceView& view) {
  std::vector<ObjectPointer> pods;
  std::ranges::copy_if(view.pods, std::back_inserter(pods), rough_selection(check));
  std::map<std::string, ObjectPointer> found;
  for (const ObjectPointer& other : view.checks) {
    if (is_about_hosts(*other) != is_about_hosts(check)) continue;
    if (is_about_hosts(check) || std::ranges::any_of(pods, rough_selection(*other))) found[client::name_of(*other)] = other;
  }
  return found;
}

/// Finds errors that the API server's schema cannot detect.
std::optional<Remark> refusal_of(const Service& service, const std::string& namespace_name) {
  const health::Spec& spec = service.spec;
  if (namespace_name != system_namespace && !spec.host_service.empty()) {
    return Remark{"InvalidSpec", "hostService: is allowed only in kube-system"};
  }
  if (namespace_name != system_namespace && spec.loopback) return Remark{"InvalidSpec", "loopback: is allowed only in kube-system"};
  if (service.subjects.size() > members_max) {
    return Remark{"TooManyMembers", "selector: selects more than " + std::to_string(members_max) + " members; split the check"};
  }
  const bool has_container = std::ranges::any_of(service.subjects, [](const auto& each) { return !each.second.container.empty(); });
  if (!spec.container.empty() && !service.subjects.empty() && !has_container) {
    return Remark{"InvalidSpec", "container: no selected pod has one named " + spec.container};
  }
  if (service.scale > 0 && spec.quorum > service.scale) {
    return Remark{"QuorumAboveScale",
                  "quorum: " + std::to_string(*spec.quorum) + " is above the scale of " + std::to_string(service.scale)};
  }
  return std::nullopt;
}

}  // namespace

std::string recovery_of_node(const Json& node, const NamespaceView& view, Moment& moment) {
  const Json& marks = client::annotations_of(node);
  const std::string reboot = text_at(marks, {"skidpad.dev/reboot-step"});
  if (reboot == "rebooting" || reboot == "verifying") return "its node is being rebooted";
  if (marks.contains("skidpad.dev/upgrading-kubelet")) return "its node is being upgraded";
  if (marks.contains("skidpad.dev/cordoned-for-replacement")) return "its node is being replaced";
  if (client::name_of(node) == view.joining_node) return "its node is joining the control plane";
  return marked_recovery(node, moment);
}

bool is_managed_etcd_member(const Json& pod) {
  const Json& owner = client::controller_of(pod);
  return text_at(owner, {"kind"}) == etcd_clusters.kind && text_at(owner, {"apiVersion"}) == etcd_clusters.api_version();
}

std::string workload_of(const Json& pod) {
  const auto without = [](const std::string& name, const std::string& end) {
    return name.ends_with("-" + end) ? name.substr(0, name.size() - end.size() - 1) : name;
  };
  if (is_mirror(pod)) return "StaticPod/" + without(client::name_of(pod), text_at(pod, {"spec", "nodeName"}));
  const Json& owner = client::controller_of(pod);
  if (owner.is_null()) return "Pod/" + client::name_of(pod);
  const std::string kind = text_at(owner, {"kind"}), name = text_at(owner, {"name"});
  const std::string hash = text_at(client::labels_of(pod), {"pod-template-hash"});
  return kind == "ReplicaSet" && !hash.empty() ? "Deployment/" + without(name, hash) : kind + "/" + name;
}

health::ProbeSettings probe_of(const health::Spec& spec) {
  return {.port = spec.port,
          .request_line = spec.request_line,
          .interval = spec.interval,
          .response_timeout = spec.response_timeout,
          .healthy_threshold = spec.healthy_threshold,
          .unhealthy_threshold = spec.unhealthy_threshold,
          .tls = spec.tls,
          .loopback = spec.loopback};
}

std::string address_of(const Json& node) {
  for (const Json& address : list_at(node, {"status", "addresses"})) {
    if (text_at(address, {"type"}) == "InternalIP") return text_at(address, {"address"});
  }
  return "";
}

std::vector<ObjectPointer> checks_near(const Json& check, const NamespaceView& view) {
  std::map<std::string, ObjectPointer> by_name;
  for (const auto& [name, other] : overlapping_checks(check, view)) {
    if (name != client::name_of(check)) by_name.merge(overlapping_checks(*other, view));
  }
  std::vector<ObjectPointer> near;
  for (const auto& [name, other] : by_name) {
    if (name != client::name_of(check)) near.push_back(other);
  }
  return near;
}

Service survey(const Json& check, const NamespaceView& view, Moment& moment) {
  Service service;
  service.name = client::name_of(check);
  Status& status = service.status = status_of(check, moment.now());
  auto spec = health::spec_from_json(runtime::find(check, {"spec"}));
  if (!spec) {
    status.refusal = Remark{"InvalidSpec", spec.error().message};
    return service;
  }
  service.spec = std::move(spec.value());
  Surveyor surveyor(service, view, moment);
  if (service.spec.host_service.empty()) surveyor.take_pods();
  else surveyor.take_nodes(client::uid_of(check));
  status.counters.requested = service.scale = service.spec.scale.value_or(service.scale);
  status.refusal = refusal_of(service, client::namespace_of(check));

  const std::string probe = probe_text(service.spec);
  if (status.refusal) {
    // A service that has shrunk below its quorum needs watching more than ever.
    const bool goes_on = status.refusal->reason == "QuorumAboveScale" && status.probe == probe && !status.members.empty();
    if (!goes_on) service.subjects.clear();
  } else if (std::exchange(status.probe, probe) != probe) {
    status.members.clear();
  }
  return service;
}

}  // namespace skidpad::controllers::health_checker
