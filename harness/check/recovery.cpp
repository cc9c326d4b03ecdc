#include "harness/check/recovery.hpp"

#include <algorithm>

#include "harness/check/judged_run.hpp"
#include "harness/check/plane_moves.hpp"
#include "harness/check/remediations.hpp"
#include "harness/history/object_events.hpp"
#include "harness/history/object_states.hpp"

namespace skidpad::check {
namespace {

/// What well-known Kubernetes events tell about a recovery. The reasons are those of the real components and of our controllers.
struct KnownReason {
  std::string_view reason;
  std::string_view layer;
  Phase phase;
};
constexpr KnownReason known_reasons[] = {
    {"NodeNotReady", "nodes", Phase::detected},
    {"RemediationStarted", "nodes", Phase::decided},
    {"TaintManagerEviction", "workload", Phase::decided},
    {"MachineCreated", "nodes", Phase::acted},
    {"LeaderElection", "controllers", Phase::acted},
};

class LayerTracker {
 public:
  explicit LayerTracker(std::string layer) { recovery_.layer = std::move(layer); }

  void object(const ObjectSeen& event, bool after_fault) {
    const bool deleted = event.is_deleted(), added = event.change == "added", judged = event.healthy.has_value(), healthy = event.is_healthy();
    const bool was_healthy = healthy_.contains(event.subject);
    // A Lease that changes hands is a controller that took over.
    const std::string& holder = event.holder;
    if (!holder.empty()) {
      std::string& known = holders_[event.subject];
      if (after_fault && !known.empty() && known != holder) {
        note(Phase::acted, event.time, event.subject + " taken over by " + holder);
        note(Phase::converged, event.time, event.subject + " taken over by " + holder);
      }
      known = holder;
    }
    if (deleted || event.deleting) present_.erase(event.subject);
    else if (judged) present_.insert(event.subject);
    if (healthy) healthy_.insert(event.subject);
    else healthy_.erase(event.subject);
    if (after_fault) {
      if (was_healthy && !healthy) note(Phase::detected, event.time, event.subject + (deleted ? " deleted" : " no longer healthy"));
      if (event.deleting) note_if_detected(Phase::decided, event.time, event.subject + " is being deleted");
      if (added) note_if_detected(Phase::acted, event.time, event.subject + " created");
    }
    if (judged || deleted || was_healthy) set_level(event.time, std::ssize(healthy_) + scaled_away_, after_fault, event.subject);
  }

  void level(const Level& event, bool after_fault) {
    if (!after_fault) stated_wanted_ = event.wanted;
    else if (recovery_.layer == "workload") scaled_away_ = std::max<std::int64_t>(recovery_.wanted - event.wanted, 0);
    set_level(event.time, event.healthy + scaled_away_, after_fault, event.subject);
  }

  /// The planes have moved: from now on the layer is whole when all that it has now are healthy.
  void resize(Duration time) {
    scaled_away_ = recovery_.wanted - std::ssize(present_);
    set_level(time, std::ssize(healthy_) + scaled_away_, true, recovery_.layer);
  }
  /// The same for a layer that states its size.
  void resize(const Level& event) { scaled_away_ = recovery_.wanted - event.wanted; }

  void fault_begins() {
    recovery_.wanted = std::max(level_, stated_wanted_.value_or(0));
    recovery_.lowest = level_;
  }
  /// A fault during the bootstrap comes before there is anything to lose: what is there at the next one counts.
  void another_fault_begins() {
    if (recovery_.wanted == 0) fault_begins();
  }

  /// The first time a phase is reached counts.
  void note(Phase phase, Duration time, std::string evidence) { recovery_.milestones.try_emplace(phase, Milestone{time, std::move(evidence)}); }
  void state(Phase phase, Duration time, std::string evidence) { stated_[phase] = Milestone{time, std::move(evidence)}; }

