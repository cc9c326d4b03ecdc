#include "harness/check/checkpoints.hpp"

#include <map>
#include <set>

#include "harness/check/api_server_start.hpp"
#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using runtime::text_at;

/// What is known of one parent.
struct ParentStory {
  std::string node;
  history::Event seen;                          ///< the last look at it
  std::map<std::string, Duration> wrong_since;  ///< by what must not last
  std::optional<Duration> gone_since, leaving_since, unseen_since, ready_until;
  Duration perhaps_gone_since{};                ///< from then until it was gone it was being deleted, or nobody answered us
  std::optional<Duration> surely_gone_since;    ///< without an outage of the API since, in which no grace passes
  std::optional<Duration> denied_since;         ///< by an API server after a long silence in which its copy was begun
  std::optional<Duration> missed_before;        ///< before a return that its checkpointer need not have noticed
  Duration back_since{};
  bool ran_in_grace = false;                    ///< its copy did, since it was gone
  std::size_t stopped_in_vain = 0;  ///< how often its copy ended since it was Ready
  std::ptrdiff_t faults_before = 0;
  bool ever_seen = false;
  bool copied = false, ever_copied = false;
  bool active = false;
};

constexpr std::size_t stops_in_vain_max = 3;

/// What a busy machine adds to each look, of the checkpointers and of those who watch them.
constexpr Duration late_min = std::chrono::milliseconds(500);
/// Where real API servers begin, all else waits for a processor.
constexpr Duration late_min_beside_real = std::chrono::milliseconds(1500);

constexpr char missing[] = "was Ready and had no checkpoint";
constexpr char doubled[] = "was Ready and its copy ran, too,";
constexpr char idle[] = "did not run, and neither did its copy,";
constexpr char unstartable[] = "had a copy that no kubelet would start";
constexpr char surplus[] = "had old versions of its Secrets or ConfigMaps beside its checkpoint";
constexpr char orphaned[] = "had no checkpoint any more, but its Secrets lay there";
constexpr char stale[] = "had a checkpoint with old Secrets or ConfigMaps";

/// What may be so for some looks, and no longer.
std::set<std::string> wrongs_of(const history::Event& event) {
  const std::string parent = text_at(event.fields, {"parent"}), copy = text_at(event.fields, {"copy"}), data = text_at(event.fields, {"data"});
  const std::int64_t running = runtime::integer_at(event.fields, {"running"}, -1);
  const bool runs_always = is_checkpointer(event.subject);
  std::set<std::string> wrongs;
  if (parent == "ready") {
    if (copy == "none" && running != 0) wrongs.insert(missing);  // only what runs is copied
    // For a while after a reboot the API calls Ready what has not come back: one process is the copy alone.
    if (copy == "active" && !runs_always && running != 0 && running != 1) wrongs.insert(doubled);
    if (copy == "inactive" && runs_always) wrongs.insert(unstartable);
    if (data == "partial" && copy != "none") wrongs.insert("had a checkpoint without all Secrets and ConfigMaps");
  }
  if (parent == "bound" && copy != "none") wrongs.insert("had never run and had a checkpoint");
  if (parent != "gone" && parent != "unknown" && copy == "inactive" && running == 0) wrongs.insert(idle);
  if (data == "stale") wrongs.insert(stale);
  if (data == "surplus") wrongs.insert(surplus);
  if (copy == "none" && data != "none") wrongs.insert(orphaned);
  return wrongs;
}

class Stories {
 public:
  Stories(const history::Timers& timers, Duration begins_within, std::vector<history::FaultInterval> faults)
      : faults_(std::move(faults)), begins_within_(begins_within), look_(checkpoint_poll(timers)), grace_(checkpoint_grace(timers)), refresh_(checkpoint_refresh(timers)), late_(std::max<Duration>(look_ / 2, begins_within > Duration::zero() ? late_min_beside_real : late_min)) {}

