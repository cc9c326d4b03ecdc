// Backups are taken as often, and as many are kept, as the administrator asked. A missed backup is made up for, failures are retried with a
// backoff, and the status says when the backups are too old.
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

constexpr Duration made_good_by = 1min;

std::set<std::string> whole_names(const Backups& look) {
  std::set<std::string> names;
  for (const auto& [name, revision] : look.whole()) names.insert(name);
  return names;
}

/// Whether the operator's newest backup has overwritten one that was dated in the future: the name has moved to the end of its list.
bool is_written_again(const std::vector<std::string>& before, const std::vector<std::string>& now) {
  if (now.size() < 2) return false;
  const auto place = std::ranges::find(before, now.back());
  return place != before.end() && now.back() != before.back() &&
         std::find(std::next(place), before.end(), now[now.size() - 2]) != before.end();
}

class Schedule {
 public:
  Schedule(const Observed& run, Findings& found) : run_(run), found_(found), slack_(run.timers.healer_poll_interval / 2 + 5s) {}

  void follow(const RestoreStatus& restore) { restores_end_[restore.subject] = restore.has_ended() ? restore.time : Duration::max(); }

  void follow(const Backups& look) {
    follow_counts(look);
    if (look.unwanted) return follow_unwanted(look);
    every = std::chrono::seconds(look.every_seconds);
    wanted_since_ = wanted_since_.value_or(look.time);
    said_stale_.set(look.said_stale ? look.last_look() : look.time, look.said_stale);
    judge_backoff(look);
    if (!look.answers) return;
    const std::set<std::string> now = whole_names(look);
    const bool has_more = is_written_again(std::exchange(counted_, look.claimed), look.claimed) || !std::ranges::includes(before_, now);
    if (has_more) follow_new_backup(look.time);
    // Pruning happens only after a new backup. So allow one extra backup that was just stored, and one for each restore.
    const Duration pruned_at = taken.size() > 1 ? taken[taken.size() - 2] : looked_at_;
    const auto spare =
        1 + std::ranges::count_if(restores_end_, [pruned_at](const auto& restore) { return restore.second >= pruned_at - heard_late_max; });
    if (std::ssize(now) > look.count_max + spare) {
      found_.within({std::ssize(now) == look.count_max + spare + 1 ? "one_too_many" : "too_many", "backups"},
                    {pruned_at - heard_late_max, look.time},
                    std::to_string(now.size()) + " backups are kept, and " + std::to_string(look.count_max) + " were wanted");
    }
    // A damaged backup counts towards the number, and is judged by backups_kept.
    if (!std::ranges::includes(now, before_) && std::ssize(look.objects) < look.count_max) {
      found_.within({"too_few", "backups"}, {looked_at_, look.time},
                    "a backup was deleted, and only " + std::to_string(now.size()) + " of " + std::to_string(look.count_max) + " are kept");
    }
    before_ = now;
    looked_at_ = look.time;
  }

  void end() {
    if (!unwanted_since_) judge_gap(run_.end);
    judge_age(unwanted_since_.value_or(run_.end));
  }

  std::vector<Duration> taken;  ///< when each new backup was first seen
  Duration every{};

 private:
  void follow_counts(const Backups& look) {
    const std::string newest = look.claimed.empty() ? "" : look.claimed.back();
    if (std::exchange(newest_counted_, newest) == newest) return;
    if (!look.answers) counted_at_.push_back(look.time);  // whether the backup exists is judged when the store answers
    if (look.failures > 0) {
      found_.within(
          {"failures_kept", "backups"}, {looked_at_ - heard_late_max, look.time},
          "backups succeed, and the operator still counts " + counted(static_cast<std::size_t>(look.failures), "failure") + " in a row");
    }
  }

  void follow_unwanted(const Backups& look) {
    if (!unwanted_since_) judge_gap(look.time);
    unwanted_since_ = unwanted_since_.value_or(look.time);
    const std::set<std::string> now = whole_names(look);
    // After an outage of the store, a backup that we see for the first time may be an old one.
    if (!std::exchange(was_store_silent_, !look.answers) && look.time - *unwanted_since_ > heard_late_max &&
        !std::ranges::includes(before_, now)) {
      found_.at({"unwanted", "backups"}, look.time, "a backup was taken after backups were disabled");
    }
    before_ = now;
  }

