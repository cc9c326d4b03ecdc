#include "harness/check/backup_schedule.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using runtime::bool_at;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

std::set<std::string> whole_ones(const Event& look) {
  std::set<std::string> names;
  for (const Json& object : list_at(look.fields, {"objects"})) {
    if (bool_at(object, {"whole"})) names.insert(text_at(object, {"name"}));
  }
  return names;
}

/// Whether the operator's newest backup has overwritten one that was dated in the future: the name has moved to the end of its list.
bool is_written_again(const Json& before, const Json& now) {
  if (now.size() < 2) return false;
  const auto place = std::find(before.begin(), before.end(), now.back());
  return place != before.end() && now.back() != before.back() && std::find(std::next(place), before.end(), now[now.size() - 2]) != before.end();
}

/// Whether the operator says that backups are too old, beside how old they are.
class AgeJudge {
 public:
  explicit AgeJudge(const history::RunRecord& record) : late_(2 * record.header.timers.healer_poll_interval + record.header.timers.leader_lease_duration + attempt_time_max), absences_(operator_absences(record)), disturbed_(disturbances(record)) {}

  /// @param newest  when the newest whole backup was first seen. What is wrong, or "".
  std::string look(const Event& event, Duration newest, Duration every) {
    const bool says_stale = bool_at(event.fields, {"said_stale"});
    const Duration now = last_look_before(event), stale_at = newest + 2 * every, since = says_since_;
    const bool said = std::exchange(says_stale_, says_stale);
    if (said != says_stale) says_since_ = event.time;
    if (!said && longest_calm(absences_, std::max(since, stale_at), now) > late_) return "the newest backup was " + describe(now - newest) + " old, and that was not said";
    if (said && now < stale_at && longest_calm(absences_, std::max(since, newest), now) > late_) return "backups were said to be too old, and the newest was " + describe(now - newest) + " old";
    if (event.time >= stale_at) too_old_until_ = event.time;
    if (said && longest_calm(disturbed_, std::max(since, too_old_until_), now) > late_) return "backups were still said to be too old, and had come on time since " + describe(std::max(since, too_old_until_));
    return "";
  }

 private:
  static constexpr Duration attempt_time_max = std::chrono::minutes(1);  ///< in which it says nothing
  Duration late_;
  std::vector<Disturbance> absences_, disturbed_;
  Duration says_since_{}, too_old_until_{};
  bool says_stale_ = false;
};

/// A store that is down gets a rest between two tries: at most the next one of the schedule comes sooner.
class RestJudge {
 public:
  bool hammers(Duration now, std::int64_t failures, Duration every) {
    const Duration rest = std::min<Duration>(every, std::chrono::seconds(5)) - std::chrono::milliseconds(1500);
    std::erase_if(counts_, [&](const auto& count) { return now - count.first >= rest || count.second > failures; });
    const bool hammers = !counts_.empty() && failures - counts_.front().second > 2;
    // The count was read before the store was asked, and that may have kept us waiting.
    const bool may_be_old = now - looked_at_ > heard_late_max;
    if (!may_be_old) counts_.emplace_back(now, failures);
    looked_at_ = now;
    return hammers;
  }

 private:
  std::vector<std::pair<Duration, std::int64_t>> counts_;
  Duration looked_at_{};
};

/// How many backups may be there beyond those that are wanted.
class SpareBackups {
 public:
  explicit SpareBackups(const history::RunRecord& record) : wrong_clocks_(wrong_operator_clocks(record)) {}

  void follow_restore(const Event& event) {
    const std::string phase = text_at(event.fields, {"phase"});
    restores_end_[event.subject] = phase == "Finished" || phase == "Failed" ? event.time : Duration::max();
  }
  void look(const std::set<std::string>& there, const std::set<std::string>& before, Duration looked_at, Duration now) {
    std::erase_if(misdated_, [&](const std::string& name) { return !there.contains(name); });
    if (overlaps(wrong_clocks_, looked_at - heard_late_max, now)) std::set_difference(there.begin(), there.end(), before.begin(), before.end(), std::inserter(misdated_, misdated_.end()));
  }
  /// One just stored, one for each restore, and the last good one beside those that are dated in the future.
  std::size_t count(Duration pruned_at) const {
    const auto restores = std::count_if(restores_end_.begin(), restores_end_.end(), [&](const auto& restore) { return restore.second >= pruned_at - heard_late_max; });
    return 1 + static_cast<std::size_t>(restores) + (misdated_.empty() ? 0 : 1);
  }

 private:
  std::vector<Disturbance> wrong_clocks_;
  std::set<std::string> misdated_;
  std::map<std::string, Duration> restores_end_;
};

}  // namespace