  LayerRecovery finish() {
    for (auto& [phase, milestone] : stated_) recovery_.milestones[phase] = std::move(milestone);
    recovery_.last = level_;
    recovery_.disturbed = recovery_.lowest < recovery_.wanted || recovery_.milestones.contains(Phase::acted) || !stated_.empty();
    if (!recovery_.disturbed) recovery_.milestones.clear();
    return std::move(recovery_);
  }

 private:
  void note_if_detected(Phase phase, Duration time, std::string evidence) {
    if (recovery_.milestones.contains(Phase::detected)) note(phase, time, std::move(evidence));
  }

  void set_level(Duration time, std::int64_t level, bool after_fault, const std::string& subject) {
    const std::int64_t before = level_;
    level_ = level = std::max<std::int64_t>(level, 0);
    if (recovery_.levels.empty() || recovery_.levels.back().second != level) recovery_.levels.emplace_back(time, level);
    if (!after_fault) return;
    const std::string of_wanted = std::to_string(level) + " of " + std::to_string(recovery_.wanted) + " healthy";
    recovery_.lowest = std::min(recovery_.lowest, level);
    if (level < recovery_.wanted) {
      note(Phase::detected, time, subject + ": " + of_wanted);
      recovery_.milestones.erase(Phase::redundancy_back);  // whole again counts only if it stays so
    }
    if (level > before && recovery_.lowest < recovery_.wanted) {
      note(Phase::converged, time, subject + " healthy, " + of_wanted);
      if (level >= recovery_.wanted) note(Phase::redundancy_back, time, subject + " healthy, " + of_wanted);
    }
  }

  LayerRecovery recovery_;
  std::int64_t level_ = 0;
  std::int64_t scaled_away_ = 0;  ///< what a step or a move no longer wants, and is not missing; negative where a move has added some
  std::optional<std::int64_t> stated_wanted_;
  std::set<std::string> healthy_, present_;
  std::map<std::string, std::string> holders_;
  std::map<Phase, Milestone> stated_;
};

/// ": StatefulSet shop/db (1 of 2 ready): pod ..." for the layer of objects, and "" for the others.
std::string what_is_stuck(const JudgedRun& run, std::string_view layer) {
  if (layer != history::objects_layer) return "";
  std::string wrong;
  for (const Seen& event : run.events) {
    if (const Level* const level = event.level(layer)) wrong = level->unhealthy.empty() ? "" : ": " + level->unhealthy.begin()->second;
    if (const auto* const stuck = event.as<history::StuckObject>(); stuck != nullptr && !stuck->pods.empty() && wrong.ends_with(stuck->summary)) wrong += ": " + stuck->pods.front();
  }
  return wrong;
}

/// Steps add objects to the steady state and take others away. The layer is as large as it ever was, and lacks only those that are broken.
std::int64_t most_objects(const JudgedRun& run) {
  std::int64_t most = 0;
  for (const Seen& event : run.events) {
    if (const Level* const level = event.level(history::objects_layer)) most = std::max(most, level->wanted);
  }
  return most;
}

Level among_objects(Level level, std::int64_t count) {
  level.healthy += count - std::exchange(level.wanted, count);
  return level;
}

/// Collects what was disturbed from the first fault on, and when the last of it came back.
class Return {
 public:
  /// What begins after the runner's last look at the steady state belongs to the run's own audit.
  Return(const JudgedRun& run, Recovery& recovery) : run_(run), recovery_(recovery), last_look_(run.phase("steady_state_after").value_or(run.end)) {}

