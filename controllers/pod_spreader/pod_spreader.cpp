#include "controllers/pod_spreader/pod_spreader.hpp"

#include <algorithm>
#include <map>

#include "controllers/common/reconcile.hpp"
#include "harness/client/controller_host.hpp"
#include "harness/client/kubernetes/informer.hpp"
#include "harness/runtime/command.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::controllers::pod_spreader {

using client::ObjectPointer;
using runtime::Duration;
using runtime::Instant;
using runtime::Runtime;
using runtime::Task;
using runtime::text_at;

namespace {

/// Whether the scheduler may put any pod there.
bool takes_pods(const Json& node) {
  if (!client::is_node_ready(node) || client::is_deleting(node) || runtime::bool_at(node, {"spec", "unschedulable"})) return false;
  const Json& taints = runtime::list_at(node, {"spec", "taints"});
  return std::none_of(taints.begin(), taints.end(), [](const Json& taint) { return text_at(taint, {"effect"}) != "PreferNoSchedule"; });
}

std::string owner_of(const Json& pod) {
  for (const Json& owner : runtime::list_at(pod, {"metadata", "ownerReferences"})) {
    if (text_at(owner, {"kind"}) == "ReplicaSet") return client::namespace_of(pod) + "/" + text_at(owner, {"name"});
  }
  return "";
}

}  // namespace

std::vector<Move> find_moves(const std::vector<ObjectPointer>& nodes, const std::vector<ObjectPointer>& pods) {
  std::map<std::string, std::vector<const Json*>> by_owner;
  for (const ObjectPointer& pod : pods) {
    if (client::is_pod_finished(*pod)) continue;
    const std::string owner = client::namespace_of(*pod) == "kube-system" ? "" : owner_of(*pod);
    if (!owner.empty()) by_owner[owner].push_back(&*pod);
  }
  std::vector<Move> moves;
  for (auto& [owner, owned] : by_owner) {
    const bool all_ready =
        std::all_of(owned.begin(), owned.end(), [](const Json* pod) { return client::is_pod_ready(*pod) && !client::is_deleting(*pod); });
    if (!all_ready) continue;
    std::map<std::string, std::vector<const Json*>> by_node;
    for (const ObjectPointer& node : nodes) {
      if (takes_pods(*node)) by_node[client::name_of(*node)];
    }
    for (const Json* pod : owned) {
      if (const auto node = by_node.find(text_at(*pod, {"spec", "nodeName"})); node != by_node.end()) node->second.push_back(pod);
    }
    if (by_node.size() < 2) continue;
    const auto fewer = [](const auto& a, const auto& b) { return a.second.size() < b.second.size(); };
    const auto most = std::max_element(by_node.begin(), by_node.end(), fewer),
               least = std::min_element(by_node.begin(), by_node.end(), fewer);
    if (most->second.size() < least->second.size() + 2) continue;
    const Json* last = *std::max_element(most->second.begin(), most->second.end(),
                                         [](const Json* a, const Json* b) { return client::name_of(*a) < client::name_of(*b); });
    moves.push_back(Move{owner, *last, most->first, most->second.size(), least->second.size(), owned.size()});
  }
  return moves;
}

namespace {

struct Settings {
  client::ControllerHostOptions host;
  Duration poll_interval = std::chrono::seconds(30);
  Duration retry_period = std::chrono::minutes(10);

  void add_to(runtime::Flags& flags) {
    host.add_to(flags);
    flags.add("poll-interval", poll_interval, "how often to look; at most one pod of an owner moves each time");
    flags.add("retry-period", retry_period, "how long an owner is left alone whose pod the scheduler put back where it was");
  }
};

class Spreader {
 public:
  Spreader(Runtime& runtime, client::ControllerHost& host, Settings settings)
      : runtime_(runtime),
        host_(host),
        settings_(std::move(settings)),
        informers_(host.client()),
        nodes_(informers_.informer(client::types::nodes)),
        pods_(informers_.informer(client::types::pods)) {
    host.metrics().describe("controller_pod_spreader_moves_total", "Pods evicted so that they start on another node, by result.");
  }

  bool has_synced() const { return informers_.has_synced(); }

  Task<void> watch() {
    runtime::StopState& stop = co_await runtime::CurrentStop();
    runtime::TaskGroup tasks(stop);
    informers_.start(tasks);
    co_await tasks.join();
  }

  Task<void> lead() {
    co_await informers_.wait_until_synced();
    for (ErrorBackoff backoff(settings_.poll_interval, 2 * settings_.poll_interval);;) {
      const auto done = co_await run_reconcile(runtime_, host_.metrics(), "pod-spreader", reconcile());
      if (done) backoff.reset();
      const Duration wait = done ? settings_.poll_interval : backoff.next(runtime_.random());
      co_await runtime_.sleep_for(wait);
    }
  }

 private:
  struct Last {
    std::size_t difference;  ///< before the pod was evicted
    std::size_t owned;
    Instant at;
  };