  void follow(const history::Event& event) {
    ParentStory& story = stories_[event.subject];
    if (wiped_.contains(text_at(event.fields, {"node"}))) {
      story = ParentStory();
      return;
    }
    story.node = text_at(event.fields, {"node"});
    const std::string parent = text_at(event.fields, {"parent"}), copy = text_at(event.fields, {"copy"});
    story.ran_in_grace = parent == "gone" && (story.ran_in_grace || copy == "active");
    if (!is_api_server_ready()) none_ready_until_ = event.time;
    if (are_old_copies_needed()) needed_until_ = event.time;
    const bool is_ready = parent == "ready" || runtime::bool_at(event.fields, {"ready"});
    // Its checkpointer may have heard of another API server before us.
    if (is_ready && is_api_server(event.subject)) std::erase_if(last_ones_removed_, [&](const auto& removal) { return event.time - removal.second <= heard_late_max; });
    if (is_checkpointer(event.subject) && (parent == "ready" || parent == "there" || parent == "bound")) hear_of_successor(story.node, event.time);
    if (is_ready) story.ready_until = Duration::max();
    else if (story.ready_until == Duration::max()) story.ready_until = event.time;
    story.seen = event;
    std::set<std::string> wrongs = wrongs_now(event);
    if (story.ran_in_grace && copy == "inactive") wrongs.insert("was gone and had its copy stopped before the grace was over");
    if (parent == "gone" && story.unseen_since && were_we_blinded(story.node, *story.unseen_since)) story.wrong_since.erase(idle);
    if (parent == "unseen" && copy == "active" && were_we_blinded(story.node, event.time)) story.wrong_since.erase(idle);  // this look took its time
    judge_wrongs(event.subject, story, wrongs, event.time);
    for (const Json& flaw : runtime::list_at(event.fields, {"flaws"})) evidence_.push_back("at " + describe(event.time) + " the checkpoint of " + event.subject + " " + flaw.get<std::string>());
    story.ever_seen = story.ever_seen || (parent != "unknown" && parent != "unseen");
    is_any_known_ = is_any_known_ || parent != "unseen" || runtime::integer_at(event.fields, {"running"}, -1) >= 0;
    if (parent == "ready" || parent == "there" || parent == "bound") {
      if (story.gone_since) {
        if (story.copied) story.missed_before = first_missed(story, *story.gone_since);
        story.back_since = event.time;
      }
      story.gone_since.reset();
    } else if (parent != "unseen" && !story.gone_since) {
      if (story.missed_before && answered(story.node, story.back_since, event.time) > look_ + late_) story.missed_before.reset();
      story.gone_since = event.time;
      story.perhaps_gone_since = std::min(story.unseen_since.value_or(event.time), story.leaving_since.value_or(event.time));
    }
    if (event.fields.contains("leaves")) story.leaving_since = story.leaving_since.value_or(event.time);
    else if (parent != "unseen") story.leaving_since.reset();
    if (!story.gone_since || parent == "unseen") story.surely_gone_since.reset();
    else if (!story.surely_gone_since) story.surely_gone_since = event.time;
    const bool is_grace_running = is_checkpointer(event.subject) && story.gone_since < event.time;  // its copy always runs, so no silence begins it
    if (parent != "gone") story.denied_since.reset();
    else if (!is_grace_running && story.unseen_since && event.time - *story.unseen_since > 2 * look_ + late_ && copy == "active" && !were_packets_lost_since(*story.unseen_since)) story.denied_since = event.time;
    if (parent != "unseen") story.unseen_since.reset();
    else if (!story.unseen_since) story.unseen_since = event.time;
    const bool active = copy == "active", was_active = std::exchange(story.active, active);
    // Each fault may call for the copy anew.
    const auto faults_so_far = std::count_if(faults_.begin(), faults_.end(), [&](const history::FaultInterval& fault) { return fault.injected <= event.time; });
    if (std::exchange(story.faults_before, faults_so_far) != faults_so_far) story.stopped_in_vain = 0;
    if (parent == "ready") story.stopped_in_vain = 0;
    else if (was_active && !active && !is_silenced(story.node, event.time) && ++story.stopped_in_vain == stops_in_vain_max + 1)
      evidence_.push_back("at " + describe(event.time) + " the copy of " + event.subject + " had been stopped " + std::to_string(story.stopped_in_vain) + " times though the pod was never Ready");
    const bool copied = copy != "none";
    const bool was_copied = std::exchange(story.copied, copied);
    story.ever_copied = copied || (story.ever_copied && !story.gone_since);  // a new pod of that name begins anew
    made_ += copied && !was_copied;
    if (is_checkpointer(event.subject) && active && !was_copied) relieved_.emplace(story.node, event.time);  // it has made its own copy
    if (was_copied && !copied) judge_removal(event.subject, story, was_active, event.time);
    if (!copied) story.missed_before.reset();
  }
  void wipe(const std::string& node) { wiped_.insert(node); }
  /// Whose questions are lost on the way may need much longer.
  void lose_packets(const history::Event& fault) {
    lossy_.insert(fault.subject);
    packets_lost_ = fault.time;
  }
  /// Nobody can ask anything of it, or look at it, until it is back.
  void power_off(const history::Event& fault, const std::string& node) {
    const Duration now = fault.time;
    off_.emplace(fault.subject, node);
    for (auto& [pod, story] : stories_) {
      if (story.node == node) judge_wrongs(pod, story, {}, now);
    }
  }
  /// Whoever freezes a program: it keeps its port, and no copy could take its place.
  void freeze(const history::Event& fault) {
    frozen_[fault.subject] = fault;
    judge_anew(fault.time);
  }
  void thaw(const history::Event& healed) {
    if (off_.erase(healed.subject) > 0) has_booted_twice_ = std::exchange(powered_on_, healed.time).has_value();
    if (frozen_.erase(healed.subject) > 0) judge_anew(healed.time);
    if (lossy_.erase(healed.subject) > 0) packets_lost_ = healed.time;
  }
  void see_member(const history::Event& member) { etcd_nodes_.insert(text_at(member.fields, {"node"})); }
  void count_api_servers(const history::Event& level) {
    const std::int64_t healthy = runtime::integer_at(level.fields, {"healthy"});
    if (healthy > std::exchange(api_servers_, healthy)) api_server_back_ = level.time;
  }
  /// What a checkpointer says of a step in an event about the parent.
  void hear(const history::Event& event) {
    const std::string reason = text_at(event.fields, {"reason"});
    if (text_at(event.fields, {"source"}) != "pod-checkpointer" || !reason.ends_with("ctivated")) return;
    const auto [before, first] = heard_.try_emplace(event.subject + " " + reason, event.time);
    // What was told before an outage of the API we hear together with what was told after it.
    if (none_ready_until_ > Duration::zero() && event.time - none_ready_until_ <= heard_late_max) return;
    if (powered_on_ && event.time - *powered_on_ <= heard_late_max) return;
    // What was told in two boots comes together when our watch has backed off.
    if (powered_on_ && has_booted_twice_ && event.time - *powered_on_ <= std::chrono::minutes(1)) return;
    if (!first && event.time - std::exchange(before->second, event.time) < look_) evidence_.push_back("at " + describe(event.time) + " two checkpointers told " + reason + " of " + event.subject);
  }