  void follow_steady_state() {
    std::optional<Duration> since;
    const history::SteadyStateLook* broken = nullptr;
    std::optional<Duration> first_steady;  ///< after a fault during the cluster's creation
    for (const Seen& event : run_.events) {
      if (const FaultInterval* const fault = run_.fault_at(event)) {
        const bool has_waited = begins_wave(*fault) || (fault->trigger && fault->trigger->when == history::when_at_rest);
        if (has_waited && since) recovery_.pauses.push_back({std::max(*since, last_back_before(event.time)), event.time});
        if (const auto steady = std::exchange(first_steady, std::nullopt)) recovery_.pauses.push_back({std::clamp(last_back_before(event.time), *steady, event.time), event.time});
        since.reset();  // while that one waited for its moment, the cluster was looked at, too
      }
      const auto* const look = event.as<history::SteadyStateLook>();
      if (look != nullptr && look->subject == "before" && event.time > *recovery_.injected) first_steady = look->ok ? first_steady.value_or(event.time) : std::optional<Duration>();
      if (look == nullptr || look->subject != "after" || event.time < *recovery_.injected) continue;
      if (look->ok && broken != nullptr) disturbed_.push_back({broken->time, event.time});
      broken = look->ok ? nullptr : look;
      since = look->ok ? since.value_or(event.time) : std::optional<Duration>();
    }
    recovery_.steady_again = since;
    if (broken != nullptr) recovery_.missing.emplace_back("the steady state");
  }

  void follow(LayerRecovery& layer) {
    const auto& named = run_.expected.layers_restored;
    const auto wanted = layer.wanted - static_cast<std::int64_t>(layer.layer == "nodes" ? count_retired_workers(run_) : 0);
    Periods lacking;
    for (const auto& [time, level] : layer.levels) lacking.set(std::max(time, *recovery_.injected), level < wanted);
    layer.lacking = lacking.until(run_.end);
    std::erase_if(layer.lacking, [this](Interval time) { return time.end == *recovery_.injected && time.end < run_.end; });
    layer.is_whole = !lacking.is_open();
    layer.is_judged = !layer.levels.empty() && (named.empty() || layer.layer == history::objects_layer || std::ranges::count(named, layer.layer) > 0);
    if (!layer.is_judged) return;
    for (const Interval time : layer.lacking) (is_only_held(layer.layer, time) ? held_ : disturbed_).push_back(time);
    if (!layer.is_whole) recovery_.missing.push_back(layer.layer + " " + std::to_string(layer.last) + "/" + std::to_string(layer.wanted) + what_is_stuck(run_, layer.layer));
    // Another instance took a Lease over, though no pod was seen to fail.
    if (const auto led = layer.milestones.find(Phase::converged); led != layer.milestones.end() && layer.lacking.empty()) disturbed_.push_back({led->second.time, led->second.time});
  }

  void follow(const ProbeSummary& probe) {
    for (const Gap& gap : probe.gaps) {
      if (gap.end >= *recovery_.injected) disturbed_.push_back({gap.begin, gap.end});
      if (!gap.ended) recovery_.missing.push_back("probe " + probe.probe + (probe.is_users ? " (" + gap.last_error + ")" : ""));
    }
  }

  void follow_subjects() {
    const LayerRecovery* const objects = find_layer(recovery_, history::objects_layer);
    for (const auto& [id, subject] : run_.subjects) {
      if (!subject.last().required) continue;
      disturbed_.insert(disturbed_.end(), subject.degraded.begin(), subject.degraded.end());
      for (const auto* const exit : subject.exits) disturbed_.push_back({exit->time, exit->time});
      if (subject.last().is_degraded() && (objects == nullptr || objects->is_whole)) recovery_.missing.push_back(subject_title(id));
    }
    for (const auto* const relapse : run_.relapses) {
      disturbed_.push_back({relapse->time, relapse->time});
      const std::string title = subject_title(relapse->subject);
      const auto names_it = [&title](const std::string& missing) { return missing == title || missing.starts_with(title + " ("); };
      if (relapse->last && std::ranges::none_of(recovery_.missing, names_it)) recovery_.missing.push_back(title);
    }
  }

  void conclude() {
    if (last_back_before(last_look_) < *recovery_.injected) disturbed_ = held_;
    const Duration back = last_back_before(last_look_);
    recovery_.is_disturbed = back >= *recovery_.injected || !recovery_.missing.empty();
    if (!recovery_.is_disturbed || !recovery_.missing.empty()) return;
    recovery_.recovered = back;
    recovery_.recovery_time = recovery_.since_fault(back);
  }

