/// @file small_control_plane.hpp
/// Three nodes with a self-hosted control plane, on an in-memory API server and machine provider. Pods and kubelets take a few seconds to
/// start, and workloads roll out as with the real controllers. Just enough to run the operator.
/// It also watches the operator, and adds to `offences`: two API servers down at once, a version in the status that not everything runs, or
/// a step that breaks the version skew.
#pragma once

#include "controllers/version_operator/observation.hpp"
#include "harness/client/machines/machine.hpp"
#include "harness/client/kubernetes/emulated_version.hpp"
#include "harness/client/kubernetes/testing/small_api.hpp"

namespace skidpad::controllers::version_operator::testing {

using namespace std::chrono_literals;
using runtime::HttpRequest;
using runtime::HttpResponder;
using runtime::HttpResponse;
using runtime::Instant;
using runtime::Runtime;
using runtime::Task;
using runtime::text_at;

/// In upgrade order; the nodes come before the last entry.
inline constexpr const char* workload_names[] = {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy"};
inline constexpr int node_count = 3;

class SmallControlPlane {
 public:
  client::testing::SmallApi api;
  std::set<std::string> broken;  ///< versions that never become Ready
  std::set<std::string> breaks_kubelets;  ///< versions whose API servers are Ready, but answer kubelets only with errors
  std::vector<std::string> offences;
  std::vector<std::string> pods_made;  ///< "kube-apiserver v1.32.14", or "kube-apiserver v1.33.2 as v1.32", in order
  std::vector<std::string> kubelets_exchanged;  ///< "control-plane-1 v1.32.14", in order
  std::set<std::string> machines_gone;  ///< their nodes are still there
  std::size_t asked_in_vain = 0;  ///< requests to replace the kubelet of a machine that is gone
  std::set<std::string> machines_off;
  Duration start_time = 3s;

  SmallControlPlane() {
    for (int i = 1; i <= node_count; ++i) {
      Json node = Json::object();
      node["metadata"]["name"] = node_name(i);
      node["status"]["nodeInfo"]["kubeletVersion"] = "v1.32.13";
      client::set_condition(node["status"]["conditions"], "Ready", "True", "Test", "", {});
      api.put(client::types::nodes, std::move(node));
    }
    for (const char* name : workload_names) add_workload(name);
    pods_made.clear();
    for (const char* version : {"v1.32.13", "v1.32.14", "v1.33.2", "v1.34.1"}) offer(version);
  }

  /// Adds the operator's workload to the API. The operators that a test runs are separate processes.
  void add_operator() {
    add_workload(own_program);
    pods_made.clear();
    for (auto& [key, map] : api.all(client::types::config_maps)) {
      Json release = runtime::parse_json(text_at(map, {"data", "release.json"})).value();
      release["images"][own_program] = image(own_program, text_at(release, {"version"}));
      map["data"]["release.json"] = release.dump();
    }
  }

  static std::string node_name(int number) { return "control-plane-" + std::to_string(number); }
  static std::string address(int number) { return "10.0.1." + std::to_string(number); }
  static std::string image(const std::string& component, const std::string& version) {
    return "registry.k8s.io/" + component + ":" + version;
  }
  static const client::ResourceType& type_of(std::string_view component) {
    return component == "kube-apiserver" || component == "kube-proxy" ? client::types::daemon_sets : client::types::deployments;
  }

  void offer(const std::string& version, std::int64_t storage_version = 1, bool emulates = false) {
    Json release = {{"version", version}, {"channel", "stable"}, {"storage_version", storage_version}, {"emulates", emulates}};
    for (const char* component : {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy", "kubelet"}) {
      release["images"][component] = image(component, version);
    }
    Json map = Json::object();
    map["metadata"] = {{"name", "release-" + version}, {"namespace", "kube-system"}, {"labels", {{"skidpad.dev/release", "true"}}}};
    map["data"]["release.json"] = release.dump();
    api.put(client::types::config_maps, std::move(map));
  }
  const Json& object() {
    static const Json none;
    const Json* found = api.get(types::cluster_versions, object_name);
    return found == nullptr ? none : *found;
  }
  /// As `kubectl patch` does.
  void ask(Json spec) {
    Json changed = object();
    changed["spec"].merge_patch(spec);
    changed["metadata"]["generation"] = runtime::integer_at(changed, {"metadata", "generation"}) + 1;
    api.put(types::cluster_versions, std::move(changed));
  }
  std::string status(std::string_view field) { return text_at(object(), {"status", field}); }
  std::vector<std::string> reasons() {
    std::vector<std::string> all;
    for (const auto& [key, event] : api.all(client::types::events)) {
      if (text_at(event, {"involvedObject", "kind"}) == "ClusterVersion") all.push_back(text_at(event, {"reason"}));
    }
    return all;
  }
  std::size_t told(const std::string& reason) {
    const auto all = reasons();
    return std::size_t(std::count(all.begin(), all.end(), reason));
  }
  std::set<std::string> versions(const std::string& component) {
    std::set<std::string> found;
    for (const auto& [key, pod] : api.all(client::types::pods)) {
      if (text_at(client::labels_of(pod), {"component"}) == component) found.insert(version_of(pod));
    }
    return found;
  }
  /// The operator's writes, except those to its Lease, its Events, the ClusterVersion and its CRD.
  std::vector<std::string> deeds() {
    std::vector<std::string> found;
    for (const auto& call : api.writes) {
      const bool own = call.target.find("/leases") != std::string::npos || call.target.find("/events") != std::string::npos ||
                       call.target.find("/clusterversions") != std::string::npos ||
                       call.target.find("/customresourcedefinitions") != std::string::npos;
      if (!own) found.push_back(call.method + " " + call.target);
    }
    return found;
  }

  Task<int> serve_api(Runtime& runtime) {
    runtime_ = &runtime;
    runtime::TaskGroup group(runtime.stop());
    group.spawn("pods", live());
    co_return co_await api.serve(runtime);
  }
  Task<int> serve_provider(Runtime& runtime) {
    runtime::ListenOptions options;
    options.at.port = 7070;
    auto listener = runtime.network().listen(std::move(options));
    runtime::HttpServer server(
        runtime, [this](const HttpRequest& request, HttpResponder& responder) { return answer_provider(request, responder); });
    co_await server.serve(std::move(listener.value()));
    co_return 0;
  }
  /// One node's API server, reduced to what the operator's version probe asks.
  Task<int> serve_version(Runtime& runtime, int number) {
    runtime::ListenOptions options;
    options.at.port = 6443;
    auto listener = runtime.network().listen(std::move(options));
    runtime::HttpServer server(
        runtime, [this, number](const HttpRequest& request, HttpResponder& responder) { return answer(number, request, responder); });
    co_await server.serve(std::move(listener.value()));
    co_return 0;
  }

 private:
  void add_workload(const char* name) {
    const bool daemons = type_of(name) == client::types::daemon_sets;
    Json workload = Json::object();
    workload["metadata"] = {{"name", name}, {"namespace", "kube-system"}};
    workload["spec"]["selector"]["matchLabels"] = {{"component", name}};
    workload["spec"]["template"]["metadata"]["labels"] = {{"component", name}};
    workload["spec"]["template"]["spec"]["priorityClassName"] = "system-node-critical";
    workload["spec"]["template"]["spec"]["containers"] =
        Json::array({{{"name", name}, {"image", image(name, "v1.32.13")}, {"command", {name, "--set-by-a-user=true"}}}});
    if (daemons) {
      workload["spec"]["updateStrategy"] = {{"type", "RollingUpdate"}, {"rollingUpdate", {{"maxUnavailable", 1}}}};
      workload["status"]["desiredNumberScheduled"] = node_count;
    } else {
      workload["spec"]["replicas"] = node_count;
    }
    api.put(type_of(name), std::move(workload));
    for (int i = 1; i <= node_count; ++i) start_pod(name, i, true);
    workloads_.emplace_back(name);
  }

  static std::string version_of(const Json& pod) {
    const auto version = version_of_image(text_at(runtime::list_at(pod, {"spec", "containers"}).front(), {"image"}));
    return version ? version->text() : "";
  }

  /// "v1.33.2 as v1.32" of a pod, or of a workload's template.
  static std::string release_of(const Json& pod) {
    const std::string emulated = client::annotation(pod, client::emulated_version_annotation);
    return version_of(pod) + (emulated.empty() ? "" : " as v" + emulated);
  }

  void start_pod(const std::string& component, int number, bool ready) {
    const Json* workload = api.get(type_of(component), "kube-system/" + component);
    Json pod = Json::object();
    pod["metadata"] = {{"name", component + "-" + std::to_string(number) + "-" + std::to_string(++names_)}, {"namespace", "kube-system"}};
    pod["metadata"]["labels"] = {{"component", component}};
    pod["metadata"]["annotations"] = client::annotations_of((*workload)["spec"]["template"]);
    const bool daemons = type_of(component) == client::types::daemon_sets;
    pod["metadata"]["ownerReferences"] = Json::array(
        {{{"kind", daemons ? "DaemonSet" : "ReplicaSet"}, {"name", component}, {"uid", client::uid_of(*workload)}, {"controller", true}}});
    pod["spec"] = (*workload)["spec"]["template"]["spec"];
    pod["spec"]["nodeName"] = node_name(number);
    pod["spec"]["terminationGracePeriodSeconds"] = 0;
    pod["status"] = {{"phase", "Running"}, {"hostIP", address(number)}};
    pods_made.push_back(component + " " + release_of(pod));
    if (ready) client::set_condition(pod["status"]["conditions"], "Ready", "True", "", "", now());
    else starts_[client::key_of(pod)] = now() + start_time;
    api.put(client::types::pods, std::move(pod));
  }
  runtime::WallTime now() const { return runtime_ == nullptr ? runtime::WallTime(1767225600s) : runtime_->wall_now(); }

  /// Simulates the kubelets and the workload controllers.
  Task<void> live() {
    for (;;) {
      for (auto& [key, pod] : api.all(client::types::pods)) {
        if (client::is_pod_ready(pod) || starts_[key] > now()) continue;
        if (broken.count(version_of(pod)) != 0) {
          starts_[key] = now() + start_time;
          pod["status"]["containerStatuses"] = Json::array({{{"name", text_at(client::labels_of(pod), {"component"})},
                                                             {"restartCount", ++restarts_[key]},
                                                             {"state", {{"waiting", {{"reason", "CrashLoopBackOff"}}}}}}});
        } else {
          client::set_condition(pod["status"]["conditions"], "Ready", "True", "", "", now());
        }
        api.touch(client::types::pods, key);
      }
      for (auto& [name, node] : api.all(client::types::nodes)) {
        if (client::is_node_ready(node) || machines_off.contains(name) || starts_[name] > now() ||
            broken.count(text_at(node, {"status", "nodeInfo", "kubeletVersion"})) != 0) {
          continue;
        }
        client::set_condition(node["status"]["conditions"], "Ready", "True", "", "", now());
        api.touch(client::types::nodes, name);
      }
      for (const std::string& component : workloads_) keep(component);
      judge();
      co_await runtime_->sleep_for(500ms);
    }
  }

  void keep(const std::string& component) {
    const Json& workload = *api.get(type_of(component), "kube-system/" + component);
    const std::string wanted = release_of(workload["spec"]["template"]);
    const bool rolls = text_at(workload, {"spec", "updateStrategy", "type"}) != "OnDelete";
    std::string old, old_and_down;
    int down = 0;
    for (int i = 1; i <= node_count; ++i) {
      const Json* there = nullptr;
      for (const auto& [key, pod] : api.all(client::types::pods)) {
        if (text_at(client::labels_of(pod), {"component"}) == component && text_at(pod, {"spec", "nodeName"}) == node_name(i)) there = &pod;
      }
      if (there == nullptr) {
        start_pod(component, i, false);
        ++down;
        continue;
      }
      const bool ready = client::is_pod_ready(*there);
      if (!ready) ++down;
      if (release_of(*there) != wanted) (ready ? old : old_and_down) = client::key_of(*there);
    }
    if (rolls && !old_and_down.empty()) api.erase(client::types::pods, old_and_down);
    else if (rolls && !old.empty() && down == 0) api.erase(client::types::pods, old);
  }

  void judge() {
    std::size_t serving = 0;
    for (const auto& [key, pod] : api.all(client::types::pods)) {
      if (text_at(client::labels_of(pod), {"component"}) == "kube-apiserver" && client::is_pod_ready(pod)) ++serving;
    }
    if (serving + 1 < node_count) offences.push_back("only " + std::to_string(serving) + " API servers serve");
    const std::string said = status("version");
    for (const char* component : workload_names) {
      const auto running = versions(component);
      if (!said.empty() && !told_under_way() && running != std::set<std::string>{said}) {
        offences.push_back("status says " + said + ", not so " + component);
      }
      if (component != workload_names[0] && !running.empty() && *running.rbegin() > *versions("kube-apiserver").begin()) {
        offences.push_back(std::string(component) + " is newer than an API server");
      }
    }
  }
  bool told_under_way() { return object().contains("status") && object()["status"].contains("upgrade"); }

  client::machines::Machine machine(const std::string& name) const {
    client::machines::Machine machine;
    machine.spec.name = name;
    machine.spec.address = "10.0.1.9";
    machine.spec.units.push_back(client::machines::MachineUnit{"kubelet", {"kubelet"}, {}, 1});
    machine.created = now();
    return machine;
  }

  static Task<void> answer_with(HttpResponder& responder, HttpResponse response) {
    auto sent = co_await responder.send(std::move(response));
    (void)sent;
  }

  Task<void> answer_provider(const HttpRequest& request, HttpResponder& responder) {
    HttpResponse response;
    const std::string_view path = request.path();
    if (request.method == "GET" && path != "/v1/machines") {
      const std::string name(path.substr(13));
      response.status = machines_gone.contains(name) ? 404 : 200;
      client::machines::Machine known = machine(name);
      known.state = machines_off.contains(name) ? client::machines::MachineState::off : client::machines::MachineState::running;
      response.body = client::machines::to_json(known).dump();
    } else if (request.method == "GET") {
      Json list = Json::array();
      for (const auto& [name, node] : api.all(client::types::nodes)) {
        if (!machines_gone.contains(name)) list.push_back(client::machines::to_json(machine(name)));
      }
      response.body = Json{{"machines", list}}.dump();
    } else {
      const std::string name(path.substr(13, path.rfind('/') - 13));  // /v1/machines/NAME/exchange
      if (machines_gone.contains(name)) {
        ++asked_in_vain;
        response.status = 404;
        co_await answer_with(responder, std::move(response));
        co_return;
      }
      const std::string version = version_of_image(text_at(runtime::parse_json(request.body).value(), {"image"}))->text();
      Json& node = api.all(client::types::nodes).at(name);
      if (text_at(node, {"status", "nodeInfo", "kubeletVersion"}) != version) {
        for (const auto& [key, pod] : api.all(client::types::pods)) {
          if (text_at(pod, {"spec", "nodeName"}) == name && client::namespace_of(pod) == "default") {
            offences.push_back(name + " was not empty");
          }
        }
        kubelets_exchanged.push_back(name + " " + version);
        node["status"]["nodeInfo"]["kubeletVersion"] = version;
        client::set_condition(node["status"]["conditions"], "Ready", "False", "", "", now());
        starts_[name] = now() + start_time;
        api.touch(client::types::nodes, name);
      }
      response.body = client::machines::to_json(machine(name)).dump();
    }
    co_await answer_with(responder, std::move(response));
  }

  Task<void> answer(int number, const HttpRequest& request, HttpResponder& responder) {
    HttpResponse response;
    response.status = 503;
    for (const auto& [key, pod] : api.all(client::types::pods)) {
      const bool here =
          text_at(client::labels_of(pod), {"component"}) == "kube-apiserver" && text_at(pod, {"spec", "nodeName"}) == node_name(number);
      if (!here || !client::is_pod_ready(pod)) continue;
      response.status = request.headers.get("User-Agent").starts_with("kubelet/") && breaks_kubelets.contains(version_of(pod)) ? 500 : 200;
      const std::string emulated = client::annotation(pod, client::emulated_version_annotation);
      response.body =
          Json{{"gitVersion", version_of(pod)}, {"emulationMajor", "1"}, {"emulationMinor", emulated.substr(emulated.find('.') + 1)}}
              .dump();
    }
    co_await answer_with(responder, std::move(response));
  }

  std::vector<std::string> workloads_;
  Runtime* runtime_ = nullptr;
  std::map<std::string, runtime::WallTime> starts_;
  std::map<std::string, int> restarts_;
  int names_ = 0;
};

}  // namespace skidpad::controllers::version_operator::testing
