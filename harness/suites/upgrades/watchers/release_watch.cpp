#include "harness/suites/upgrades/watchers/release_watch.hpp"

#include <algorithm>

#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/history/proving_time.hpp"
#include "harness/suites/upgrades/events.hpp"

namespace skidpad::scenario {
namespace {

using client::ObjectPointer;
using runtime::find;
using runtime::list_at;
using runtime::text_at;
using suites::upgrades::InstanceSeen;

constexpr char checkpoint_annotation[] = "checkpointer.alpha.coreos.com/checkpoint-of";

client::InformerOptions in_kube_system() {
  client::InformerOptions options;
  options.namespace_name = "kube-system";
  options.backoff_max = std::chrono::seconds(1);
  return options;
}

client::InformerOptions impatient() {
  client::InformerOptions options;
  options.backoff_max = std::chrono::seconds(1);  // the CRD is installed with the operator
  return options;
}

/// The released component that an object belongs to, by its labels; "" for none.
std::string component_of(const Json& object) {
  const Json& labels = client::labels_of(object);
  const std::string component = text_at(labels, {"component"}), application = text_at(labels, {"k8s-app"});
  for (const char* released : cluster::released_components) {
    if (component == released || application == released) return released;
  }
  return "";
}

/// "v1.33.12" of "registry.k8s.io/kube-apiserver:v1.33.12".
std::string version_in(const std::string& image) {
  const std::size_t colon = image.rfind(':');
  return colon == std::string::npos ? "" : image.substr(colon + 1);
}

/// "1.32" if the component is told to emulate that version: it then stores objects as that version does.
std::string emulated_by(const Json& container) {
  constexpr std::string_view flag = "--emulated-version=";
  std::string version;
  for (const Json& word : list_at(container, {"command"})) {
    if (word.is_string() && word.get_ref<const std::string&>().starts_with(flag)) version = word.get<std::string>().substr(flag.size());
  }
  return version.substr(version.find('=') + 1);
}

suites::upgrades::WorkloadSeen settings_in(const Json& container, std::vector<std::string> of_template) {
  suites::upgrades::WorkloadSeen seen{.version = version_in(text_at(container, {"image"})), .of_template = std::move(of_template)};
  for (const Json& word : list_at(container, {"command"})) seen.flags.push_back(word.is_string() ? word.get<std::string>() : word.dump());
  return seen;
}

bool knows_newest(const Json& object) {
  return runtime::integer_at(object, {"status", "observedGeneration"}) == runtime::integer_at(object, {"metadata", "generation"});
}

bool is_requested_by_operator(const Json& object) {
  const Json& writers = list_at(object, {"metadata", "managedFields"});
  return std::any_of(writers.begin(), writers.end(), [](const Json& writer) {
    return text_at(writer, {"manager"}) == "version-operator" && find(writer, {"fieldsV1", "f:spec"}).contains("f:desired");
  });
}

}  // namespace

ReleaseWatch::ReleaseWatch(client::KubernetesClient& api, history::Recorder& recorder, runtime::Instant start,
                           const cluster::ClusterSpec& spec, const cluster::ExistingCluster* existing)
    : log_(api.runtime(), recorder, start), informers_(api) {
  if (existing != nullptr) ask_own_api_server_ = existing->ask_own_api_server;
  for (const Json& object : cluster::release_objects(spec)) {
    const Json release = runtime::parse_json(text_at(object, {"data", "release.json"})).value();
    const std::string version = text_at(release, {"version"});
    suites::upgrades::ReleaseOffered seen{.storage_version = runtime::integer_at(release, {"storage_version"}),
                                          .etcd = text_at(release, {"etcd"})};
    const auto offered = std::find_if(spec.releases.begin(), spec.releases.end(),
                                      [&](const cluster::KubernetesRelease& each) { return each.version == version; });
    if (offered != spec.releases.end() && offered->flaw) seen.flaw = language::to_word(*offered->flaw);
    log_.tell(version, std::move(seen));
  }
  const auto follow = [this](const client::ResourceType& type, client::InformerOptions options,
                             void (ReleaseWatch::*tell_it)(const ObjectPointer&, bool)) {
    client::InformerHandler handler;
    handler.added = [this, tell_it](const ObjectPointer& object) { (this->*tell_it)(object, false); };
    handler.updated = [this, tell_it](const ObjectPointer&, const ObjectPointer& object) { (this->*tell_it)(object, false); };
    handler.deleted = [this, tell_it](const ObjectPointer& object) { (this->*tell_it)(object, true); };
    informers_.informer(type, options).add_handler(std::move(handler));
  };
  follow(client::types::pods, in_kube_system(), &ReleaseWatch::tell_pod);
  follow(client::types::nodes, impatient(), &ReleaseWatch::tell_node);
  for (const client::ResourceType& type : {client::types::daemon_sets, client::types::deployments}) {
    informers_.informer(type, in_kube_system()).add_handler(client::on_any_change([this](const ObjectPointer& workload) {
      tell_workload(workload);
    }));
  }
  if (!spec.controllers.contains("version_operator")) return;
  const auto proving_time = spec.controllers.at("version_operator").span("proving_time");
  if (existing == nullptr || !spec.releases.empty()) {
    proving_time_ = proving_time ? proving_time->fixed : history::proving_time(spec.timers);
  }
  versions_ = &informers_.informer(cluster::cluster_versions, impatient());
  versions_->add_handler(client::on_any_change([this](const ObjectPointer& object) { tell_cluster_version(object); }));
}

runtime::Task<void> ReleaseWatch::run() {
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup tasks(stop);
  informers_.start(tasks);
  co_await tasks.join();
}

std::string ReleaseWatch::unsettled(bool is_etcd_whole) const {
  if (versions_ == nullptr) return "";
  const ObjectPointer object = versions_->store().find(cluster::cluster_version_name);
  if (object == nullptr) return "no ClusterVersion";
  if (!knows_newest(*object)) return "the newest wish is not seen";
  if (text_at(*object, {"status", "version"}).empty()) return "no version is known";
  if (runtime::bool_at(*object, {"status", "pruning"})) return "objects are yet to be pruned";
  if (client::condition_status(*object, "Progressing") != "True") {
    // Upgradeable is not True only while an obstacle is temporary, so keep waiting. A release that is refused for good, or was rolled back,
    // leaves the cluster upgradeable.
    const bool waits = text_at(*object, {"spec", "desired"}) != text_at(*object, {"status", "version"}) &&
                       client::condition_status(*object, "Upgradeable") != "True";
    const bool is_held = runtime::bool_at(*object, {"spec", "paused"}) || runtime::bool_at(*object, {"spec", "cancel"});
    if (is_etcd_whole && !is_held && runtime::bool_at(*object, {"status", "etcd", "halted"})) {
      return "the upgrade of etcd is halted, and all members are well";
    }
    const bool rests = is_held || !text_at(*object, {"status", "failure"}).empty();
    for (const auto& [node, release] : newcomers_) {
      if (!rests && release != text_at(*object, {"status", "version"})) return node + " has joined with another release";
    }
    return waits ? "an upgrade waits" : "";
  }
  const std::string progress = text_at(*object, {"status", "progress"});
  return progress.empty() ? "an upgrade is under way" : progress;
}

void ReleaseWatch::tell_pod(const ObjectPointer& pod, bool gone) {
  const std::string component = component_of(*pod), node = text_at(*pod, {"spec", "nodeName"});
  if (component.empty() || node.empty() || client::annotations_of(*pod).contains(checkpoint_annotation)) return;
  const std::string subject = component + "/" + node + "/" + client::name_of(*pod);
  if (gone) return log_.tell(subject, InstanceSeen{.gone = true});
  const Json& statuses = list_at(*pod, {"status", "containerStatuses"});
  const bool runs = !statuses.empty() && find(statuses[0], {"state"}).contains("running");
  const Json& containers = list_at(*pod, {"spec", "containers"});
  InstanceSeen seen{.runs = runs,
                    .ready = client::is_pod_ready(*pod),
                    .leaves = client::is_deleting(*pod),
                    .asks_own = ask_own_api_server_.contains(component + "/" + node)};
  if (!containers.empty()) seen.version = version_in(text_at(containers[0], {"image"}));
  if (!containers.empty()) seen.emulated = emulated_by(containers[0]);
  const bool is_static = client::annotations_of(*pod).contains("kubernetes.io/config.mirror");
  if (follows_static_flags_ && is_static && !containers.empty()) {
    log_.tell("StaticPod/" + component + "/" + node, settings_in(containers[0], template_flags_[component]));
  }
  log_.tell(subject, std::move(seen));
}

void ReleaseWatch::tell_node(const ObjectPointer& node, bool gone) {
  const std::string subject = "kubelet/" + client::name_of(*node);
  if (gone) newcomers_.erase(client::name_of(*node));
  if (gone) return log_.tell(subject, InstanceSeen{.gone = true});
  InstanceSeen seen{.version = text_at(*node, {"status", "nodeInfo", "kubeletVersion"}),
                    .runs = true,
                    .ready = client::is_node_ready(*node),
                    .asks_own = ask_own_api_server_.contains(subject)};
  const bool is_new = informers_.has_synced() && !log_.has_told<InstanceSeen>(subject);
  if (is_new || newcomers_.contains(client::name_of(*node))) newcomers_[client::name_of(*node)] = seen.version;
  log_.tell(subject, std::move(seen));
}

void ReleaseWatch::tell_workload(const ObjectPointer& workload) {
  if (component_of(*workload).empty()) return;
  const Json& containers = list_at(*workload, {"spec", "template", "spec", "containers"});
  if (containers.empty()) return;
  log_.tell(text_at(*workload, {"kind"}) + "/" + client::name_of(*workload),
            settings_in(containers[0], template_flags_[component_of(*workload)]));
}

void ReleaseWatch::tell_cluster_version(const ObjectPointer& object) {
  using runtime::bool_at;
  using runtime::integer_at;
  const Json& spec = find(*object, {"spec"});
  const Json& status = find(*object, {"status"});
  suites::upgrades::ClusterVersion seen{.desired = text_at(spec, {"desired"}),
                                        .cancelled = bool_at(spec, {"cancel"}),
                                        .paused = bool_at(spec, {"paused"}),
                                        .force = bool_at(spec, {"force"}),
                                        .automatic = bool_at(spec, {"automatic"}),
                                        .own_request = is_requested_by_operator(*object),
                                        .seen = knows_newest(*object),
                                        .version = text_at(status, {"version"}),
                                        .progress = text_at(status, {"progress"}),
                                        .failure = text_at(status, {"failure"}),
                                        .going_to = text_at(status, {"upgrade", "to"}),
                                        .back = bool_at(status, {"upgrade", "back"}),
                                        .halted = bool_at(status, {"upgrade", "halted"}) || bool_at(status, {"etcd", "halted"})};
  (void)runtime::parse_go_duration(text_at(spec, {"delay"}), seen.delay);
  for (const Json& condition : list_at(status, {"conditions"})) {
    seen.conditions[text_at(condition, {"type"})] = text_at(condition, {"status"});
  }
  for (const Json& component : list_at(status, {"components"})) {
    seen.components.push_back({text_at(component, {"name"}), text_at(component, {"state"}), text_at(component, {"to"}),
                               integer_at(component, {"done"}), integer_at(component, {"of"})});
  }
  if (find(status, {"upgrade"}).contains("provingSince")) {
    runtime::Duration wanted = proving_time_;
    (void)runtime::parse_go_duration(text_at(spec, {"provingTime"}), wanted);
    seen.on_trial_ms = wanted / std::chrono::milliseconds(1);
  }
  if (const Json& etcd = find(status, {"etcd"}); bool_at(etcd, {"back"})) {
    seen.etcd_back = text_at(etcd, {"to"});
  } else if (etcd.is_object()) {
    seen.etcd = {text_at(etcd, {"version"}), text_at(etcd, {"to"}), integer_at(etcd, {"done"}),
                 client::annotation(*object, "skidpad.dev/etcd-backup-taken")};
  }
  log_.tell(client::name_of(*object), std::move(seen));
}

}  // namespace skidpad::scenario
