#include "harness/check/lost_nodes.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using runtime::bool_at;
using runtime::Duration;
using runtime::text_at;

/// Who claims that a node serves, and since when that is not so.
class NodeClaims {
 public:
  NodeClaims(Duration grace, std::vector<Disturbance> hindered) : grace_(grace), hindered_(std::move(hindered)) {}

  void take(const Event& event) {
    now_ = event.time;
    if (event.kind == history::event_kind::object && event.subject.starts_with("Node/")) take_node(event);
    if (event.kind == history::event_kind::object && event.subject.starts_with("Pod/") && text_at(event.fields, {"layer"}) == "workload") {
      const bool ready = text_at(event.fields, {"change"}) != "deleted" && bool_at(event.fields, {"healthy"});
      claim(event.subject, ready ? std::set<std::string>{text_at(event.fields, {"node"})} : std::set<std::string>());
    }
    if (event.kind == endpoints_event) {
      std::set<std::string> nodes;
      for (const Json& node : runtime::list_at(event.fields, {"nodes"})) nodes.insert(node.get<std::string>());
      claim(event.subject, std::move(nodes));
    }
  }
  void end(Duration now) {
    now_ = now;
    for (auto& [who, nodes] : claims_)
      for (const std::string& node : nodes) settle(who, node);
  }

  std::vector<std::string> evidence;
  bool was_any_lost = false;

 private:
  void take_node(const Event& event) {
    const std::string node = event.subject.substr(std::string_view("Node/").size());
    // Pods of a Node that is no more are for the garbage collector.
    const bool gone = text_at(event.fields, {"change"}) == "deleted", ready = bool_at(event.fields, {"healthy"});
    const auto lost = lost_since_.find(node);
    // Kubernetes marks pods only when their node goes from Ready to silent, not when its kubelet says that it is not Ready.
    if (gone || ready) has_spoken_.erase(node);
    else if (text_at(event.fields, {"ready"}) == "False") has_spoken_.insert(node);
    if (!gone && !ready && lost == lost_since_.end() && !has_spoken_.contains(node)) {
      lost_since_[node] = now_;
      was_any_lost = true;
    }
    if ((!gone && !ready) || lost == lost_since_.end()) return;
    for (const auto& [who, nodes] : claims_)
      if (nodes.contains(node)) settle(who, node);
    lost_since_.erase(lost);
  }

  void claim(const std::string& who, std::set<std::string> nodes) {
    std::set<std::string>& before = claims_[who];
    for (const std::string& node : before)
      if (!nodes.contains(node)) settle(who, node);
    for (const std::string& node : nodes)
      if (!before.contains(node)) since_[{who, node}] = now_;
    before = std::move(nodes);
  }

  /// The claim ends, or the node's absence does.
  void settle(const std::string& who, const std::string& node) {
    const auto lost = lost_since_.find(node);
    if (lost == lost_since_.end()) return;
    const Duration wrong_since = std::max(lost->second, since_[{who, node}]);
    if (longest_calm(hindered_, wrong_since, now_) > grace_)
      evidence.push_back("from " + describe(wrong_since) + " to " + describe(now_) + " " + who + (who.starts_with("Pod/") ? " was Ready on " : " had ready endpoints on ") + node + ", which was not");
  }

  Duration grace_;
  std::vector<Disturbance> hindered_;  ///< the controller-manager; the next one begins anew
  Duration now_{};
  std::map<std::string, Duration> lost_since_;
  std::set<std::string> has_spoken_;  ///< nodes that said Ready=False, and have not been Ready since
  std::map<std::string, std::set<std::string>> claims_;
  std::map<std::pair<std::string, std::string>, Duration> since_;
};

}  // namespace

runtime::Duration lost_node_grace(const history::Timers& timers) {
  return timers.leader_lease_duration + 2 * timers.leader_retry_period + 2 * timers.node_monitor_period + timers.node_monitor_grace_period;
}

ConductResult check_lost_nodes(const history::RunRecord& record) {
  // That a controller-manager stays away is no excuse: another is to take over.
  const auto hits_manager = [](const history::FaultInterval& fault) { return fault.process == "kube_controller_manager"; };
  std::vector<Disturbance> takeovers = times_of(record, hits_manager);
  for (Disturbance& takeover : takeovers) takeover.end = takeover.begin;
  NodeClaims claims(lost_node_grace(record.header.timers), both(std::move(takeovers), hindrances(record, hits_manager)));
  const runtime::Duration end = begin_of_cleanup(record);
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    claims.take(event);
  }
  claims.end(end);
  if (!claims.was_any_lost) return {Verdict::not_applicable, "no node fell silent"};
  if (claims.evidence.empty()) return {Verdict::pass, "no pod was Ready and no endpoint ready on a lost node for more than " + describe(lost_node_grace(record.header.timers))};
  std::string reason = claims.evidence.front();
  return {Verdict::fail, std::move(reason), std::move(claims.evidence)};
}

const GuaranteeType guarantee::lost_nodes_serve_nothing{
    .name = "lost_nodes_serve_nothing",
    .claim = "No pod stayed Ready, and no endpoint ready, on a node that had fallen silent",
    .meaning = "no pod is Ready and no Service sends requests to a node that has fallen silent",
    .judged = Judged::when_asked,
    .judge = [](const JudgedRun& run) { return by_absence(check_lost_nodes(run.record)); }};

}  // namespace skidpad::check
