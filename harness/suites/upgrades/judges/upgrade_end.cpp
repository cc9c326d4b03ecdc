// How an upgrade ends: everything runs one release, the desired one or the one before with a reason; no API server goes back to a release
// that cannot read what is stored; and a sound release is not rolled back.
#include "harness/suites/upgrades/judges.hpp"
#include "harness/suites/upgrades/judges/instances.hpp"

namespace skidpad::suites::upgrades {
namespace {

/// The outcome of a run's upgrades.
struct Course {
  Instances instances;
  const ClusterVersion* status = nullptr;
  std::set<std::string> desired, flawed;
  std::set<std::string> tried;  ///< by API servers, since the newest request
  Interval attempt;             ///< from the newest request until the status took its current value
  bool is_cancelled = false;
};

Course follow(const Observed& run, Findings& found) {
  Course course;
  std::map<std::string, std::int64_t> storage_versions;  ///< by release
  std::map<std::string, std::string> served;             ///< by node: the release of the API server that last was Ready there
  for (const Seen& event : run.events) {
    if (const auto* const offer = event.as<ReleaseOffered>()) {
      storage_versions[offer->subject] = offer->storage_version;
      if (!offer->flaw.empty()) course.flawed.insert(offer->subject);
    }
    if (const auto* const status = event.as<ClusterVersion>()) {
      const ClusterVersion* const before = std::exchange(course.status, status);
      if (before != nullptr && status->desired != before->desired) course.tried.clear(), course.attempt = {event.time, event.time};
      if (before == nullptr || status->failure != before->failure) course.attempt.end = event.time;
      // A kubelet that talks only to the API server on its node cannot report one that fails to start.
      const auto may_be_cut_off = [](const auto& one) { return one.second.component == "kubelet" && one.second.asks_own; };
      if (status->back && std::ranges::any_of(course.instances.all, may_be_cut_off)) course.tried.insert(status->going_to);
      course.desired.insert(status->desired);
      course.is_cancelled = course.is_cancelled || status->cancelled;
    }
    const Instance* const now = event.as<InstanceSeen>() == nullptr ? nullptr : course.instances.apply(*event.as<InstanceSeen>()).now;
    if (now == nullptr || !now->is_api_server() || !now->runs) continue;
    course.tried.insert(now->version);
    std::string& before = served[now->node];
    const bool cannot_read = storage_versions.contains(before) && storage_versions.contains(now->version) &&
                             storage_versions.at(before) > storage_versions.at(now->version);
    if (cannot_read) {
      found.at(
          {"unreadable", now->place()}, event.time,
          "the API server on " + now->node + " went from " + before + " back to " + now->version + ", which cannot read what is stored");
    }
    // An API server that emulates another version stores what that version can read.
    if (now->emulated.empty() && (now->ready || cannot_read)) before = now->version;
  }
  return course;
}

Findings judge_whole(const Observed& run) {
  Findings found;
  const Course course = follow(run, found);
  if (course.status == nullptr) return found.nothing_to_judge("no ClusterVersion was watched");
  if (course.desired.size() < 2) return found.nothing_to_judge("no other release was desired");
  const ClusterVersion& status = *course.status;
  const auto accuse = [&](std::string_view rule, std::string evidence) {
    found.missed({rule, "cluster"}, {run.end, run.end}, std::move(evidence));
  };
  std::map<std::string, std::vector<std::string>> by_release;
  for (const auto& [subject, instance] : course.instances.all) {
    if (instance.runs && (status.components.empty() || status.component(instance.component) != nullptr)) {
      by_release[instance.release()].push_back(instance.label());
    }
  }
  for (const auto& [subject, instance] : course.instances.all) {
    const auto runs_there = [place = instance.place()](const auto& other) { return other.second.runs && other.second.place() == place; };
    const bool is_missed = !instance.runs && !instance.leaves && status.component(instance.component) != nullptr &&
                           std::ranges::none_of(course.instances.all, runs_there);
    if (is_missed) found.lasted({"not_running", instance.place()}, {instance.time, run.end}, run.look, instance.label() + " did not run");
  }
  if (by_release.empty()) return found.cannot_tell("no instance was seen to run in the end");
  if (by_release.size() > 1) {
    std::string seen;
    for (const auto& [release, who] : by_release) seen += (seen.empty() ? "" : "; ") + release + ": " + listed(who);
    accuse("several", "in the end several releases run: " + seen);
    return found.cannot_tell("several releases run");
  }
  const std::string &runs = by_release.begin()->first, &wanted = status.desired;
  const bool is_held_by_owner = status.cancelled && !course.tried.contains(wanted);
  if (runs != wanted && status.failure.empty() && !is_held_by_owner) {
    accuse("unexplained", "in the end everything runs " + runs + " where " + wanted + " is desired, and the status names no failure");
  }
  if (runs != status.version) {
    accuse("status",
           "in the end everything runs " + runs + ", and the status says " + (status.version.empty() ? "nothing" : status.version));
  }
  if (runs != wanted && course.tried.contains(wanted) && !course.flawed.contains(wanted) && !course.is_cancelled) {
    found.within({status.failure.find("version-operator") == std::string::npos ? "sound_release" : "sound_operator", wanted},
                 course.attempt, "everything was rolled back to " + runs + ", though " + wanted + " has no flaw: " + status.failure);
  }
  return found.held_if(
      run.has_ended,
      "everything runs " + runs + (runs == wanted || status.failure.empty() ? "" : ", and the status says why it is not " + wanted));
}

Findings judge_completes(const Observed& run) {
  Findings found;
  const ClusterVersion* const last = run.last<ClusterVersion>();
  if (last == nullptr) return found.nothing_to_judge("no ClusterVersion was watched");
  for (const ClusterVersion* const status : run.all<ClusterVersion>()) {
    if (!status->back && !status->halted && status->etcd_back.empty()) continue;
    found.at({"given_up", "cluster"}, status->time,
             status->back     ? "the upgrade was rolled back: " + status->failure
             : status->halted ? "the operator left the decision to an administrator"
                              : "etcd " + status->etcd_back + " was rolled back");
    return found.cannot_tell("given up");
  }
  if (!run.has_ended) return found.held_if(false, "");
  if (last->version != last->desired) {
    found.missed({"unfinished", "cluster"}, {run.end, run.end},
                 "in the end " + last->version + " runs where " + last->desired + " is desired" +
                     (last->progress.empty() ? "" : ": " + last->progress));
  }
  const std::string etcd = last->of_etcd().version.value_or("");
  for (const ReleaseOffered* const offer : run.all<ReleaseOffered>()) {
    if (offer->subject == last->version && !etcd.empty() && !offer->etcd.empty() && etcd != offer->etcd) {
      found.missed({"unfinished", "etcd"}, {run.end, run.end},
                   "in the end etcd is " + etcd + ", and " + last->version + " brings " + offer->etcd);
    }
  }
  return found.held(last->version + " runs, and nothing was rolled back");
}

Findings judge_taken_back(const Observed& run) {
  Findings found;
  const ClusterVersion *const last = run.last<ClusterVersion>(), *turned = nullptr;
  if (last == nullptr) return found.nothing_to_judge("no ClusterVersion was watched");
  if (!run.has_ended) return found.held_if(false, "");
  for (const ClusterVersion* const status : run.all<ClusterVersion>()) turned = status->back ? status : turned;
  const auto accuse = [&](std::string evidence) { found.missed({"not_back", "cluster"}, {run.end, run.end}, std::move(evidence)); };
  if (turned == nullptr) accuse("no upgrade was rolled back");
  else if (turned == last) accuse("in the end the upgrade was still being rolled back");
  else if (last->version != turned->version) accuse("in the end " + last->version + " runs instead of the previous release");
  return found.held(last->version + " runs again");
}

}  // namespace

const GuaranteeType guarantee::upgrades_whole{
    .name = "upgrades_whole",
    .claim = "At the end, all components ran either the desired release or the previous one, and the ClusterVersion reported which and why",
    .when = "another release was requested",
    .details =
        "A release without a flaw must not be rolled back, and no API server may return to a release that cannot read the stored data. "
        "Reads `cluster_version`, `release_instance` and `release_offered`.",
    .requestable = true,
    .extent = Extent::outcome,
    .judge = judge_whole};

const GuaranteeType guarantee::upgrade_completes{
    .name = "upgrade_completes",
    .claim = "The upgrade completed despite the faults",
    .details = "No `cluster_version` may report a halt or a rollback, and the last one must name the desired release and its etcd.",
    .judged = Judged::when_asked,
    .extent = Extent::outcome,
    .judge = judge_completes,
    .traits = about_the_end};

const GuaranteeType guarantee::upgrade_taken_back{
    .name = "upgrade_taken_back",
    .claim = "The upgrade was rolled back, and the previous release runs again",
    .details = "One `cluster_version` must report the rollback, and the last one must name the previous release.",
    .judged = Judged::when_asked,
    .extent = Extent::outcome,
    .judge = judge_taken_back,
    .traits = about_the_end};

}  // namespace skidpad::suites::upgrades
