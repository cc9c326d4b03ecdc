// Checkpoints are created and removed with their parents, judged from the files on the nodes. A Ready parent has a complete copy, which
// runs only when the parent does not. A copy is removed when its parent has been gone for the grace period: not sooner, not much later, and
// not while no API server answers.
#include "harness/check/tolerances.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

/// A wrong state that is tolerated for two polls, and no longer.
struct Wrong {
  std::string_view rule;
  std::string_view what;
  friend auto operator<=>(const Wrong&, const Wrong&) = default;
};
constexpr Wrong idle{"idle", "did not run, and neither did its checkpoint"}, doubled{"doubled", "was Ready while its checkpoint also ran"},
    stale{"stale", "had a checkpoint with old Secrets or ConfigMaps"},
    unstartable{"unstartable", "had a checkpoint that no kubelet would start"};

std::set<Wrong> wrongs_of(const Checkpoint& look) {
  std::set<Wrong> wrongs;
  const bool runs_always = is_checkpointer(look.subject), is_copied = look.copy != "none";
  if (look.parent == "ready") {
    if (!is_copied && look.running != 0) wrongs.insert({"missing", "was Ready and had no checkpoint"});  // only running pods are copied
    // For a while after a reboot, the API shows pods as Ready that have not come back. So a single process is just the copy.
    if (look.copy == "active" && !runs_always && look.running != 0 && look.running != 1) wrongs.insert(doubled);
    if (look.copy == "inactive" && runs_always) wrongs.insert(unstartable);
    if (look.data == "partial" && is_copied) wrongs.insert({"partial", "had a checkpoint without all Secrets and ConfigMaps"});
  }
  if (look.parent == "bound" && is_copied) wrongs.insert({"premature", "had never run and had a checkpoint"});
  if (look.parent != "gone" && look.parent != "unknown" && look.copy == "inactive" && look.running == 0) wrongs.insert(idle);
  if (look.data == "stale") wrongs.insert(stale);
  if (look.data == "surplus") wrongs.insert({"litter", "had old versions of its Secrets or ConfigMaps beside its checkpoint"});
  if (!is_copied && look.data != "none") wrongs.insert({"litter", "no longer had a checkpoint, but its Secrets were still on disk"});
  return wrongs;
}

/// What is known of one parent.
struct Parent {
  Checkpoint seen;  ///< its last observation
  std::map<Wrong, Duration> wrong_since;
  std::optional<Duration> gone_since, leaving_since, unseen_since, ready_since, ready_until;
  Duration perhaps_gone_since{};  ///< from then until it was gone, it was terminating or no API server answered
  std::optional<Duration> surely_gone_since;  ///< reset by an API outage, in which no grace period passes
  /// A long outage of the API in which the copy was started. It ends when an API server reports the parent as gone.
  std::optional<Interval> denied;
  std::optional<Duration> missed_before;  ///< when it was first missed, before a return that its checkpointer may not have noticed
  Duration back_since{};
  std::vector<Duration> stops;  ///< of its copy, since the parent was last Ready
  bool ran_in_grace = false;  ///< its copy ran since the parent was gone
  bool ever_seen = false;

  bool is_copied() const { return !seen.copy.empty() && seen.copy != "none"; }
  bool is_active() const { return seen.copy == "active"; }
  /// For a parent that is gone: the earliest time at which its checkpointer can have missed it.
  Duration first_missed() const {
    return std::min(std::max(perhaps_gone_since, *gone_since - heard_late_max), missed_before.value_or(Duration::max()));
  }
};

class Parents {
 public:
  Parents(const Observed& run, Findings& found)
      : run_(run),
        found_(found),
        look_(checkpoint_poll(run.timers)),
        grace_(checkpoint_grace(run.timers)),
        late_(checkpoint_seen_late(run)) {}