  ConductResult end(Duration now) {
    for (auto& [pod, story] : stories_) {
      judge_wrongs(pod, story, {}, now);
      if (story.copied && story.surely_gone_since && informed(story.node, *story.surely_gone_since, now) > longest_kept() && !was_needed(pod, now))
        evidence_.push_back("the checkpoint of " + pod + " was still there " + describe(now - *story.surely_gone_since) + " after its parent was gone");
    }
    for (const auto& [pod, time] : last_ones_removed_) evidence_.push_back("the checkpoint of " + pod + " was removed at " + describe(time) + ", and no other API server was Ready");
    for (const Departure& departure : left_first_) evidence_.push_back(departure.told);
    ConductResult result;
    result.evidence = std::move(evidence_);
    result.verdict = !result.evidence.empty() ? Verdict::fail : is_any_known_ ? Verdict::pass : Verdict::unknown;
    if (stories_.empty()) result.reason = "nobody looked for checkpoints";
    else if (!result.evidence.empty()) result.reason = result.evidence.front();
    else if (!is_any_known_) result.reason = "no API server told in time which pods ask for a checkpoint";
    else result.reason = counted(made_, "checkpoint") + " made within two looks, " + std::to_string(removed_) + " removed after the grace of " + describe(grace_);
    return result;
  }

 private:
  struct Departure {
    std::string node;
    Duration time;
    std::string told;
  };

  /// The checkpointer that left may have heard of it a look before us.
  void hear_of_successor(const std::string& node, Duration now) {
    if (std::erase_if(left_first_, [&](const Departure& departure) { return departure.node == node && now - departure.time <= late_; }) > 0) relieved_.emplace(node, now);
  }

