#include "harness/operators/baseline/turnover.hpp"

#include "harness/history/controller_calls.hpp"
#include "harness/operators/baseline/plain_state.hpp"

namespace skidpad::operators {

std::map<std::string, Lifetimes> turnover_of(const check::Observed& run, const Learned& learned) {
  using history::ObjectLife;
  std::set<std::string> handled;  ///< "RESOURCE NAMESPACE", where controllers under test create or delete
  bool makes_pods = false;
  for (const auto* const call : run.all<history::ControllerCall>()) {
    makes_pods = makes_pods || (call->verb == "create" && call->resource == "pods" && call->subresource.empty());
    if (call->is_change() && call->verb != "update" && (call->verb != "patch" || call->status == 201)) {
      handled.insert(call->resource + (call->group.empty() ? "" : "." + call->group) + " " + call->namespace_name);
    }
  }
  std::map<std::string, Lifetimes> turnover;
  std::set<std::string> removed, deleted, left_out, jobs;  ///< UIDs
  for (const ObjectLife* const life : run.all<ObjectLife>()) {
    const bool is_created = life->change == ObjectLife::created, is_handled = handled.contains(life->resource + " " + life->namespace_name);
    if (life->change == ObjectLife::removed) removed.insert(life->uid);
    if (life->resource.ends_with("jobs.batch")) jobs.insert(life->uid);
    if (is_created && (removed.contains(life->owner_uid) || left_out.contains(life->owner_uid) || jobs.contains(life->owner_uid))) {
      left_out.insert(life->uid);
    }
    // A DaemonSet replaces its pod for as long as the node exists. So a controller that clears a node races with the DaemonSet, and with
    // the collector of mirror pods.
    if (life->resource == "pods" && life->namespace_name == "kube-system" && !life->owner_uid.empty() && !makes_pods) continue;
    if (left_out.contains(life->uid) || (!is_handled && is_bookkeeping(life->resource, life->namespace_name)) ||
        (!is_created && !deleted.insert(life->uid).second)) {
      continue;
    }
    Lifetimes& turns = turnover[(is_created ? "created " : "deleted ") +
                                learned.object_pattern(life->resource, life->namespace_name, life->name, life->generate_name)];
    turns.lives.push_back(life);
    turns.are_replicas = turns.are_replicas && life->resource == "pods" && !life->owner_uid.empty() && !is_handled;
  }
  return turnover;
}

std::optional<Duration> period_of(const Lifetimes& turns, const check::Observed& run) {
  std::optional<Duration> period;
  for (const auto* const rest : run.all<history::Rested>()) {
    std::vector<Duration> times;
    for (const history::ObjectLife* const life : turns.lives) {
      if (life->step == rest->step && life->time <= rest->time) times.push_back(life->time);
    }
    Duration pause{};
    for (std::size_t index = 1; index < times.size(); ++index) pause = std::max(pause, times[index] - times[index - 1]);
    if (times.size() > 1 && rest->time - times.back() < pause * 5 / 4) {
      period = std::min(period.value_or(Duration::max()), (times.back() - times.front()) / (std::ssize(times) - 1));
    }
  }
  return period;
}

}  // namespace skidpad::operators