  void follow(const Checkpoint& look) {
    const std::string& pod = look.subject;
    Parent& parent = parents_[pod];
    if (are_old_copies_needed()) needed_until_ = look.time;
    const bool is_ready = look.parent == "ready" || look.ready;
    const auto departure =
        is_checkpointer(pod) && look.is_parent_there() ? left_first_.extract(look.node) : decltype(left_first_)::node_type();
    if (departure && look.time - departure.mapped() <= late_) relieved_.emplace(look.node, look.time);
    follow_readiness(parent, is_ready, look.time);

    const bool was_copied = parent.is_copied(), was_active = parent.is_active();
    parent.seen = look;
    judge_wrongs(parent, wrongs_now(parent), look.time);
    for (const std::string& flaw : look.flaws) found_.at({"flawed", pod, look.node}, look.time, "the checkpoint of " + pod + " " + flaw);
    is_any_known = is_any_known || look.parent != "unseen" || look.running >= 0;
    if (look.parent == "unseen" && parent.is_copied() && parent.surely_gone_since) {
      judge_stay(parent, {*parent.surely_gone_since, look.time});
    }
    follow_presence(parent, was_copied);
    if (look.parent == "ready") parent.stops.clear();
    else if (was_active && !parent.is_active()) judge_stop(parent);
    made += parent.is_copied() && !was_copied;
    if (is_checkpointer(pod) && parent.is_active() && !was_copied) relieved_.emplace(look.node, look.time);  // it has made its own copy
    if (was_copied && !parent.is_copied()) judge_removal(parent, was_active);
    if (!parent.is_copied()) parent.missed_before.reset();
  }

  void follow(const Level& api) {
    if (api.healthy > std::exchange(api_servers_, api.healthy)) api_server_back_ = api.time;
  }

  /// Follows a step that a checkpointer reports in an Event about the parent.
  void follow(const KubernetesEvent& told) {
    if (told.source != "pod-checkpointer" || !told.reason.ends_with("ctivated")) return;
    heard_.erase(told.subject + (told.reason == "CheckpointActivated" ? " CheckpointDeactivated" : " CheckpointActivated"));
    const auto [before, is_first] = heard_.try_emplace(told.subject + " " + told.reason, told.time);
    if (!is_first && told.time - std::exchange(before->second, told.time) < look_) {
      found_.at({"two_checkpointers", told.subject}, told.time, "two checkpointers reported " + told.reason + " of " + told.subject);
    }
  }

  void end() {
    for (auto& [pod, parent] : parents_) {
      judge_wrongs(parent, {}, run_.end);
      if (parent.is_copied() && parent.surely_gone_since) judge_stay(parent, {*parent.surely_gone_since, run_.end});
    }
  }

  std::size_t made = 0, removed = 0;
  bool is_any_known = false;  ///< any pod that asks for a checkpoint was seen

 private:
  template <class Test>
  bool any_parent(Test test) const {
    return std::ranges::any_of(parents_, [&test](const auto& one) { return test(one.first, one.second); });
  }

  std::set<Wrong> wrongs_now(Parent& parent) const {
    const Checkpoint& look = parent.seen;
    std::set<Wrong> wrongs = wrongs_of(look);
    // Only one checkpointer works on a node. The next one takes over when its predecessor's copy is removed, after the grace period.
    const auto is_predecessor = [&look](const std::string& pod, const Parent& other) {
      return pod != look.subject && is_checkpointer(pod) && other.seen.node == look.node && other.is_active();
    };
    if (is_checkpointer(look.subject) && any_parent(is_predecessor)) wrongs.erase(idle), wrongs.erase(unstartable);
    parent.ran_in_grace = look.parent == "gone" && (parent.ran_in_grace || parent.is_active());
    if (parent.ran_in_grace && look.copy == "inactive") {
      wrongs.insert({"stopped_in_grace", "was deleted, and its checkpoint was stopped before the grace period ended"});
    }
    return wrongs;
  }

  void judge_wrongs(Parent& parent, const std::set<Wrong>& wrongs, Duration now) {
    std::erase_if(parent.wrong_since, [&](const auto& known) {
      const auto& [wrong, since] = known;
      if (wrongs.contains(wrong)) return false;
      const Duration allowed = 2 * look_ + late_ +
                               (wrong == stale     ? checkpoint_refresh(run_.timers)
                                : wrong == doubled ? api_server_start_max(run_)
                                                   : 0s);
      found_.lasted({wrong.rule, parent.seen.subject, parent.seen.node}, {since, now}, allowed,
                    parent.seen.subject + " " + std::string(wrong.what));
      return true;
    });
    for (const Wrong& wrong : wrongs) parent.wrong_since.try_emplace(wrong, now);
  }

  /// A parent that is Ready for less than one poll, between two crashes, does not count as having taken over.
  void follow_readiness(Parent& parent, bool is_ready, Duration now) const {
    if (is_ready) parent.ready_since = parent.ready_since.value_or(now);
    else if (const auto since = std::exchange(parent.ready_since, std::nullopt); since && now - *since >= look_) parent.ready_until = now;
  }

