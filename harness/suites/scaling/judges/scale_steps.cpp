// Each change of a workload's replicas is the one that its ScalePolicy calls for, and no required change is missing.
#include "harness/suites/scaling/judges.hpp"

namespace skidpad::suites::scaling {
namespace {

constexpr Duration step_time_max = 60s;

/// A workload from one of its events to the next.
struct Moment {
  Interval time;
  const ScaledWorkload* workload = nullptr;  ///< null while no policy is in charge
  const OpenHosts* hosts = nullptr;
  std::int64_t pods = 0, healthy = 0, placed = 0, unschedulable = 0;

  void count(const ScaledPod& pod, std::int64_t sign) {
    if (!pod.gone) {
      pods += sign, healthy += sign * pod.healthy, placed += sign * !pod.node.empty(), unschedulable += sign * pod.unschedulable;
    }
  }
};

struct PodLife {
  const ScaledPod* last = nullptr;  ///< its last state before it was deleted
  Interval time;
  std::vector<Interval> healthy;
};

/// Everything that was observed about one workload. The parts come from different watches, so any state shortly before or after a step may
/// be its cause.
class Course {
 public:
  Course(const Observed& run, const std::string& subject) {
    std::map<std::string, std::size_t> living;
    Moment now;
    for (const Seen& event : run.events) {
      if (const auto* const workload = event.as<ScaledWorkload>(); workload != nullptr && workload->subject == subject) {
        now.workload = workload->gone ? nullptr : workload;
      } else if (const auto* const pod = event.as<ScaledPod>(); pod != nullptr && pod->workload == subject) {
        follow(*pod, living, now);
      } else if (const auto* const hosts = event.as<OpenHosts>()) {
        now.hosts = hosts;
      } else {
        continue;
      }
      if (!moments.empty()) moments.back().time.end = event.time;
      now.time = {event.time, run.end};
      moments.push_back(now);
    }
  }

  bool around(Duration time, const std::function<bool(const Moment&)>& holds) const {
    auto moment = std::ranges::partition_point(moments, [time](const Moment& it) { return it.time.end < time - heard_late_max; });
    for (; moment != moments.end() && moment->time.begin <= time + heard_late_max; ++moment) {
      if (moment->workload != nullptr && holds(*moment)) return true;
    }
    return false;
  }

  /// How many of the pods that existed by `time` were healthy around then.
  std::int64_t healthy_around(Duration time) const {
    const auto is_near = [time](Interval span) { return span.begin <= time + heard_late_max && span.end >= time - heard_late_max; };
    return std::ranges::count_if(
        lives, [&](const PodLife& life) { return life.time.begin <= time && std::ranges::any_of(life.healthy, is_near); });
  }

  std::vector<Moment> moments;
  std::vector<PodLife> lives;