  static std::vector<ObjectPointer> objects(const client::Informer& informer) {
    std::vector<ObjectPointer> all;
    for (const auto& [key, object] : informer.store().objects()) all.push_back(object);
    return all;
  }

  /// An eviction whose response was lost counts as a move if its pod is gone.
  void count_unanswered() {
    if (unanswered_.empty()) return;
    for (const auto& [key, pod] : pods_.store().objects()) {
      if (!client::is_deleting(*pod)) unanswered_.erase(client::uid_of(*pod));
    }
    for (const auto& [uid, move] : std::exchange(unanswered_, {})) last_[move.first] = move.second;
  }

  /// Forgets the last move of each owner that has all its pods and is balanced. A later imbalance does not mean that the scheduler undid
  /// the move.
  void forget_successes(const std::vector<Move>& moves) {
    std::erase_if(last_, [&](const auto& entry) {
      const auto& [owner, last] = entry;
      if (std::any_of(moves.begin(), moves.end(), [&](const Move& move) { return move.owner == owner; })) return false;
      std::size_t ready = 0;
      for (const auto& [key, pod] : pods_.store().objects()) {
        if (owner_of(*pod) != owner || client::is_pod_finished(*pod)) continue;
        if (client::is_deleting(*pod)) return false;  // no move is planned meanwhile, however uneven the pods are
        ready += client::is_pod_ready(*pod) ? 1 : 0;
      }
      return ready >= last.owned;
    });
  }

  Task<runtime::Result<void>> reconcile() {
    std::vector<Move> moves = find_moves(objects(nodes_), objects(pods_));
    count_unanswered();
    forget_successes(moves);
    runtime::Result<void> outcome = runtime::success();
    for (Move& move : moves) co_await consider(std::move(move), outcome);
    co_return outcome;
  }

  /// @param outcome  receives the error of a failed eviction; a disruption budget's refusal is not an error
  Task<void> consider(Move move, runtime::Result<void>& outcome) {
    const std::size_t difference = move.most - move.least;
    if (const auto last = last_.find(move.owner); last != last_.end()) {
      const Duration since = runtime_.now() - last->second.at;
      const bool in_vain = difference >= last->second.difference;
      const bool successor_is_due = move.owned < last->second.owned;
      if ((in_vain || successor_is_due) && since < settings_.retry_period) co_return;
    }
    client::DeleteOptions exactly;
    exactly.uid = client::uid_of(move.pod);
    auto evicted = co_await host_.client().evict(client::namespace_of(move.pod), client::name_of(move.pod), exactly);
    const bool forbidden = !evicted && evicted.error().http_status == 429;
    host_.metrics().count("controller_pod_spreader_moves_total", {{"result", evicted ? "evicted" : forbidden ? "budget" : "error"}});
    if (!evicted && !forbidden) unanswered_[client::uid_of(move.pod)] = {move.owner, Last{difference, move.owned, runtime_.now()}};
    if (!evicted && !forbidden) outcome = evicted.error();
    if (!evicted) co_return;  // retried at the next reconcile
    last_[move.owner] = Last{difference, move.owned, runtime_.now()};
    host_.events().record(
        move.pod, client::types::pods, client::EventType::normal, "PodSpread",
        move.from + " has " + std::to_string(move.most) + " pods of " + move.owner + ", another node " + std::to_string(move.least));
  }

  Runtime& runtime_;
  client::ControllerHost& host_;
  Settings settings_;
  client::InformerSet informers_;
  client::Informer& nodes_;
  client::Informer& pods_;
  std::map<std::string, Last> last_;  ///< by owner
  std::map<std::string, std::pair<std::string, Last>> unanswered_;  ///< owner and move, by the pod's UID
};

}  // namespace

Task<int> pod_spreader_main(Runtime& runtime, std::vector<std::string> arguments) {
  Settings settings;
  runtime::Flags flags("pod-spreader", "Moves pods to nodes that came back or are new.");
  settings.add_to(flags);
  try {
    if (!flags.parse(arguments)) co_return 0;
  } catch (const UsageError& bad) {
    co_return runtime::command_failed(runtime, bad.what());
  }
  if (settings.poll_interval <= Duration::zero()) co_return runtime::command_failed(runtime, "--poll-interval must be more than 0");
  auto kubeconfig = client::kubeconfig_of(runtime, settings.host.kubeconfig);
  if (!kubeconfig) co_return runtime::command_failed(runtime, kubeconfig.error().message);
  client::ControllerHost host(runtime, "pod-spreader", std::move(kubeconfig.value()), settings.host);
  Spreader spreader(runtime, host, settings);
  host.add_ready_check("synced",
                       [&spreader] { return spreader.has_synced() ? std::string() : std::string("nodes and pods are not listed yet"); });
  std::function<Task<void>()> watch = [&spreader] { return spreader.watch(); };
  std::function<Task<void>()> lead = [&spreader] { return spreader.lead(); };
  co_return co_await host.run(std::move(watch), std::move(lead));
}

}  // namespace skidpad::controllers::pod_spreader