  void follow_presence(Parent& parent, bool was_copied) const {
    const Checkpoint& look = parent.seen;
    const bool is_unseen = look.parent == "unseen";
    parent.ever_seen = parent.ever_seen || (look.parent != "unknown" && !is_unseen);
    if (look.is_parent_there() && parent.gone_since) {
      if (was_copied) parent.missed_before = parent.first_missed();
      parent.back_since = look.time;
      parent.gone_since.reset();
    } else if (!look.is_parent_there() && !is_unseen && !parent.gone_since) {
      if (look.time - parent.back_since > look_ + late_) parent.missed_before.reset();
      parent.gone_since = look.time;
      parent.perhaps_gone_since = std::min(parent.unseen_since.value_or(look.time), parent.leaving_since.value_or(look.time));
    }
    if (look.leaves) parent.leaving_since = parent.leaving_since.value_or(look.time);
    else if (!is_unseen) parent.leaving_since.reset();
    parent.surely_gone_since = !parent.gone_since || is_unseen ? std::optional<Duration>() : parent.surely_gone_since.value_or(look.time);
    // A checkpointer's copy always runs, so an API outage does not start it.
    const bool is_grace_running = is_checkpointer(look.subject) && parent.gone_since < look.time;
    if (look.parent != "gone") {
      parent.denied.reset();
    } else if (!is_grace_running && parent.unseen_since && look.time - *parent.unseen_since > 2 * look_ + late_ && parent.is_active()) {
      parent.denied = {*parent.unseen_since, look.time};
    }
    parent.unseen_since = is_unseen ? parent.unseen_since.value_or(look.time) : std::optional<Duration>();
  }

  void judge_stop(Parent& parent) {
    constexpr std::size_t in_vain = 4;
    parent.stops.push_back(parent.seen.time);
    if (parent.stops.size() < in_vain) return;
    found_.within({"stopped_in_vain", parent.seen.subject, parent.seen.node},
                  {parent.stops[parent.stops.size() - in_vain], parent.seen.time},
                  "the checkpoint of " + parent.seen.subject + " had been stopped " + std::to_string(parent.stops.size()) +
                      " times though the pod was never Ready");
  }

  /// How long a copy may stay after its parent is gone. It keeps serving until the next API server on its node serves.
  Duration longest_kept() const { return grace_ + 3 * look_ + late_ + api_server_start_max(run_); }

  /// The grace periods restart when one checkpointer hands over to the next.
  void judge_stay(const Parent& parent, Interval time) {
    const std::string &pod = parent.seen.subject, &node = parent.seen.node;
    if (is_api_server(pod) && (are_old_copies_needed() || time.end - needed_until_ <= longest_kept())) return;
    std::vector<Interval> changes;
    for (const auto& [where, when] : relieved_) {
      if (where == node) changes.push_back({when, when});
    }
    for (const Interval part : without(time, changes)) {
      found_.lasted({"removed_late", pod, node}, part, longest_kept(),
                    "the checkpoint of " + pod + " was still there after its parent was gone, and the grace period is " + describe(grace_));
    }
  }

  void judge_removal(const Parent& parent, bool was_active) {
    const std::string &pod = parent.seen.subject, &node = parent.seen.node;
    const Duration now = parent.seen.time;
    const std::string was_removed = "the checkpoint of " + pod + " was removed";
    ++removed;
    if (parent.unseen_since && now - *parent.unseen_since > 2 * look_) {
      const bool is_api_back = api_server_back_ > *parent.unseen_since;
      const Charge charge{is_api_back ? "removed_unconfirmed" : "removed_unasked", pod, node};
      return found_.within(charge, {is_api_back ? now : *parent.unseen_since, now},
                           was_removed + ", and no API server had answered since " + describe(*parent.unseen_since));
    }
    const std::optional<Duration> unguarded = unguarded_since(node);
    if (parent.denied && !unguarded && now - parent.denied->end < grace_ / 4) {
      found_.within({"removed_after_silence", pod, node}, {parent.denied->begin, now},
                    was_removed + " " + describe(now - parent.denied->end) +
                        " after an API server was available again, and the grace period is " + describe(grace_));
    }
    const bool was_last_checkpointer = is_checkpointer(pod) && !any_parent([&](const std::string& other, const Parent& it) {
      return is_checkpointer(other) && it.seen.node == node && it.is_copied();
    });
    for (const auto& [other, beside] : parents_) {
      if (!was_last_checkpointer || !unguarded || beside.seen.node != node || !beside.is_copied()) continue;
      found_.at({"left_first", node}, now, was_removed + " before that of " + other);
      left_first_[node] = now;
    }
    const bool was_last_server = is_api_server(pod) && !unguarded && is_last_api_server(node, was_active, now);
    if (was_last_server) found_.at({"last_api_server", pod, node}, now, was_removed + ", and no other API server was Ready");

    const Duration since = std::min(parent.gone_since.value_or(now), unguarded.value_or(now));
    const Duration missed = parent.gone_since ? std::min(since, parent.first_missed()) : since;
    // Its checkpointer must have missed the parent for the part of the grace in which we saw it.
    if (parent.ever_seen) {
      found_.lasted(
          {"removed_early", pod, node}, {now - (grace_ - look_ - late_), missed}, 0s,
          was_removed + " at " + describe(now) + ", " +
              (since < now || parent.gone_since ? describe(now - since) + " after its parent was gone" : "while its parent was there") +
              ", and the grace period is " + describe(grace_));
    }
    // A checkpointer's own copy is removed last, after the grace period of a successor that came and went.
    judge_stay(parent, {std::max(is_checkpointer(pod) && unguarded ? *unguarded : since, parent.surely_gone_since.value_or(0s)), now});
    if (is_checkpointer(pod) && !unguarded) relieved_.emplace(node, now);
  }