  /// Whatever its pods do, the API will not call them Ready.
  bool is_silenced(const std::string& node, Duration now) const {
    return std::any_of(faults_.begin(), faults_.end(), [&](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::node_silent) && fault.is_on(node) && overlaps({time_of(fault)}, now, now); });
  }

  bool is_frozen(const history::Event& look) const {
    return std::any_of(frozen_.begin(), frozen_.end(), [&](const auto& fault) {
      std::string program = text_at(fault.second.fields, {"process"});
      std::replace(program.begin(), program.end(), '_', '-');
      if (program == "workload") program = "guest";  // the pod of bind_pod
      const Json& targets = runtime::list_at(fault.second.fields, {"targets"});
      return look.subject.starts_with("kube-system/" + program + "-") && std::find(targets.begin(), targets.end(), text_at(look.fields, {"node"})) != targets.end();
    });
  }

  /// One checkpointer works on a node: the next when the copy of the one before has gone, after its grace.
  bool waits_for_another(const history::Event& look) const {
    return std::any_of(stories_.begin(), stories_.end(), [&](const auto& story) {
      return story.first != look.subject && is_checkpointer(story.first) && story.second.node == text_at(look.fields, {"node"}) && story.second.active;
    });
  }

  std::set<std::string> wrongs_now(const history::Event& look) const {
    if (std::any_of(off_.begin(), off_.end(), [&](const auto& off) { return off.second == text_at(look.fields, {"node"}); })) return {};
    std::set<std::string> wrongs = wrongs_of(look);
    // When our questions are lost, its checkpointer may know well that the parent has gone.
    if (is_frozen(look) || (!lossy_.empty() && text_at(look.fields, {"parent"}) == "unseen")) wrongs.erase(idle);
    if (is_checkpointer(look.subject) && waits_for_another(look)) {
      wrongs.erase(idle);
      wrongs.erase(unstartable);
    }
    return wrongs;
  }

  /// Looks are told only when they show something new.
  void judge_anew(Duration now) {
    for (auto& [pod, story] : stories_) {
      const bool was_idle = story.wrong_since.contains(idle), is_idle = wrongs_now(story.seen).contains(idle);
      if (was_idle == is_idle) continue;
      std::set<std::string> wrongs;
      for (const auto& [wrong, since] : story.wrong_since) wrongs.insert(wrong);
      if (is_idle) wrongs.insert(idle);
      else wrongs.erase(idle);
      judge_wrongs(pod, story, wrongs, now);
    }
  }

  /// After its parent was gone. It serves on until the next API server on its node does.
  Duration longest_kept() const { return grace_ + 3 * look_ + late_ + begins_within_; }

  /// A frozen kubelet restarts no checkpointer.
  Duration felt_until(const history::FaultInterval& fault, const std::string& node) const {
    Duration end = time_of(fault).end;
    if (!fault.effects.has(history::Effect::process_ended)) return end;
    for (const history::FaultInterval& other : faults_) {
      if (other.process == "kubelet" && other.is_on(node) && other.injected <= end) end = std::max(end, time_of(other).end);
    }
    return end;
  }

  /// The longest time in between without such a fault on the node, and in which it had power and time to start its checkpointer.
  Duration longest_without(bool (*hinders)(const history::FaultInterval&), const std::string& node, Duration from, Duration to) const {
    std::vector<Disturbance> hindered;
    for (const history::FaultInterval& fault : faults_) {
      if (skips_time(fault)) hindered.push_back(time_of(fault));
      if (!fault.is_on(node) && !is_failing_mishap(fault)) continue;  // such a mishap hits every node, and names that of its first call only
      if (fault.effects.has(history::Effect::power_lost)) hindered.push_back({fault.injected, fault.healed.value_or(to) + 2 * look_ + late_});
      else if (hinders(fault)) hindered.push_back({fault.injected, felt_until(fault, node) + (fault.effects.has(history::Effect::node_silent) ? heard_late_max : Duration::zero())});  // a question may still hang
    }
    return longest_calm(hindered, from, to);
  }
  /// Its checkpointer ran, and was told the truth.
  Duration unhindered(const std::string& node, Duration from, Duration to) const { return longest_without(hits_checkpointer, node, from, to); }
  /// Likewise, and it could reach the API.
  Duration informed(const std::string& node, Duration from, Duration to) const {
    const auto hinders = [](const history::FaultInterval& fault) { return hits_checkpointer(fault) || fault.effects.has(history::Effect::node_silent); };
    const auto relieved = relieved_.upper_bound({node, from});
    if (relieved != relieved_.end() && relieved->first == node && relieved->second < to) return std::max(informed(node, from, relieved->second), informed(node, relieved->second, to));
    // When another node falls silent it may be asking there, or etcd may have to elect a leader. Without its only member nobody answers at all.
    Duration longest{};
    for (const history::FaultInterval& fault : faults_) {
      const bool cuts_etcd_off = fault.effects.has(history::Effect::node_silent) && fault.effects.has(history::Effect::member_hit) && etcd_nodes_.size() == 1 && fault.is_on(*etcd_nodes_.begin());
      const bool hangs = freezes_api_server(fault) || cuts_etcd_off;
      const Duration over = (hangs ? fault.healed.value_or(to) : fault.injected) + heard_late_max;
      if (!(hangs || fault.effects.has(history::Effect::node_silent)) || over < from || fault.injected > to) continue;
      longest = std::max(longest, longest_without(hinders, node, from, fault.injected));
      from = std::min(to, over);
    }
    return std::max(longest, longest_without(hinders, node, from, to));
  }
  /// Its calls to the API did not fail, and it could write.
  Duration answered(const std::string& node, Duration from, Duration to) const {
    return longest_without([](const history::FaultInterval& fault) { return (fault.process == "checkpointer" && (fault.effects == history::Effects() || is_mishap(fault))) || fault.effects.has(history::Effect::files_unwritable); }, node, from, to);
  }
  /// Likewise, and it could read every manifest: nobody knows which old Secrets an unreadable one mounts.
  Duration could_tidy(const std::string& node, Duration from, Duration to) const {
    const auto is_strewn = [](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::files_strewn); };
    return std::min(answered(node, from, to), longest_without(is_strewn, node, from, to));
  }

  /// A look that asks a frozen API server ends only with its timeout. That costs one look, where a grace (see `informed`) needs all of them.
  Duration hang_of_look(Duration from, Duration to) const {
    const auto holds_it_up = [&](const history::FaultInterval& fault) { return freezes_api_server(fault) && fault.injected < to && fault.healed.value_or(to) > from; };
    return std::ranges::any_of(faults_, holds_it_up) ? heard_late_max : Duration::zero();
  }

  /// Our questions may have gone to another node just when that lost its power, and the checkpointer's not.
  bool were_we_blinded(const std::string& node, Duration since) const {
    return std::any_of(faults_.begin(), faults_.end(), [&](const history::FaultInterval& fault) {
      return fault.effects.has(history::Effect::power_lost) && !fault.is_on(node) && fault.injected <= since && since - fault.injected <= heard_late_max;
    });
  }

  bool was_another_cut_off(const std::string& node, Duration from, Duration to) const {
    return std::any_of(faults_.begin(), faults_.end(), [&](const history::FaultInterval& fault) {
      const bool cuts = fault.effects == history::Effects{history::Effect::node_silent, history::Effect::member_hit};
      const bool is_one_dark = fault.effects.has(history::Effect::power_lost) && off_.size() == 1 && were_we_blinded(node, from);
      return (cuts || is_one_dark) && !fault.is_on(node) && overlaps({time_of(fault)}, from, to);
    });
  }

  static bool is_api_server(const std::string& pod) { return pod.starts_with("kube-system/kube-apiserver-"); }
  bool is_api_server_ready() const {
    return std::any_of(stories_.begin(), stories_.end(), [](const auto& story) { return is_api_server(story.first) && text_at(story.second.seen.fields, {"parent"}) == "ready" && !story.second.seen.fields.contains("leaves"); });
  }
  /// No other has been Ready for a grace, and the node has no pod of one that could serve in its place. A copy that never had to run is none while another does.
  bool is_last_api_server(const std::string& node, bool was_active, Duration now) const {
    return std::none_of(stories_.begin(), stories_.end(), [&](const auto& story) {
      const ParentStory& other = story.second;
      const bool could_serve = other.node == node ? !other.gone_since || other.active : other.active && !was_active;
      return is_api_server(story.first) && (could_serve || (other.ready_until && now - *other.ready_until <= grace_));
    });
  }
  /// The copies of API servers that have gone are all that serves, or all that would on a node after a power cut.
  bool are_old_copies_needed() const {
    return !is_api_server_ready() || std::ranges::any_of(stories_, [this](const auto& story) { return is_api_server(story.first) && story.second.ever_seen && !story.second.gone_since && !story.second.copied && !unguarded_since(story.second.node); });
  }
  bool was_needed(const std::string& pod, Duration now) const { return is_api_server(pod) && (are_old_copies_needed() || now - needed_until_ <= longest_kept()); }

  void judge_wrongs(const std::string& pod, ParentStory& story, const std::set<std::string>& wrongs, Duration now) {
    std::erase_if(story.wrong_since, [&](const auto& wrong) {
      if (wrongs.contains(wrong.first)) return false;
      const Duration longest = 2 * look_ + late_ + (wrong.first == stale ? refresh_ : wrong.first == doubled ? begins_within_ + hang_of_look(wrong.second, now) : Duration::zero());
      const bool needs_true_answers = wrong.first == idle || wrong.first == doubled || (wrong.first == missing && !story.ever_copied);
      const bool is_litter = wrong.first == surplus || wrong.first == orphaned;
      const auto time_to_mend = needs_true_answers ? &Stories::unhindered : is_litter ? &Stories::could_tidy : &Stories::answered;
      if ((this->*time_to_mend)(story.node, wrong.second, now) > longest) evidence_.push_back(pod + " " + wrong.first + " from " + describe(wrong.second) + " to " + describe(now));
      return true;
    });
    for (const std::string& wrong : wrongs) story.wrong_since.try_emplace(wrong, now);
  }

  /// Since when no checkpointer has been wanted on a node; none while there is one.
  std::optional<Duration> unguarded_since(const std::string& node) const {
    std::optional<Duration> since;
    for (const auto& [pod, story] : stories_) {
      if (story.node != node || !is_checkpointer(pod)) continue;
      if (!story.gone_since) return std::nullopt;
      since = std::max(since.value_or(*story.gone_since), *story.gone_since);
    }
    return since;
  }

  bool were_packets_lost_since(Duration time) const { return !lossy_.empty() || (packets_lost_ && *packets_lost_ >= time); }

  /// When its checkpointer may first have missed a parent that we saw gone.
  Duration first_missed(const ParentStory& story, Duration gone) const {
    // Its questions may have come through while ours were lost, or while one of ours hung.
    const bool were_ours_lost = were_packets_lost_since(story.perhaps_gone_since) || were_we_blinded(story.node, story.perhaps_gone_since);
    Duration first = were_ours_lost ? story.perhaps_gone_since : std::max(story.perhaps_gone_since, gone - heard_late_max);
    for (const history::FaultInterval& fault : faults_) {
      if (misleads_checkpointer(fault) && fault.is_on(story.node) && overlaps({time_of(fault)}, gone - look_, gone)) first = std::min(first, fault.injected);
    }
    return std::min(first, story.missed_before.value_or(first));
  }

  void judge_removal(const std::string& pod, const ParentStory& story, bool was_active, Duration now) {
    ++removed_;
    if (story.unseen_since && now - *story.unseen_since > 2 * look_) {
      if (were_packets_lost_since(*story.unseen_since) || was_another_cut_off(story.node, *story.unseen_since, now)) return;  // ours were, and perhaps not the checkpointer's
      if (api_server_back_ > *story.unseen_since && now - api_server_back_ <= heard_late_max) return;  // our question from before may still hang
      evidence_.push_back("the checkpoint of " + pod + " was removed by " + describe(now) + ", and no API server had answered since " + describe(*story.unseen_since));
      return;
    }
    const std::optional<Duration> unguarded = unguarded_since(story.node);
    if (story.denied_since && !unguarded && now - *story.denied_since < grace_ / 4)
      evidence_.push_back("the checkpoint of " + pod + " was removed " + describe(now - *story.denied_since) + " after an API server could speak again, and the grace is " + describe(grace_));
    const std::optional<Duration> since = story.gone_since && unguarded ? std::min(story.gone_since, unguarded) : story.gone_since ? story.gone_since : unguarded;
    const bool was_last_checkpointer = is_checkpointer(pod) && std::ranges::none_of(stories_, [&](const auto& other) { return other.first != pod && is_checkpointer(other.first) && other.second.node == story.node && other.second.copied; });
    for (const auto& [other, beside] : stories_) {
      if (was_last_checkpointer && !is_checkpointer(other) && unguarded && beside.node == story.node && beside.copied)
        left_first_.push_back({story.node, now, "the checkpoint of " + pod + " was removed at " + describe(now) + ", before that of " + other});
    }
    if (is_api_server(pod) && !unguarded && wiped_.empty() && is_last_api_server(story.node, was_active, now)) last_ones_removed_[pod] = now;
    const Duration after = since ? now - *since : Duration::zero();
    const bool is_excused = since && were_packets_lost_since(*since);
    const Duration known_for = story.gone_since ? std::max(after, now - first_missed(story, *story.gone_since)) : after;
    const bool early = story.ever_seen && known_for < grace_ - look_ - late_;
    // A checkpointer's own copy goes last, after the grace of a successor that came and went.
    const Duration due_from = std::max(is_checkpointer(pod) && unguarded ? *unguarded : since.value_or(now), story.surely_gone_since.value_or(Duration::zero()));
    const bool late = !is_excused && !was_needed(pod, now) && since && informed(story.node, due_from, now) > longest_kept();
    if (early || late)
      evidence_.push_back("the checkpoint of " + pod + " was removed " + (since ? describe(after) + " after its parent was gone" : std::string("while its parent was there")) + ", and the grace is " + describe(grace_));
    if (is_checkpointer(pod) && !unguarded) relieved_.emplace(story.node, now);
  }

  std::vector<history::FaultInterval> faults_;
  Duration begins_within_, look_, grace_, refresh_, late_;
  std::int64_t api_servers_ = 0;  ///< that are ready
  Duration api_server_back_{};
  std::map<std::string, Duration> heard_;  ///< when last, by parent and reason
  std::map<std::string, ParentStory> stories_;
  std::set<std::string> etcd_nodes_;
  std::set<std::pair<std::string, Duration>> relieved_;  ///< nodes, and when a checkpointer made way for the next, whose graces begin anew
  std::map<std::string, Duration> last_ones_removed_;  ///< checkpoints of API servers that nobody had relieved
  std::vector<Departure> left_first_;  ///< checkpointers that left other copies to nobody
  std::map<std::string, history::Event> frozen_;  ///< faults that last, by id
  std::multimap<std::string, std::string> off_;   ///< nodes without power, by fault
  Duration none_ready_until_{};                   ///< of the API servers
  Duration needed_until_{};                       ///< their old copies
  std::set<std::string> lossy_;  ///< faults that lose or delay packets, while they last
  std::optional<Duration> powered_on_;  ///< when a node was last
  bool has_booted_twice_ = false;
  std::optional<Duration> packets_lost_;  ///< when last
  std::set<std::string> wiped_;  ///< nodes whose disk a fault took, and the copies with it
  std::vector<std::string> evidence_;
  std::size_t made_ = 0, removed_ = 0;
  bool is_any_known_ = false;  ///< of what asks for a checkpoint
};

}  // namespace

