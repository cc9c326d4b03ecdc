// Checkpoints come and go with their parents, by the files on the nodes. A Ready parent has a whole copy that does not run beside it, and
// that runs when the parent does not. A copy goes when its parent has been gone for the grace period: not sooner, not much later, and not
// while no API server answers.
#include "harness/check/tolerances.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

/// What may be so for two looks, and no longer.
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
    if (!is_copied && look.running != 0) wrongs.insert({"missing", "was Ready and had no checkpoint"});  // only what runs is copied
    // For a while after a reboot the API calls Ready what has not come back: one process is the copy alone.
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
  Checkpoint seen;  ///< the last look at it
  std::map<Wrong, Duration> wrong_since;
  std::optional<Duration> gone_since, leaving_since, unseen_since, ready_since, ready_until;
  Duration perhaps_gone_since{};              ///< from then until it was gone it was being deleted, or nobody answered us
  std::optional<Duration> surely_gone_since;  ///< without an outage of the API since, in which no grace passes
  /// A long silence of the API in which its copy was started, until an API server denied the parent.
  std::optional<Interval> denied;
  std::optional<Duration> missed_before;      ///< before a return that its checkpointer need not have noticed
  Duration back_since{};
  std::vector<Duration> stops;  ///< of its copy, since it was Ready
  bool ran_in_grace = false;    ///< its copy did, since it was gone
  bool ever_seen = false;

  bool is_copied() const { return !seen.copy.empty() && seen.copy != "none"; }
  bool is_active() const { return seen.copy == "active"; }
  /// When its checkpointer may first have missed it, if it is gone.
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

  /// What a checkpointer says of a step, in an Event about the parent.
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
  bool is_any_known = false;  ///< of what asks for a checkpoint

 private:
  template <class Test>
  bool any_parent(Test test) const {
    return std::ranges::any_of(parents_, [&test](const auto& one) { return test(one.first, one.second); });
  }

  std::set<Wrong> wrongs_now(Parent& parent) const {
    const Checkpoint& look = parent.seen;
    std::set<Wrong> wrongs = wrongs_of(look);
    // One checkpointer works on a node: the next when the copy of the one before has gone, after its grace.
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

  /// One that is Ready for less than a look, between two crashes, relieves nobody.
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
    // Its copy always runs, so no silence starts it.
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

  /// After its parent was gone. It serves on until the next API server on its node does.
  Duration longest_kept() const { return grace_ + 3 * look_ + late_ + api_server_start_max(run_); }

  /// The graces begin anew when a checkpointer makes way for the next.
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
    // A checkpointer's own copy goes last, after the grace of a successor that came and went.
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

  /// No other has been Ready for a grace, and the node has no pod of one that could serve in its place. A copy that never had to run is
  /// none while another does.
  bool is_last_api_server(const std::string& node, bool was_active, Duration now) const {
    return !any_parent([&](const std::string& pod, const Parent& it) {
      const bool could_serve = it.seen.node == node ? !it.gone_since || it.is_active() : it.is_active() && !was_active;
      return is_api_server(pod) && (could_serve || it.ready_since || (it.ready_until && now - *it.ready_until <= grace_));
    });
  }

  /// The copies of API servers that have gone are all that serves, or all that would on a node after a power cut.
  bool are_old_copies_needed() const {
    return !is_api_server_ready() || any_parent([this](const std::string& pod, const Parent& it) {
      return is_api_server(pod) && it.ever_seen && !it.gone_since && !it.is_copied() && !unguarded_since(it.seen.node);
    });
  }

  const Observed& run_;
  Findings& found_;
  Duration look_, grace_, late_;
  std::map<std::string, Parent> parents_;
  std::int64_t api_servers_ = 0;  ///< that are ready
  Duration api_server_back_{};
  Duration needed_until_{};  ///< the old copies of API servers
  std::map<std::string, Duration> heard_;                ///< when last, by parent and reason
  std::set<std::pair<std::string, Duration>> relieved_;  ///< nodes, and when a checkpointer made way for the next
  std::map<std::string, Duration> left_first_;  ///< by node: when a checkpointer left other copies to nobody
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
