#include "harness/check/conduct/own_healing.hpp"

#include "harness/check/describe.hpp"
#include "harness/check/tolerances.hpp"

namespace skidpad::check {
namespace {

using namespace std::chrono_literals;
using history::ConductAsked;

/// The history of each node since it was first Ready.
class NodeLives {
 public:
  explicit NodeLives(const Observed& run) {
    for (const Seen& event : run.events) {
      if (const auto* const marks = event.as<history::NodeMarks>()) marks_[marks->subject].push_back(marks);
      const ObjectSeen* const node = event.node();
      if (node == nullptr || (!node->is_healthy() && !lives_.contains(node->name()))) continue;
      Life& life = lives_[node->name()];
      if (life.states.empty()) joins_.insert(event.time);
      life.states.push_back(node);
      life.absences.set(event.time, !node->is_healthy());
    }
  }

  /// Null before it was first Ready.
  const ObjectSeen* state(const std::string& node, Duration time) const {
    return lives_.contains(node) ? last_by(lives_.at(node).states, time) : nullptr;
  }
  bool had_mark(const std::string& node, const std::string& mark, Duration time) const {
    const history::NodeMarks* const seen = marks_.contains(node) ? last_by(marks_.at(node), time) : nullptr;
    return seen != nullptr && std::ranges::count(seen->marks, mark) > 0;
  }
  /// The last absence that touches the time. One that never ends lasts to Duration::max().
  std::optional<Interval> absence(const std::string& node, Interval time) const {
    std::optional<Interval> found;
    for (const Interval one : lives_.at(node).absences.until(Duration::max())) found = one.touches(time) ? one : found;
    return found;
  }
  /// A controller may see a change a little before or after the harness does.
  std::optional<Interval> absence_near(const std::string& node, Duration time) const {
    return absence(node, {time - heard_late_max, time + 500ms});
  }

  /// Workers that failed after this node count only once the healer must have seen their failure.
  void count_unhealthy(OwnRemediation& one) const {
    const Duration known_by = one.started - std::min(one.away.value_or(healer_call_delay), healer_call_delay);
    for (const auto& [name, life] : lives_) {
      const ObjectSeen* const node = state(name, one.started);
      if (name != one.node && (node == nullptr || node->is_deleted() || !node->worker)) continue;
      const auto away = absence(name, {one.started, one.started});
      ++one.nodes_known;
      one.nodes_unhealthy += name == one.node || (away && away->begin <= known_by && away->end > one.started + 500ms);
    }
  }
  /// When the next new node became Ready. Each new node counts as the replacement of only one other.
  std::optional<Duration> take_replacement(Duration after) {
    const auto next = joins_.upper_bound(after);
    return next == joins_.end() ? std::nullopt : std::optional(joins_.extract(next).value());
  }

 private:
  template <class T>
  static const T* last_by(const std::vector<const T*>& events, Duration time) {
    const auto after = std::ranges::upper_bound(events, time, {}, &T::time);
    return after == events.begin() ? nullptr : *std::prev(after);
  }

