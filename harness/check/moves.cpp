#include "harness/check/moves.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/gauges.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/workload_spread.hpp"
#include "harness/history/spread_patience.hpp"

namespace skidpad::check {

using runtime::bool_at;
using runtime::text_at;

namespace {

/// After an outage the spreader's watch may be this slow to come back.
constexpr Duration informers_rest = std::chrono::minutes(1);

struct Move {
  std::string pod, node;
  Duration time{};
  bool is_in_vain = false;  ///< its successor is on the same node
};

std::string last_part(const std::string& subject) { return subject.substr(subject.rfind('/') + 1); }

}  // namespace

ConductResult check_moves(const history::RunRecord& record) {
  struct Pods {
    std::set<std::string> there, placed, taken;
    std::map<std::string, Duration> unready_since;
    std::size_t most = 0;
    std::optional<std::pair<std::string, Duration>> missing;  ///< the pod that left last, and when, while no new one has come
    std::optional<Move> last;                                 ///< while nothing else has changed since
  };
  struct Pair {
    std::string first, second;
    Duration from, to;
    const char* what;  ///< of the first
  };
  std::map<std::string, Pods> deployments;
  std::vector<Pair> pairs;  ///< of pods that left one after the other, and nothing came of the first
  std::vector<Pair> beside_unready;  ///< the second left while the first was of no use
  std::set<std::string> open_nodes;
  std::map<std::string, Duration> said_moved;  ///< pods by name, of which a controller said so
  std::map<std::string, std::optional<Duration>> left;  ///< all pods by name: when each began to
  const Duration end = begin_of_cleanup(record);
  std::size_t faults = 0;
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind == history::event_kind::kubernetes_event && text_at(event.fields, {"reason"}) == "PodSpread") said_moved.try_emplace(last_part(event.subject), event.time);
    faults += event.kind == history::event_kind::fault_injected;
    if (event.kind != history::event_kind::object) continue;
    const bool gone = text_at(event.fields, {"change"}) == "deleted";
    if (event.subject.starts_with("Node/")) {
      const std::string node = event.subject.substr(std::string_view("Node/").size());
      if (!gone && bool_at(event.fields, {"healthy"}) && !bool_at(event.fields, {"unschedulable"})) open_nodes.insert(node);
      else open_nodes.erase(node);
      for (auto& [name, pods] : deployments) pods.last.reset();
    } else if (event.subject.starts_with("Pod/") && text_at(event.fields, {"layer"}) == "workload") {
      Pods& pods = deployments[deployment_of(event.subject)];
      const bool leaves = gone || bool_at(event.fields, {"deleting"});
      const std::string node = text_at(event.fields, {"node"}), phase = text_at(event.fields, {"phase"});
      const bool has_ended = phase == "Failed" || phase == "Succeeded";  // nobody waits for it to be Ready
      const bool is_newly_placed = !node.empty() && pods.placed.insert(event.subject).second;
      if (is_newly_placed && !leaves && pods.last) pods.last->is_in_vain = node == pods.last->node;
      if (leaves || has_ended || bool_at(event.fields, {"healthy"})) pods.unready_since.erase(event.subject);
      else pods.unready_since.try_emplace(event.subject, event.time);
      if (leaves && pods.there.erase(event.subject) > 0 && open_nodes.contains(node)) {
        for (const auto& [other, since] : pods.unready_since) beside_unready.push_back({last_part(other), last_part(event.subject), since, event.time, "was not Ready"});
        const auto last = std::exchange(pods.last, Move{last_part(event.subject), node, event.time});
        if (last && last->is_in_vain) pairs.push_back({last->pod, pods.last->pod, last->time, event.time, "had just been put back"});
        pods.taken.insert(event.subject);
        if (const auto before = std::exchange(pods.missing, std::pair(last_part(event.subject), event.time))) pairs.push_back({before->first, pods.missing->first, before->second, event.time, "had no successor yet"});
      }
      std::optional<Duration>& since = left[last_part(event.subject)];
      if (leaves) since = since.value_or(event.time);
      else if (pods.there.insert(event.subject).second) pods.missing.reset();
      pods.most = std::max(pods.most, pods.there.size());
    }
  }
  ConductResult result{Verdict::not_applicable, "no pod was taken from a node that was well"};
  for (const auto& [deployment, pods] : deployments) {
    if (pods.taken.empty()) continue;
    const std::size_t allowed = pods.most * (faults + 1);
    if (result.verdict == Verdict::not_applicable) result = {Verdict::pass, counted(pods.taken.size(), "pod") + " of " + deployment + " taken from nodes that were well, at most " + std::to_string(allowed) + " allowed"};
    if (pods.taken.size() <= allowed) continue;
    result.verdict = Verdict::fail;
    result.evidence.push_back(counted(pods.taken.size(), "pod") + " of " + deployment + " taken from nodes that were well, where it has " + std::to_string(pods.most) + " and there were " + counted(faults, "fault"));
  }
  const std::vector<Disturbance> unseen = times_of(record, [](const history::FaultInterval& fault) { return fault.process == "kube_apiserver" || fault.effects.has(history::Effect::member_hit); });
  for (const auto& [pod, time] : said_moved) {
    if (!left.contains(pod) || longest_calm(unseen, time, left.at(pod).value_or(end)) <= time_to_look(record)) continue;
    result.verdict = Verdict::fail;
    result.evidence.push_back("at " + describe(time) + ": " + pod + " was said to have been moved, and it stayed");
  }
  const std::vector<Duration> elections = handovers(record, "pod-spreader");
  const std::vector<Disturbance> misled = both(unseen, times_of(record, [](const history::FaultInterval& fault) { return fault.process == "pod_spreader"; }));  // we, or it
  const auto blame = [&result](const Pair& pair) {
    result.verdict = Verdict::fail;
    result.evidence.push_back("at " + describe(pair.to) + ": " + pair.second + " was moved, though " + pair.first + " " + pair.what);
  };
  const std::vector<Disturbance> hindered = hindrances(record, [](const history::FaultInterval& fault) { return fault.kind == "drain_node"; });
  for (const Pair& pair : beside_unready) {
    if (said_moved.contains(pair.second) && pair.to - pair.from > time_to_look(record) && !overlaps(hindered, pair.from - informers_rest, pair.to)) blame(pair);
  }
  for (const Pair& pair : pairs) {
    const bool is_anothers = std::any_of(elections.begin(), elections.end(), [&](Duration time) { return pair.from <= time && time <= pair.to + heard_late_max; });
    const bool has_waited = 2 * (pair.to - pair.from) > history::spread_retry(record.header.timers);
    if (!said_moved.contains(pair.first) || !said_moved.contains(pair.second) || is_anothers || has_waited || overlaps(misled, pair.from - time_to_look(record), pair.to)) continue;
    blame(pair);
  }
  if (!result.evidence.empty()) result.reason = result.evidence.front();
  return result;
}

const GuaranteeType guarantee::moves_bounded{
    .name = "moves_bounded",
    .claim = "Nobody took pods from nodes that were well again and again, moved one before the last had a successor, soon after it was put back or while another was not Ready, or told of a move that never was",
    .judge = of_record<check_moves>};

}  // namespace skidpad::check