 private:
  /// A fault was still in force when the layer lost members, and the scenario's steady state can do without them.
  bool is_only_held(std::string_view layer, Interval time) const {
    static const std::map<std::string_view, std::string_view> conditions{{"nodes", "nodes_ready"}, {"workload", "pods_ready"}, {"etcd", "etcd_healthy"}, {"api", "api_servers_ready"}};
    const auto* const look = run_.last<history::SteadyStateLook>();
    if (look == nullptr || layer == history::objects_layer || (conditions.contains(layer) && std::ranges::count(look->conditions, conditions.at(layer), &history::SteadyStateLook::Condition::name) > 0)) return false;
    return std::ranges::any_of(run_.faults, [time](const FaultInterval& fault) { return fault.healed && Interval{fault.injected, *fault.healed}.contains(time.begin); });
  }

  /// The latest end of what had begun by then.
  Duration last_back_before(Duration time) const {
    Duration back = Duration::min();
    for (const Interval one : disturbed_) {
      if (one.begin < time || (one.begin == time && time == last_look_)) back = std::max(back, one.end);
    }
    return back;
  }

  const JudgedRun& run_;
  Recovery& recovery_;
  Duration last_look_;
  std::vector<Interval> disturbed_;
  std::vector<Interval> held_;  ///< counts only if nothing else was disturbed
};

/// @param nodes_given_up  nothing replaces a lost node: after its detection, the recovery is that of its pods
void summarise(Recovery& recovery, bool nodes_given_up) {
  if (const LayerRecovery* primary = find_layer(recovery, recovery.primary_layer); primary && primary->disturbed)
    for (const Phase phase : {Phase::detected, Phase::decided, Phase::acted})
      if (const auto found = primary->milestones.find(phase); found != primary->milestones.end()) recovery.milestones[phase] = found->second;
  if (const LayerRecovery* pods = find_layer(recovery, "workload"); pods && nodes_given_up)
    for (const Phase phase : {Phase::decided, Phase::acted})
      if (const auto found = pods->milestones.find(phase); found != pods->milestones.end()) recovery.milestones.insert(*found);
  if (const LayerRecovery* objects = find_layer(recovery, history::objects_layer); objects && objects->milestones.contains(Phase::detected))
    recovery.milestones.insert(*objects->milestones.find(Phase::detected));
  for (const Phase phase : {Phase::converged, Phase::redundancy_back}) {
    std::optional<Milestone> latest;
    bool complete = true;
    for (const LayerRecovery& layer : recovery.layers) {
      if (!layer.disturbed || layer.lowest >= layer.wanted || (nodes_given_up && layer.layer == "nodes")) continue;
      const auto found = layer.milestones.find(phase);
      if (found == layer.milestones.end()) complete = false;
      else if (!latest || found->second.time > latest->time) latest = Milestone{found->second.time, layer.layer + ": " + found->second.evidence};
    }
    if (complete && latest) recovery.milestones[phase] = *latest;
  }
}

}  // namespace

std::string_view name(Phase phase) { return history::recovery_phases[static_cast<std::size_t>(phase)]; }

std::optional<Duration> recovery_due(const JudgedRun& run) {
  std::optional<Duration> left = recovery_limit(run.expected, run.floor);
  if (!left || !run.recovery.injected) return std::nullopt;
  for (const Interval part : without({*run.recovery.injected, run.end}, run.recovery.pauses)) {
    if (part.length() >= *left) return part.begin + *left;
    *left -= part.length();
  }
  return std::nullopt;
}

const LayerRecovery* find_layer(const Recovery& recovery, std::string_view layer) {
  for (const LayerRecovery& candidate : recovery.layers)
    if (candidate.layer == layer) return &candidate;
  return nullptr;
}

Duration Recovery::since_fault(Duration time) const {
  ASSERT(injected);
  return time < *injected ? time - *injected : total_of(without({*injected, time}, pauses));
}

std::optional<Duration> recovery_limit(const history::Expectations& expectations, const std::optional<Floor>& floor) {
  std::optional<Duration> limit = expectations.deadline;
  if (expectations.recovery_floor_factor && floor) {
    const auto scaled = runtime::from_seconds(runtime::seconds(floor->shortest) * *expectations.recovery_floor_factor) + expectations.recovery_slack;
    limit = std::min(limit.value_or(Duration::max()), std::max(scaled, floor->longest));
  }
  return limit;
}

Recovery recovery_of(const JudgedRun& run) {
  std::map<std::string, LayerTracker> trackers;
  const auto tracker = [&trackers](const std::string& layer) -> LayerTracker& { return trackers.try_emplace(layer, layer).first->second; };
  for (const std::string_view layer : history::layers) tracker(std::string(layer));

  Recovery recovery;
  bool was_hit = false;
  const std::vector<Duration> moves = ends_of_moves(run);
  const std::int64_t objects = most_objects(run);
  if (objects > 0) tracker(std::string(history::objects_layer)).level({{run.phase("faults").value_or(run.end), ""}, objects, objects}, false);
  for (const Seen& event : run.events) {
    const bool after_fault = recovery.injected.has_value();
    if (const FaultInterval* const fault = run.fault_at(event)) {
      if (!fault->effects.has(Effect::time_skipped) && !std::exchange(was_hit, true)) recovery.primary_layer = primary_layer(fault->effects, fault->layer);
      if (!after_fault) recovery.injected = event.time;
      for (auto& [layer, of_layer] : trackers) after_fault ? of_layer.another_fault_begins() : of_layer.fault_begins();
    } else if (const auto* const object = event.as<ObjectSeen>()) {
      if (!object->layer.empty()) tracker(object->layer).object(*object, after_fault);
    } else if (const auto* const level = event.as<Level>()) {
      if (after_fault && !moves.empty() && (level->subject == "etcd" || level->subject == "api")) tracker(level->subject).resize(*level);
      tracker(level->subject).level(level->subject == history::objects_layer ? among_objects(*level, objects) : *level, after_fault);
    } else if (!after_fault) {
      continue;
    } else if (event.as<history::DesiredTopology>() != nullptr && std::ranges::count(moves, event.time) > 0) {
      for (const char* layer : {"nodes", "controllers"}) tracker(layer).resize(event.time);
    } else if (const auto* const told = event.as<KubernetesEvent>()) {
      for (const KnownReason& known : known_reasons)
        if (told->reason == known.reason) tracker(std::string(known.layer)).note(known.phase, event.time, told->reason + " on " + told->subject);
    } else if (const RemediationStep* const step = event.remediation("started")) {
      tracker("nodes").note(Phase::decided, event.time, "remediation of " + step->subject + " started");
    } else if (const auto* const milestone = event.as<history::MilestoneSeen>()) {
      for (const Phase phase : phases)
        if (milestone->phase == name(phase)) tracker(milestone->subject).state(phase, event.time, milestone->evidence);
    }
  }
  for (const std::string_view layer : history::layers) recovery.layers.push_back(tracker(std::string(layer)).finish());
  for (auto& [layer, of_layer] : trackers)
    if (!find_layer(recovery, layer)) recovery.layers.push_back(of_layer.finish());
  if (!recovery.injected) return recovery;
  summarise(recovery, !run.expected.layers_restored.empty() && std::ranges::count(run.expected.layers_restored, "nodes") == 0);
  recovery.pauses = run.leaps();
  Return back(run, recovery);
  for (LayerRecovery& layer : recovery.layers) back.follow(layer);
  for (const ProbeSummary& probe : run.probes) back.follow(probe);
  back.follow_subjects();
  back.follow_steady_state();
  back.conclude();
  return recovery;
}

}  // namespace skidpad::check
