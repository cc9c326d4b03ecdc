// After a successful upgrade the managed objects are those of the release's list. None is deleted sooner, and no other object is deleted at
// all.
#include "harness/suites/upgrades/account_events.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {
namespace {

class ManagedObjectsJudge {
 public:
  ManagedObjectsJudge(const Observed& run, Findings& found) : run_(run), found_(found), statuses_(run.all<ClusterVersion>()) {
    for (const ReleaseContents* const release : run.all<ReleaseContents>()) {
      if (release->objects) lists_[release->subject] = *release->objects;
    }
  }

  Findings judge() {
    if (lists_.empty()) return found_.left_out();
    for (const SystemObject* const object : run_.all<SystemObject>()) follow(*object);
    if (objects_.empty() || statuses_.empty()) return found_.cannot_tell("the objects of kube-system or the ClusterVersion were not seen");
    const auto upgrade = std::find_if(statuses_.rbegin(), statuses_.rend(),
                                      [this](const ClusterVersion* status) { return lists_.contains(status->going_to); });
    if (upgrade == statuses_.rend()) return found_.nothing_to_judge("no upgrade went to a release with managed objects");
    if (!run_.has_ended) return found_.held_if(false, "");
    if (!statuses_.back()->going_to.empty()) return found_.cannot_tell("the upgrade did not end");
    judge_end(statuses_.back()->version, (*upgrade)->time);
    return found_.held(counted(pruned_, "object") + " pruned, and " + std::to_string(objects_.size()) + " kept");
  }

 private:
  struct Life {
    const SystemObject *first, *last;
  };

  /// Whether the predicate holds for a status that was current at `time`, or just before or after.
  bool status_near(Duration time, const std::function<bool(const ClusterVersion&)>& is_such) const {
    for (std::size_t i = 0; i < statuses_.size() && statuses_[i]->time <= time + heard_late_max; ++i) {
      const bool was_in_force = i + 1 == statuses_.size() || statuses_[i + 1]->time >= time - heard_late_max;
      if (was_in_force && is_such(*statuses_[i])) return true;
    }
    return false;
  }
  bool lists(const std::string& release, const std::string& title) const {
    return lists_.contains(release) && lists_.at(release).contains(title);
  }

  void follow(const SystemObject& now) {
    const std::string& title = now.subject;
    Life& life = objects_.try_emplace(title, Life{&now, &now}).first->second;
    const SystemObject& before = *std::exchange(life.last, &now);
    const auto brings_it = [&](const ClusterVersion& status) { return lists(status.going_to, title); };
    if (!before.managed && (now.managed || now.content != before.content) && status_near(now.time, brings_it)) {
      found_.at({"taken_over", title}, now.time, title + " was overwritten, although it lacked the label of managed objects");
    }
    if (!now.gone) return;
    const bool is_new = status_near(life.first->time, brings_it);
    objects_.erase(title);
    if (!now.managed) {
      return found_.at({"unlabelled", title}, now.time, title + " was deleted, although it lacked the label of managed objects");
    }
    const auto allows_it = [&](const ClusterVersion& status) {
      return !lists(status.version, title) &&
             (status.going_to.empty() ? lists_.contains(status.version) : status.back && is_new && brings_it(status));
    };
    if (status_near(now.time, allows_it)) ++pruned_;
    else found_.at({"pruned_early", title}, now.time, title + " was deleted, although no release that lacks it had succeeded");
  }

  void judge_end(const std::string& release, Duration upgraded) {
    const auto accuse = [&](std::string_view rule, const std::string& title, const std::string& what) {
      found_.missed({rule, title}, {run_.end, run_.end}, "in the end " + release + " runs, and " + title + " " + what);
    };
    if (!lists_.contains(release)) return;
    for (const auto& [title, content] : lists_.at(release)) {
      if (!objects_.contains(title)) {
        accuse("not_applied", title, "is missing");
      } else if (const SystemObject& object = *objects_.at(title).last;
                 object.managed && object.time <= upgraded + heard_late_max && object.content != content) {
        accuse("not_applied", title, "differs from its manifest");
      }
    }
    for (const auto& [title, life] : objects_) {
      if (life.last->managed && life.last->time <= upgraded && !lists(release, title)) accuse("not_pruned", title, "is still there");
    }
  }

  const Observed& run_;
  Findings& found_;
  std::vector<const ClusterVersion*> statuses_;
  std::map<std::string, std::map<std::string, std::string>> lists_;  ///< by release
  std::map<std::string, Life> objects_;
  std::size_t pruned_ = 0;
};

Findings judge_managed_objects(const Observed& run) {
  Findings found;
  return ManagedObjectsJudge(run, found).judge();
}

}  // namespace

const GuaranteeType guarantee::pruned_after_success{
    .name = "pruned_after_success",
    .claim =
        "Upgrades applied their release's objects, deleted the managed objects that it lacks only after success, and touched no others",
    .when = "a release has `objects`",
    .details =
        "Compares `system_object` with `release_contents` and `cluster_version`. A rollback may delete what its upgrade had created. Every "
        "deletion of such an object in `kube-system` counts as the operator's.",
    .requestable = true,
    .judge = judge_managed_objects};

}  // namespace skidpad::suites::upgrades