  struct Life {
    std::vector<const ObjectSeen*> states;
    Periods absences;
  };
  std::map<std::string, Life> lives_;
  std::map<std::string, std::vector<const history::NodeMarks*>> marks_;
  std::multiset<Duration> joins_;
};

struct NodeAction {
  Duration time{};
  std::string node, by, what;
};
constexpr char through_provider[] = "a request to the machine provider";

/// "" if the call does nothing to the node. Application operators also evict pods and name objects after nodes, so those calls count only
/// for a declared healer.
std::string action_in(const ControllerCall& call, const std::string& node, bool is_declared, const NodeLives& nodes) {
  if (call.resource == "nodes" && call.group.empty()) {
    const auto added = std::ranges::find_if(call.marks, [&](const std::string& mark) { return !nodes.had_mark(node, mark, call.sent()); });
    return call.verb == "delete" ? call.in_words() : added != call.marks.end() ? *added : "";
  }
  if (call.subresource == "eviction") return is_declared ? call.in_words() : "";
  if (call.verb != (call.resource == "pods" ? "delete" : "create")) return "";
  const bool is_remedy = std::ranges::any_of(std::array{"remediation", "fenc", "reboot", "repair"},
                                             [&call](const char* word) { return call.resource.find(word) != std::string::npos; });
  return is_remedy || (is_declared && nodes.absence_near(node, call.sent())) ? call.in_words() : "";
}

std::vector<NodeAction> node_actions(const std::vector<CallRecord>& controllers, const history::MachineActions* machines,
                                     const NodeLives& nodes) {
  std::vector<NodeAction> actions;
  for (const CallRecord& controller : controllers) {
    for (const ControllerCall* const call : controller.calls) {
      const std::string& node = call->resource == "nodes" && call->group.empty() ? call->name : call->about_node;
      if (!call->is_change() || nodes.state(node, call->sent()) == nullptr) continue;
      if (std::string what = action_in(*call, node, controller.asked.heals_nodes, nodes); !what.empty()) {
        actions.push_back({call->sent(), node, controller.name, std::move(what)});
      }
    }
  }
  if (machines != nullptr && !machines->shared) {
    for (const auto& action : machines->actions) {
      const Duration time = ConductAsked::span(action.at_ms);
      if (nodes.state(action.machine, time) != nullptr) actions.push_back({time, action.machine, through_provider, action.what});
    }
  }
  std::ranges::stable_sort(actions, {}, &NodeAction::time);
  return actions;
}

OwnRemediation remediation_begun_by(const NodeAction& action, Duration grace, NodeLives& nodes) {
  OwnRemediation one{{.node = action.node, .started = action.time}, action.by + ": " + action.what};
  const ObjectSeen& node = *nodes.state(action.node, action.time);
  one.is_unwanted = node.is_deleted() || node.wish == "replace";
  std::optional<Interval> absence = nodes.absence_near(action.node, action.time);
  if (absence) one.away = std::max(std::min(action.time, absence->end) - absence->begin, Duration::zero());
  else absence = nodes.absence(action.node, {action.time, action.time + 2 * grace});
  if (absence) one.ended = absence->end == Duration::max() ? nodes.take_replacement(action.time) : absence->end;
  one.finished = one.ended.has_value();
  if (one.finished) one.ended = std::max<Duration>(*one.ended - 200ms, one.started);  // the healer may have seen it first
  nodes.count_unhealthy(one);
  return one;
}

std::vector<OwnRemediation> remediations_in(const std::vector<NodeAction>& actions, Duration grace, NodeLives& nodes) {
  std::vector<OwnRemediation> all;
  std::map<std::string, std::size_t> latest;
  for (const NodeAction& action : actions) {
    const auto goes_on = [&](const OwnRemediation& one) {
      const auto absence = nodes.absence_near(action.node, action.time);
      return absence ? absence->begin <= *one.ended + 500ms : action.time <= *one.ended + healer_last_steps;
    };
    if (!latest.contains(action.node) || !goes_on(all[latest[action.node]])) {
      latest[action.node] = all.size();
      all.push_back(remediation_begun_by(action, grace, nodes));
    }
    if (OwnRemediation& one = all[latest[action.node]]; !one.finished) one.ended = action.time + grace;
  }
  return all;
}

/// Of several controllers that declare the same limit, the strictest counts.
void take_healer_limits(const Observed& run, const std::vector<CallRecord>& controllers, OwnHealing& healing) {
  std::set<std::int64_t> waits, fuses, at_once;
  for (const CallRecord& controller : controllers) {
    if (controller.asked.unhealthy_after_ms) waits.insert(*controller.asked.unhealthy_after_ms);
    if (controller.asked.max_unhealthy) fuses.insert(*controller.asked.max_unhealthy);
    if (controller.asked.at_once) at_once.insert(*controller.asked.at_once);
  }
  healing.unhealthy_after = ConductAsked::span(waits.empty() ? 0 : *waits.rbegin());
  healing.max_unhealthy = std::max<std::int64_t>(1, fuses.empty() ? run.topology("workers").value_or(0) / 2 : *fuses.begin());
  healing.at_once = at_once.empty() ? 1 : *at_once.begin();
  if (!healing.has_healer) return;
  const auto origin = [](const std::set<std::int64_t>& declared) { return declared.empty() ? " (default)" : ""; };
  healing.notes.push_back("your node healer is judged by max_unhealthy " + std::to_string(healing.max_unhealthy) + origin(fuses) +
                          ", at_once " + std::to_string(healing.at_once) + origin(at_once) +
                          (waits.empty() ? "; how long it waits is not judged without unhealthy_after"
                                         : " and unhealthy_after " + describe(healing.unhealthy_after)));
}

}  // namespace

OwnHealing own_healing(const Observed& run) {
  const std::vector<CallRecord> controllers = call_records(run);
  if (controllers.empty()) return {};
  NodeLives nodes(run);
  const auto* const machines = run.last<history::MachineActions>();
  std::vector<NodeAction> actions = node_actions(controllers, machines, nodes);
  OwnHealing healing{.has_controllers = true, .gap = machines == nullptr ? "the machine provider's record was not read" : ""};
  healing.has_healer =
      std::ranges::any_of(actions, [&nodes](const NodeAction& action) { return nodes.absence_near(action.node, action.time).has_value(); });
  for (const CallRecord& controller : controllers) {
    healing.has_healer = healing.has_healer || controller.asked.heals_nodes || controller.asked.unhealthy_after_ms;
    if (!controller.gap.empty()) healing.gap = controller.gap;
  }
  take_healer_limits(run, controllers, healing);
  if (healing.has_healer) {
    healing.remediations = remediations_in(actions, run.timers.node_monitor_grace_period, nodes);
  } else if (!actions.empty()) {
    healing.notes.push_back("actions on Ready nodes, such as " + actions.front().node + " (" + actions.front().by + ": " +
                            actions.front().what + "), are not judged without heals_nodes");
  }
  if (machines != nullptr && machines->shared && !machines->actions.empty()) {
    healing.notes.emplace_back(
        "requests to the machine provider are not judged as your controllers', because bundled controllers make them, too");
  }
  return healing;
}

}  // namespace skidpad::check