ConductResult check_checkpoints_follow(const history::RunRecord& record) {
  Stories stories(record.header.timers, api_server_start_max(record), history::fault_intervals(record.events));
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) return stories.end(event.time);
    const history::Effects effects = history::effects_of(event);
    if (effects.has(history::Effect::disk_lost)) {
      for (const Json& target : runtime::list_at(event.fields, {"targets"})) stories.wipe(target.get<std::string>());
    }
    if (effects.has(history::Effect::power_lost)) {
      for (const Json& target : runtime::list_at(event.fields, {"targets"})) stories.power_off(event, target.get<std::string>());
    }
    if (effects.has(history::Effect::process_frozen)) stories.freeze(event);
    if (spoils_packets(text_at(event.fields, {"fault_kind"}))) stories.lose_packets(event);
    if (event.kind == history::event_kind::fault_healed) stories.thaw(event);
    if (event.kind == history::event_kind::object && event.subject.starts_with("EtcdMember/")) stories.see_member(event);
    if (event.kind == history::event_kind::level && event.subject == "api") stories.count_api_servers(event);
    if (event.kind == checkpoint_event) stories.follow(event);
    if (event.kind == history::event_kind::kubernetes_event) stories.hear(event);
  }
  return stories.end(history::end_time(record));
}

const GuaranteeType guarantee::checkpoints_follow{
    .name = "checkpoints_follow",
    .claim = "Every pod that asks for it had a whole checkpoint soon, which gave way to it, and kept it until it was gone for the grace",
    .meaning = "checkpoints come with their parents and go after the grace",
    .judged = Judged::when_asked,
    .needs = Requirement::self_hosting,
    .judge = of_record<check_checkpoints_follow>};

}  // namespace skidpad::check