ConductResult check_backups_on_time(const history::RunRecord& record) {
  const std::vector<Disturbance> disturbed = backup_disturbances(record);
  const Duration slack = record.header.timers.healer_poll_interval / 2 + std::chrono::seconds(5);
  constexpr Duration source_time_max = std::chrono::seconds(15);  ///< for a member that does not deliver
  constexpr Duration made_good_by = std::chrono::minutes(1);
  const std::vector<Disturbance> all_disturbed = disturbances(record), absences = operator_absences(record);
  SpareBackups spare(record);
  AgeJudge age(record);
  RestJudge rest;
  ConductResult result;
  std::set<std::string> before;
  bool was_store_silent = false;  ///< then a backup that we see first may be an old one
  std::vector<Duration> taken;   ///< when each new one was first seen
  Duration every{}, looked_at{};
  Duration counted_at{};         ///< when the operator last counted a new one while the store was too slow for us to see it
  std::string newest_counted;
  Json counted_before = Json::array();
  std::optional<Duration> unwanted_since, wanted_since;
  const auto fail = [&](Duration time, const std::string& what) { result.evidence.push_back("at " + describe(time) + ": " + what); };
  const auto calm = [&](Duration from, Duration to) { return longest_calm(disturbed, from, to) == to - from; };
  const auto judge_gap = [&](Duration now) {
    if (taken.empty() && counted_at == Duration::zero() && wanted_since && longest_calm(all_disturbed, *wanted_since, now) > 2 * made_good_by + slack) {
      fail(now, "no backup at all for " + describe(now - *wanted_since));
      return;
    }
    const Duration waited = taken.empty() ? Duration::zero() : longest_calm(disturbed, taken.back(), now);
    const bool all_deliver = taken.empty() || longest_calm(all_disturbed, taken.back(), now) == now - taken.back();
    if (waited > every + slack + (all_deliver ? Duration::zero() : source_time_max)) fail(now, "no new backup for " + describe(waited) + ", and one was wanted every " + describe(every));
    const Duration overdue = taken.empty() ? Duration::zero() : longest_calm(disturbed, std::min(taken.back() + every, now), now);
    if (overdue > made_good_by + slack) fail(now, "a missed backup was not made good for " + describe(overdue));
  };
  for (const Event& event : record.events) {
    const bool ends = history::is_cleanup(event);
    if (event.kind == etcd_restore_event) spare.follow_restore(event);
    if (!ends && event.kind != etcd_backups_event) continue;
    const Json& all_counted = list_at(event.fields, {"claimed"});
    if (const std::string newest = all_counted.empty() ? "" : all_counted.back().get<std::string>(); newest != newest_counted) {
      if (!ends && !bool_at(event.fields, {"answers"})) counted_at = event.time;  // whether it is there is judged when the store answers
      newest_counted = newest;
      const std::int64_t failures = ends ? 0 : integer_at(event.fields, {"failures"});
      if (failures > 0 && !overlaps(all_disturbed, looked_at - heard_late_max, event.time)) fail(event.time, "backups succeed, and the operator still counts " + counted(static_cast<std::size_t>(failures), "failure") + " in a row");
    }
    if (!taken.empty() && !unwanted_since) {
      const std::string wrong = age.look(event, std::max(taken.back(), counted_at), every);
      if (!wrong.empty()) fail(event.time, wrong);
    }
    if (ends) {
      if (!unwanted_since) judge_gap(event.time);
      break;
    }
    if (bool_at(event.fields, {"unwanted"})) {
      if (!unwanted_since) judge_gap(event.time);
      unwanted_since = unwanted_since.value_or(event.time);
      const std::set<std::string> now = whole_ones(event);
      const bool is_news = !std::exchange(was_store_silent, !bool_at(event.fields, {"answers"}));
      if (is_news && event.time - *unwanted_since > heard_late_max && !std::includes(before.begin(), before.end(), now.begin(), now.end())) fail(event.time, "a new backup, and its owner wants none any more");
      before = now;
      continue;
    }
    every = std::chrono::seconds(integer_at(event.fields, {"every_seconds"}));
    wanted_since = wanted_since.value_or(event.time);
    // What fails before it comes to the store is tried again at once.
    const bool hammers = rest.hammers(event.time, integer_at(event.fields, {"failures"}), every);
    if (hammers && !overlaps(absences, event.time - heard_late_max, event.time)) fail(event.time, "backups that fail were tried again without a rest");
    if (!bool_at(event.fields, {"answers"})) continue;
    const auto count_max = static_cast<std::size_t>(integer_at(event.fields, {"count_max"}));
    const std::set<std::string> now = whole_ones(event);
    const bool more = is_written_again(std::exchange(counted_before, all_counted), all_counted) || !std::includes(before.begin(), before.end(), now.begin(), now.end());
    const bool fewer = !std::includes(now.begin(), now.end(), before.begin(), before.end());
    if (more) {
      judge_gap(event.time);
      taken.push_back(event.time);
      // The first after a disturbance may come at any time, and so the second is as near to it as the schedule has it. Those that a slow
      // store took are seen only after it.
      const std::size_t count = taken.size();
      const bool undisturbed = count > 2 && calm(taken[count - 3] - heard_late_max - slack, event.time);
      if (undisturbed && event.time - taken[count - 2] + slack < every) fail(event.time, "a new backup " + describe(event.time - taken[count - 2]) + " after the last, and one was wanted every " + describe(every));
    }
    // Only a new backup is followed by pruning: what a disturbed operator has kept stays until the next. One that shows as a disturbance ends may be left from it.
    const Duration pruned_at = taken.size() > 1 ? taken[taken.size() - 2] : looked_at;
    spare.look(now, before, looked_at, event.time);
    if (calm(pruned_at - heard_late_max, event.time) && now.size() > count_max + spare.count(pruned_at)) fail(event.time, std::to_string(now.size()) + " backups are kept, and " + std::to_string(count_max) + " were wanted");
    const std::size_t stored = list_at(event.fields, {"objects"}).size();  // a damaged one takes a place, and is judged by backups_kept
    if (calm(looked_at, event.time) && fewer && stored < count_max) fail(event.time, "a backup was deleted, and only " + std::to_string(now.size()) + " of " + std::to_string(count_max) + " are kept");
    before = now;
    looked_at = event.time;
  }
  const bool watched = !taken.empty() || !result.evidence.empty();
  result.verdict = !watched ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = !watched ? "no backups were watched" : result.evidence.empty() ? counted(taken.size(), "backup") + ", one every " + describe(every) : result.evidence.front();
  return result;
}

const GuaranteeType guarantee::backups_on_time{
    .name = "backups_on_time",
    .claim = "Backups came as often, and as many of them stayed, as their owner had asked",
    .judge = of_record<check_backups_on_time>};

}  // namespace skidpad::check