  /// Since when no checkpointer has been wanted on a node; none while there is one.
  std::optional<Duration> unguarded_since(const std::string& node) const {
    std::optional<Duration> since;
    for (const auto& [pod, parent] : parents_) {
      if (parent.seen.node != node || !is_checkpointer(pod)) continue;
      if (!parent.gone_since) return std::nullopt;
      since = std::max(since, parent.gone_since);
    }
    return since;
  }

  bool is_api_server_ready() const {
    return any_parent(
        [](const std::string& pod, const Parent& it) { return is_api_server(pod) && it.seen.parent == "ready" && !it.seen.leaves; });
  }

  /// Whether no other API server has been Ready within the grace period, and the node has no API server pod that could serve instead. A
  /// copy that never had to run is not the last one while another copy runs.
  bool is_last_api_server(const std::string& node, bool was_active, Duration now) const {
    return !any_parent([&](const std::string& pod, const Parent& it) {
      const bool could_serve = it.seen.node == node ? !it.gone_since || it.is_active() : it.is_active() && !was_active;
      return is_api_server(pod) && (could_serve || it.ready_since || (it.ready_until && now - *it.ready_until <= grace_));
    });
  }

  /// Whether only the copies of deleted API servers serve, or only they would serve on some node after a power cut.
  bool are_old_copies_needed() const {
    return !is_api_server_ready() || any_parent([this](const std::string& pod, const Parent& it) {
      return is_api_server(pod) && it.ever_seen && !it.gone_since && !it.is_copied() && !unguarded_since(it.seen.node);
    });
  }

  const Observed& run_;
  Findings& found_;
  Duration look_, grace_, late_;
  std::map<std::string, Parent> parents_;
  std::int64_t api_servers_ = 0;  ///< how many are ready
  Duration api_server_back_{};
  Duration needed_until_{};  ///< until when the old copies of API servers were needed
  std::map<std::string, Duration> heard_;  ///< time of the last Event, by parent and reason
  std::set<std::pair<std::string, Duration>> relieved_;  ///< nodes, and when a checkpointer handed over to the next
  std::map<std::string, Duration> left_first_;  ///< by node: when a checkpointer left while other copies remained
};

Findings judge_checkpoints(const Observed& run) {
  Findings found;
  if (run.last<Checkpoint>() == nullptr) return found.cannot_tell("checkpoints were not watched");
  Parents parents(run, found);
  for (const Seen& event : run.events) {
    if (const auto* const look = event.as<Checkpoint>()) parents.follow(*look);
    if (const Level* const api = event.level("api")) parents.follow(*api);
    if (const auto* const told = event.as<KubernetesEvent>()) parents.follow(*told);
  }
  parents.end();
  if (!parents.is_any_known) return found.cannot_tell("no API server reported in time which pods request a checkpoint");
  return found.held(counted(parents.made, "checkpoint") + " created within two poll intervals, " + std::to_string(parents.removed) +
                    " removed after the grace period of " + describe(checkpoint_grace(run.timers)));
}

}  // namespace

const GuaranteeType guarantee::checkpoints_follow{.name = "checkpoints_follow",
                                                  .claim =
                                                      "Every pod that requests a checkpoint soon had a complete one, which ran only in its "
                                                      "absence and was removed after the grace period",
                                                  .details = "Reads `checkpoint`.",
                                                  .judged = Judged::when_asked,
                                                  .needs = Requirement::self_hosting,
                                                  .judge = judge_checkpoints};

}  // namespace skidpad::suites::self_hosting
