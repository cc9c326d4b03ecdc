// The rescue pods that the checkpointer starts for a lost scheduler or controller-manager start and terminate on time. The Deployment is
// derived from the names of its pods, the start of a rescue from the checkpointer's Events, and its end from the kubelet's Events.
#include "harness/check/placed_workload.hpp"
#include "harness/history/rescue_patience.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

constexpr std::string_view ending = "-rescue";

/// The readiness of a Deployment's own pods, as the API reports it.
struct Readiness {
  std::set<std::string> pods;  ///< the Ready pods
  std::optional<Duration> since;  ///< since when some pod is Ready, or none is; empty if none ever was
  Duration missed_since{};  ///< like `since`, but ignores pods that were Ready for less than one poll

  void follow(const ObjectSeen& pod, Duration look) {
    const bool was_ready = !pods.empty();
    if (was_ready && pod.time - since.value_or(pod.time) >= look) missed_since = pod.time;
    if (pod.is_healthy()) pods.insert(pod.subject);
    else pods.erase(pod.subject);
    if (was_ready == pods.empty()) since = pod.time;
  }
};

class Rescues {
 public:
  // The checkpointer polls six times within its timeout, and may see a change one poll before we do.
  Rescues(const Observed& run, Findings& found)
      : run_(run),
        found_(found),
        wait_(history::rescue_patience(run.timers)),
        patience_(wait_ * 2 / 3 - 1s),
        lost_(found, "left_lost", 5 * wait_ + run.timers.termination_grace_period + 30s) {}

  void follow(const Seen& event) {
    if (const auto* const phase = event.as<history::PhaseBegan>(); phase != nullptr && phase->subject == "faults") {
      heard_since_ = event.time + heard_late_max;
    }
    if (const Level* const api = event.level("api")) follow(*api);
    if (const ObjectSeen* const pod = event.pod()) {
      if (event.time < unheard_until_) unheard_until_ = std::min(unheard_until_, event.time + patience_);
      if (pod->subject.starts_with("Pod/kube-system/") && !pod->subject.ends_with(ending)) {
        deployments_[deployment_of(pod->subject)].follow(*pod, wait_ / 6);
      }
    }
    const auto* const told = event.as<KubernetesEvent>();
    has_rescuer_ = has_rescuer_ || (told != nullptr && told->subject.find("/pod-checkpointer-") != std::string::npos);
    // In this time a rescue could have failed on one node, and succeeded on another.
    for (const char* const name : {"kube-system/kube-scheduler", "kube-system/kube-controller-manager"}) {
      const Readiness& readiness = deployments_[name];
      lost_.set(name, event.time,
                has_rescuer_ && !is_api_away_ && event.time >= heard_since_ && readiness.since && readiness.pods.empty()
                    ? std::string("no pod of ") + name + " was Ready"
                    : "");
    }
    if (told == nullptr || is_api_away_ || event.time < std::max(heard_since_, unheard_until_)) return;
    const std::string name = told->subject.substr(told->subject.find('/') + 1);
    if (told->reason == "Rescued" && told->subject.starts_with("Deployment/")) judge_start(*told, name);
    if (told->reason == "Killing" && name.ends_with(ending) && told->message.starts_with("Stopping")) {
      judge_stop(event.time, name.substr(0, name.size() - ending.size()));
    }
  }
  void end() { lost_.end(run_.end); }

  std::size_t count = 0;

 private:
  /// After an outage, our watch of pods may back off for as long as the outage lasted, unless it has already reported a pod.
  void follow(const Level& api) {
    const bool was_away = std::exchange(is_api_away_, !api.serves());
    if (was_away || is_api_away_) heard_since_ = api.time + 2 * patience_;
    if (!was_away && is_api_away_) away_since_ = api.time;
    if (was_away && !is_api_away_) unheard_until_ = api.time + std::min<Duration>(api.time - away_since_, 1min);
  }

  void judge_start(const KubernetesEvent& rescued, const std::string& name) {
    const Readiness& readiness = deployments_["kube-system/" + name];
    if (!readiness.since) return;
    ++count;
    if (name == "kube-scheduler") judge_unwanted(rescued.time);
    // An Event that the API has refused is sent again, possibly long after the pod has started.
    Duration made = rescued.time;
    for (const KubernetesEvent* const other : run_.all<KubernetesEvent>()) {
      if (!other->subject.ends_with(name + std::string(ending)) || !Interval{rescued.time - 2min, rescued.time}.contains(other->time)) {
        continue;
      }
      if (other->reason == "Created" && other->time <= rescued.time - heard_late_max) made = other->time;
      if (other->reason == "Killing" && other->time - made > heard_late_max) made = rescued.time;  // that was the previous rescue
    }
    const bool is_ready = !readiness.pods.empty();
    const Duration lasting = rescued.time - *readiness.since;
    if (is_ready ? lasting > heard_late_max : rescued.time - readiness.missed_since < patience_) {
      found_.within(
          {made < rescued.time ? "reported_late" : "too_soon", name}, {made, rescued.time},
          "a rescue pod was created for " + name + ", of which one was Ready" + (is_ready ? "" : " " + describe(lasting) + " before"));
    }
  }

  void judge_stop(Duration now, const std::string& name) {
    const Readiness& readiness = deployments_["kube-system/" + name];
    if (readiness.since && !readiness.pods.empty() && now - *readiness.since < patience_) {
      found_.within(
          {"stopped_early", name}, {now - patience_, now},
          "the rescue pod for " + name + " was stopped when one of these had been Ready for only " + describe(now - *readiness.since));
    }
  }

  /// A pod in the place of a scheduler that its administrator has scaled to zero.
  void judge_unwanted(Duration made) {
    Duration gone = run_.end;
    for (const KubernetesEvent* const told : run_.all<KubernetesEvent>()) {
      if (told->time > made && told->subject == "Pod/kube-scheduler-rescue" && told->reason == "Killing") gone = std::min(gone, told->time);
    }
    for (const Premise& request : run_.premises({Effect::scheduler_unwanted})) {
      found_.lasted({"unwanted", "kube-scheduler"}, {std::max(made, request.time.begin), std::min(gone, request.time.end)},
                    2 * wait_ + heard_late_max, "a rescue pod ran for kube-scheduler, which its administrator had scaled to zero");
    }
  }

  const Observed& run_;
  Findings& found_;
  Duration wait_, patience_;
  LastingConditions lost_;
  std::map<std::string, Readiness> deployments_;
  Duration heard_since_ = Duration::max() / 2;  ///< before this, pods and Events are reported late, and pod states are unreliable
  Duration away_since_{}, unheard_until_{};
  bool is_api_away_ = false, has_rescuer_ = false;
};

Findings judge_rescues(const Observed& run) {
  Findings found;
  Rescues rescues(run, found);
  for (const Seen& event : run.events) rescues.follow(event);
  rescues.end();
  return rescues.count > 0 ? found.held(counted(rescues.count, "pod") + " created to rescue a scheduler or controller-manager, in time")
                           : found.nothing_to_judge("no scheduler or controller-manager had to be replaced");
}

}  // namespace

const GuaranteeType guarantee::rescues_patient{
    .name = "rescues_patient",
    .claim =
        "A rescue pod replaced every lost scheduler or controller-manager, did not start or stop too early, and did not run against the "
        "administrator's settings",
    .when = "a scheduler or controller-manager was rescued, or should have been",
    .details = "The rescue pod must also stop when the Deployment is scaled to zero. Reads `object` and `kubernetes_event`.",
    .judge = judge_rescues};

}  // namespace skidpad::suites::self_hosting