  void follow_new_backup(Duration now) {
    judge_gap(now);
    taken.push_back(now);
    // The first backup after a disturbance may come at any time, so the next scheduled one may follow it closely.
    const std::size_t count = taken.size();
    if (count > 2 && now - taken[count - 2] + slack_ < every) {
      found_.within({"too_often", "backups"}, {taken[count - 3] - heard_late_max - slack_, now},
                    "a new backup " + describe(now - taken[count - 2]) + " after the last, but the schedule is every " + describe(every));
    }
  }

  void judge_gap(Duration now) {
    if (taken.empty()) {
      if (wanted_since_ && counted_at_.empty()) {
        found_.lasted({"late", "backups"}, {*wanted_since_, now}, 2 * made_good_by + slack_, "no backup at all");
      }
      return;
    }
    found_.lasted({"late", "backups"}, {taken.back(), now}, every + slack_, "no new backup, but the schedule is every " + describe(every));
    if (every > made_good_by) {
      found_.lasted({"late", "backups"}, {taken.back() + every, now}, made_good_by + slack_, "a missed backup was not made up for");
    }
  }

  /// While the store is down, the operator must pause between two attempts. Only the next scheduled backup may come sooner.
  void judge_backoff(const Backups& look) {
    const Duration rest = std::min<Duration>(every, 5s) - 1500ms;
    std::erase_if(failures_, [&](const auto& count) { return look.time - count.first >= rest || count.second > look.failures; });
    if (!failures_.empty() && look.failures - failures_.front().second > 2) {
      found_.within({"no_backoff", "backups"}, {failures_.front().first, look.time}, "failed backups were retried without a backoff");
    }
    // The failure count was read before the store was queried, so it is stale if that query was slow.
    if (look.time - std::exchange(failures_read_at_, look.time) <= heard_late_max) failures_.emplace_back(look.time, look.failures);
  }

  void judge_age(Duration end) {
    if (taken.empty()) return;
    // The operator does not update the status during a backup attempt.
    const Duration late = 2 * run_.timers.healer_poll_interval + run_.timers.leader_lease_duration + 1min;
    std::vector<Interval> fresh, stale;
    for (const auto* const times : {&taken, &counted_at_}) {
      for (const Duration time : *times) fresh.push_back({time, time + 2 * every});
    }
    stale = without({taken.front(), end}, fresh);
    const std::vector<Interval> said = said_stale_.until(end);
    for (const Interval time : stale) {
      for (const Interval unsaid : without(time, said)) {
        found_.lasted({"stale_unsaid", "backups"}, unsaid, late,
                      "the newest backup was older than " + describe(2 * every) + ", and that was not reported");
      }
    }
    for (const Interval time : said) {
      for (const Interval wrong : without(time, stale)) {
        found_.lasted({"said_stale", "backups"}, wrong, late, "backups were reported as stale, but were on time");
      }
    }
  }

  const Observed& run_;
  Findings& found_;
  Duration slack_;
  std::set<std::string> before_;
  std::vector<std::string> counted_;
  std::string newest_counted_;
  std::vector<Duration> counted_at_;  ///< when the status listed a new backup while the store was too slow for us to see it
  std::vector<std::pair<Duration, std::int64_t>> failures_;
  std::map<std::string, Duration> restores_end_;
  std::optional<Duration> unwanted_since_, wanted_since_;
  Periods said_stale_;
  Duration looked_at_{}, failures_read_at_{};
  bool was_store_silent_ = false;
};

Findings judge_schedule(const Observed& run) {
  Findings found;
  Schedule schedule(run, found);
  for (const Seen& event : run.events) {
    if (const auto* const restore = event.as<RestoreStatus>()) schedule.follow(*restore);
    if (const auto* const look = event.as<Backups>()) schedule.follow(*look);
  }
  schedule.end();
  return schedule.taken.empty() ? found.nothing_to_judge("no backups were watched")
                                : found.held(counted(schedule.taken.size(), "backup") + ", one every " + describe(schedule.every));
}

}  // namespace

const GuaranteeType guarantee::backups_on_time{.name = "backups_on_time",
                                               .claim = "Backups followed the configured schedule and retention",
                                               .when = "backups are configured",
                                               .details =
                                                   "A missed backup must be made up for, stale backups must be reported, a success must "
                                                   "reset the failure count, and no backup may be taken once they are disabled.",
                                               .judge = judge_schedule};

}  // namespace skidpad::suites::etcd_operator