 private:
  void follow(const ScaledPod& pod, std::map<std::string, std::size_t>& living, Moment& now) {
    const auto [entry, is_new] = living.try_emplace(pod.subject, lives.size());
    if (is_new) lives.push_back({&pod, {pod.time, Duration::max()}, {}});
    PodLife& life = lives[entry->second];
    if (!is_new) now.count(*life.last, -1);
    if (!is_new && life.last->healthy) life.healthy.back().end = pod.time;
    if (pod.healthy) life.healthy.push_back({pod.time, Duration::max()});
    now.count(pod, 1);
    if (pod.gone) life.time.end = pod.time, living.erase(entry);
    else life.last = &pod;
  }
};

std::string step_text(const ScaledWorkload& before, const ScaledWorkload& now) {
  return now.subject + " went from " + std::to_string(before.replicas) + " to " + std::to_string(now.replicas) + " replicas under min " +
         std::to_string(now.min) + ", max " + std::to_string(now.max) + " and increment " + std::to_string(now.increment);
}

void judge_growth(const Course& course, const ScaledWorkload& before, const ScaledWorkload& now, Findings& found) {
  const std::int64_t from = before.replicas, to = now.replicas, writes = now.generation - before.generation;
  if (course.around(now.time, [&](const Moment& it) { return to == it.workload->min; })) return;
  const auto fits = [&](const Moment& it) {
    const ScaledWorkload& rule = *it.workload;
    // A watch that was interrupted shows several steps as one.
    if (writes > 1) return to >= rule.min && to <= std::min(rule.max, std::max(from, rule.min) + writes * rule.increment);
    return from >= rule.min && to == std::min(rule.max, from + rule.increment);
  };
  if (!course.around(now.time, fits)) return found.at({"wrong_step", now.subject}, now.time, step_text(before, now));
  const std::int64_t healthy = course.healthy_around(now.time);
  if (healthy < from) {
    found.within({"unhealthy", now.subject}, {before.time, now.time},
                 step_text(before, now) + ", with " + counted(std::size_t(healthy), "healthy pod"));
  }
}

/// The first pods to terminate after the step are those that it removed, unless more terminated just then for another reason.
void judge_who_went(const Course& course, const ScaledWorkload& now, std::size_t count, Findings& found) {
  std::vector<const PodLife*> pods;
  for (const PodLife& life : course.lives) {
    if (life.time.begin < now.time && life.time.end >= now.time - heard_late_max) pods.push_back(&life);
  }
  std::ranges::stable_sort(pods, {}, [](const PodLife* life) { return life->time.end; });
  if (pods.size() != count + std::size_t(now.replicas) || pods.size() == count ||
      pods[count]->time.end - heard_late_max <= pods[count - 1]->time.end) {
    return;
  }
  const ScaledPod& newest_kept =
      *std::ranges::max(std::span(pods).subspan(count), {}, [](const PodLife* life) { return life->last->rank; })->last;
  for (const PodLife* const gone : std::span(pods).first(count)) {
    if (gone->last->healthy && gone->last->rank < newest_kept.rank) {
      found.at({"not_newest", now.subject}, gone->time.end,
               "the healthy pod " + gone->last->subject + " was removed, and the newer " + newest_kept.subject + " was kept");
    }
  }
}

/// @param proven  the last size at which all pods had a node
void judge_shrinking(const Course& course, const ScaledWorkload& before, const ScaledWorkload& now, std::int64_t proven, Findings& found) {
  if (course.around(now.time, [&](const Moment& it) { return now.replicas == it.workload->max; })) {
    return judge_who_went(course, now, std::size_t(before.replicas - now.replicas), found);
  }
  const auto lacks_hosts = [&](const Moment& it) {
    return it.time.begin < now.time && it.unschedulable > 0 && now.replicas >= std::max({it.placed, it.workload->min, proven});
  };
  if (!course.around(now.time, lacks_hosts)) {
    found.within({"shrunk", now.subject}, {before.time, now.time}, step_text(before, now) + ", although there had been hosts for more");
  }
}

std::size_t judge_steps(const Course& course, Findings& found) {
  std::size_t steps = 0;
  std::int64_t proven = 0;
  const ScaledWorkload* last = nullptr;
  for (const Moment& moment : course.moments) {
    const ScaledWorkload *const now = moment.workload, *const before = std::exchange(last, now);
    if (now == nullptr || before == nullptr) continue;
    if (now->locked && !before->locked && !course.around(now->time, [](const Moment& it) { return it.unschedulable > 0; })) {
      found.within({"locked", now->subject}, {before->time, now->time},
                   "the policy of " + now->subject + " was locked, although no pod lacked a host");
    }
    if (now->replicas != before->replicas && !now->by_others) {
      ++steps;
      if (now->replicas > before->replicas) judge_growth(course, *before, *now, found);
      else judge_shrinking(course, *before, *now, proven, found);
    }
    // The controller may miss a state that lasts only a moment.
    if (moment.placed >= now->replicas && moment.time.end - moment.time.begin > heard_late_max) proven = now->replicas;
    proven = std::min(proven, now->replicas);
  }
  return steps;
}

/// What the controller has to change; "" if nothing. @param tried  the hosts that existed at the last scale-up
std::string owed_at(const Moment& it, const std::set<std::string>& tried) {
  if (it.workload == nullptr) return "";
  const ScaledWorkload& now = *it.workload;
  const std::string stayed = now.subject + " stayed at " + std::to_string(now.replicas) + " replicas, ";
  if (now.replicas < now.min || now.replicas > now.max) return stayed + "outside its policy";
  if (it.unschedulable > 0 && !now.locked) return stayed + "and lacked a host without the condition Locked";
  if (it.healthy < now.replicas || it.healthy < it.pods) {
    return now.ready ? stayed + "and its policy was Ready although not all were healthy" : "";
  }
  if (now.replicas == now.max) return "";
  if (!now.locked) return stayed + "all healthy and below the maximum";
  for (const std::string& host : it.hosts == nullptr ? std::vector<std::string>() : it.hosts->nodes) {
    if (!tried.contains(host)) return stayed + "locked although " + host + " had been added";
  }
  return "";
}

/// Returns the change that was still due when the run ended.
std::string judge_promptness(const Course& course, const std::string& subject, Duration end, Findings& found) {
  LastingConditions late(found, "late", step_time_max);
  std::set<std::string> tried;
  std::string owed;
  std::int64_t replicas = 0;
  Duration grown{};
  for (const Moment& moment : course.moments) {
    if (moment.workload != nullptr && std::exchange(replicas, moment.workload->replicas) < moment.workload->replicas) {
      grown = moment.time.begin, tried.clear();
    }
    if (moment.hosts != nullptr && moment.time.begin <= grown + heard_late_max) {
      tried.insert(moment.hosts->nodes.begin(), moment.hosts->nodes.end());
    }
    owed = owed_at(moment, tried);
    late.set(subject, moment.time.begin, owed);
  }
  late.end(end);
  return end - course.moments.back().time.begin > heard_late_max ? owed : "";
}

Findings judge_scaling(const Observed& run) {
  Findings found;
  std::set<std::string> subjects;
  for (const ScaledWorkload* const workload : run.all<ScaledWorkload>()) subjects.insert(workload->subject);
  if (subjects.empty()) return found.left_out();
  std::size_t steps = 0;
  std::string open;
  for (const std::string& subject : subjects) {
    const Course course(run, subject);
    steps += judge_steps(course, found);
    if (std::string owed = judge_promptness(course, subject, run.end, found); !owed.empty()) open = std::move(owed);
  }
  if (run.last<OpenHosts>() == nullptr) return found.cannot_tell("the hosts were not recorded");
  if (!open.empty()) return found.cannot_tell("the run ended while " + open);
  if (steps == 0) return found.nothing_to_judge("no ScalePolicy changed a workload");
  return found.held_if(run.has_ended, counted(steps, "step") + " of " + counted(subjects.size(), "workload") + ", each as the policy says");
}

}  // namespace

const GuaranteeType guarantee::scaled_by_policy{
    .name = "scaled_by_policy",
    .claim =
        "Workloads grew from their minimum by their increment while healthy, up to their maximum or the eligible hosts, and lost their "
        "newest pods first",
    .when = "a ScalePolicy names a workload",
    .details =
        "A step, the condition Locked, and a new attempt after a host was added are each due within 60 s. Only pods that found no host may "
        "be taken back. What held within 3 s of a step counts as its cause. "
        "Reads `scaled_workload`, `scaled_pod` and `open_hosts`.",
    .requestable = true,
    .judge = judge_scaling};

}  // namespace skidpad::suites::scaling
