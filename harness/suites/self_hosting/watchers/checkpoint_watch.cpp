#include "harness/suites/self_hosting/watchers/checkpoint_watch.hpp"

#include "harness/scenario/running/api_news.hpp"
#include "harness/scenario/running/change_log.hpp"
#include "harness/suites/self_hosting/events.hpp"
#include "harness/suites/self_hosting/watchers/checkpoint_files.hpp"

namespace skidpad::scenario {
namespace {

using client::machines::MachineProcess;

struct Parent {
  std::string node;
  std::string state;
  std::string program;   ///< of its first container
  Json volumes;
  bool leaves = false;
  bool is_copy_alone = false;  ///< the API never showed it
  bool is_ready_unguarded = false;
};

/// A pod must have a copy if it is Ready and a checkpointer on its node is Ready too.
std::map<std::string, Parent> parents_in(const client::ObjectList& pods) {
  std::map<std::string, Parent> parents;
  std::set<std::string> guarded;
  for (const auto& pod : pods.items) {
    if (client::annotation(*pod, "checkpointer.alpha.coreos.com/checkpoint") != "true") continue;
    if (client::is_pod_finished(*pod)) continue;  // it is as good as gone
    const std::string node = runtime::text_at(*pod, {"spec", "nodeName"});
    const bool ready = client::is_pod_ready(*pod);
    if (ready && suites::self_hosting::is_checkpointer(client::key_of(*pod))) guarded.insert(node);
    // A kubelet sets startTime when it first notices a pod.
    const bool begun = !runtime::text_at(*pod, {"status", "startTime"}).empty();
    const std::string program = runtime::text_at(client::labels_of(*pod), {"component"});
    parents[client::key_of(*pod)] = {node,
                                     ready   ? "ready"
                                     : begun ? "there"
                                             : "bound",
                                     program, runtime::list_at(*pod, {"spec", "volumes"}), client::is_deleting(*pod)};
  }
  for (auto& [pod, parent] : parents) {
    parent.is_ready_unguarded = parent.state == "ready" && !guarded.contains(parent.node);
    if (parent.is_ready_unguarded) parent.state = "there";
  }
  return parents;
}

/// Adds copies of pods that were never seen to ask for a checkpoint.
void add_unasked(const std::string& node, const FileModes& files, const std::string& state, std::map<std::string, Parent>& parents) {
  const std::string prefix = "/etc/kubernetes/inactive-manifests/kube-system-";
  for (const auto& [path, mode] : files) {
    if (!path.starts_with(prefix) || !path.ends_with(".json")) continue;
    parents.try_emplace("kube-system/" + path.substr(prefix.size(), path.size() - prefix.size() - 5), Parent{node, state, "", {}, true});
  }
}

/// Counts the running processes of a program, as a pod or as its copy; -1 if no checkpointer runs or the processes cannot be listed.
std::int64_t count_running(const std::string& program, const runtime::Result<std::vector<MachineProcess>>& processes) {
  const auto count = [&](std::string_view name) {
    return std::count_if(processes.value().begin(), processes.value().end(), [&](const MachineProcess& process) {
      if (process.argv.empty() || process.state != "running" || runtime::file_name(process.argv.front()) != name) return false;
      return std::find(process.argv.begin(), process.argv.end(), "--secure-port=" + std::string(suites::self_hosting::temporary_port)) ==
             process.argv.end();
    });
  };
  return !processes || program.empty() || count("checkpointer") == 0 ? -1 : count(program);
}

/// Queries the API concurrently with the polls of the nodes: a starting API server can block a request for longer than a copy may be
/// missing.
class ApiQuestion {
 public:
  ApiQuestion(runtime::Runtime& runtime, client::KubernetesClient& api, const ClusterView& view, CheckpointFiles& on_disk)
      : runtime_(runtime),
        api_(api),
        on_disk_(on_disk),
        news_(api, [&view] { return view.is_api_sound(); }, runtime.stop()),
        asking_(runtime.stop()) {
    for (const client::ResourceType* type : {&client::types::pods, &client::types::secrets, &client::types::config_maps}) {
      news_.follow(*type, "kube-system");
    }
  }

  /// The pods of the control plane; none if no answer came in time.
  runtime::Task<std::optional<client::ObjectList>> pods(runtime::Duration patience) {
    if (asking_.running_count() == 0 && news_.take()) {
      pods_.reset();
      answered_.reset();
      asking_.spawn("pods with a checkpoint", ask());
    }
    const bool in_time = co_await answered_.wait_for(runtime_, patience);
    if (!in_time || !pods_) {
      on_disk_.forget();
      news_.put_back();
    }
    if (!in_time) co_return std::nullopt;
    co_return pods_;
  }

 private:
  runtime::Task<void> ask() {
    client::ListOptions own;
    own.namespace_name = "kube-system";
    auto listed = co_await api_.list(client::types::pods, std::move(own));
    if (listed) {
      const bool is_complete = co_await on_disk_.begin_look();
      if (!is_complete) news_.put_back();
      pods_ = std::move(listed.value());
    }
    answered_.set();
  }

  runtime::Runtime& runtime_;
  client::KubernetesClient& api_;
  CheckpointFiles& on_disk_;
  ApiNews news_;
  std::optional<client::ObjectList> pods_;
  runtime::Event answered_;
  runtime::TaskGroup asking_;  ///< destroyed before the members that it uses
};

}  // namespace

runtime::Task<void> watch_checkpoints(runtime::Runtime& runtime, client::Kubeconfig admin, const ClusterView& view,
                                      client::machines::MachineProviderClient& machines, const cluster::ClusterPlan& plan,
                                      history::Recorder& recorder, runtime::Instant start, runtime::Duration interval) {
  client::ClientOptions options;
  options.user_agent = "skidpad-view";
  options.connect_timeout = options.request_timeout = std::chrono::seconds(2);
  client::KubernetesClient api(runtime, std::move(admin), options);
  CheckpointFiles on_disk(api, machines);
  ApiQuestion question(runtime, api, view, on_disk);
  std::map<std::string, Parent> known;
  ChangeLog log(runtime, recorder, start);
  for (;;) {
    co_await runtime.sleep_for(interval);
    const std::optional<client::ObjectList> pods = co_await question.pods(2 * interval);
    std::map<std::string, Parent> now;
    if (pods) now = parents_in(*pods);
    for (auto& [pod, parent] : known) {
      parent.state = !pods ? "unseen" : parent.is_copy_alone ? "unknown" : "gone";
      now.try_emplace(pod, parent);
    }
    for (const cluster::NodePlan* node : plan.control_plane_nodes()) {
      auto files = co_await machines.list_files(node->name, "/etc/kubernetes");
      if (!files) continue;
      auto processes = co_await machines.processes(node->name);
      add_unasked(node->name, files.value(), pods ? "unknown" : "unseen", now);
      for (const auto& [pod, parent] : now) {
        if (parent.node != node->name) continue;
        const std::string copy = copy_of(pod, files.value());
        auto found = co_await on_disk.look_at(pod, node->name, copy, parent.volumes, files.value());
        log.tell(pod, suites::self_hosting::Checkpoint{.node = parent.node,
                                                       .parent = parent.state,
                                                       .copy = copy,
                                                       .data = found.data,
                                                       .flaws = found.flaws,
                                                       .running = count_running(parent.program, processes),
                                                       .ready = parent.is_ready_unguarded && parent.state == "there",
                                                       .leaves = parent.leaves && parent.state == "ready"});
      }
    }
    known = std::move(now);
  }
}

}  // namespace skidpad::scenario
