// The history has an entry for each upgrade that was seen: when it began and ended, how, and who asked for it.
#include "harness/suites/upgrades/account_events.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {
namespace {

constexpr std::size_t history_entries_max = 100;

/// What changed in the history from one status to the next.
class HistoryChange {
 public:
  HistoryChange(const UpgradeAccount& before, const UpgradeAccount& now, Duration look, Findings& found)
      : before_(before), now_(now), look_(look), found_(found) {}

  /// Whether an upgrade began.
  bool judge() {
    const UpgradeAccount::Entry& former = before_.entries.front();
    const auto kept = std::ranges::find_if(
        now_.entries, [&](const UpgradeAccount::Entry& it) { return it.version == former.version && it.started == former.started; });
    const auto added = std::size_t(kept - now_.entries.begin());
    if (kept == now_.entries.end() || now_.entries.size() != std::min(before_.entries.size() + added, history_entries_max)) {
      accuse("lost",
             "has " + counted(now_.entries.size(), "row") + " after " + std::to_string(before_.entries.size()) + ", and not the last 100");
      return false;
    }
    const bool has_ended = !before_.going_to.empty() && (added > 0 || now_.going_to != before_.going_to);
    if (!std::equal(kept + 1, now_.entries.end(), before_.entries.begin() + 1) || (has_ended ? kept->by != former.by : *kept != former)) {
      accuse("rewritten", "changed an earlier entry");
    }
    if (has_ended) judge_end(*kept, added > 0);
    if (!now_.going_to.empty() && now_.going_to != before_.going_to && added == 0) {
      accuse("missing", "has no entry for the upgrade to " + now_.going_to);
    }
    if (added > 0) judge_beginning(now_.entries.front());
    return added > 0;
  }

 private:
  void judge_beginning(const UpgradeAccount::Entry& entry) {
    const bool is_open = entry.version == now_.going_to && entry.state == "Partial" && entry.completed == 0;
    if (!now_.going_to.empty() && !is_open) accuse("state", "calls the upgrade under way " + entry.state + " " + entry.version);
    if (!is_now(entry.started)) accuse("date", "has a wrong start for " + entry.version);
    if (std::ranges::count(now_.asked_by, entry.by) == 0) {
      accuse("requester", "says that \"" + entry.by + "\" asked for " + entry.version + ", and it was " + listed(now_.asked_by));
    }
  }

  void judge_end(const UpgradeAccount::Entry& entry, bool has_successor) {
    // If the next upgrade is under way, this one was overtaken, or the status in between was missed.
    const bool is_overtaken = has_successor && entry.state == "Partial";
    if (!is_overtaken && entry.state != (now_.version == entry.version ? "Completed" : "RolledBack")) {
      accuse("state", "calls " + entry.version + " " + entry.state + ", and " + now_.version + " runs");
    }
    if (!is_now(entry.completed) || entry.completed < entry.started) accuse("date", "has no true end for " + entry.version);
  }

  bool is_now(std::int64_t date) const { return std::abs(double(date) - double(now_.date)) <= runtime::seconds(look_ + heard_late_max); }
  void accuse(std::string_view rule, const std::string& what) { found_.at({rule, "ClusterVersion"}, now_.time, "the history " + what); }

  const UpgradeAccount &before_, &now_;
  Duration look_;
  Findings& found_;
};

Findings judge_history(const Observed& run) {
  Findings found;
  const UpgradeAccount* last = nullptr;
  std::size_t upgrades = 0;
  for (const UpgradeAccount* const now : run.all<UpgradeAccount>()) {
    const UpgradeAccount* const before = std::exchange(last, now);
    if (!now->version.empty() && now->entries.empty()) {
      found.at({"missing", "ClusterVersion"}, now->time, "the history is empty, and " + now->version + " runs");
    }
    if (before != nullptr && !before->entries.empty()) upgrades += HistoryChange(*before, *now, run.look, found).judge();
  }
  return upgrades == 0
             ? found.nothing_to_judge("no upgrade began")
             : found.held_if(run.has_ended, counted(upgrades, "upgrade") + ", each with its times, its result and who asked for it");
}

}  // namespace

const GuaranteeType guarantee::upgrade_history_true{
    .name = "upgrade_history_true",
    .claim = "The ClusterVersion listed the last 100 upgrades with their start, end, result and requester",
    .details =
        "Compares each change of the history in `upgrade_account` with the upgrade under way, the harness' clock, and the field manager of "
        "`spec.desired`.",
    .judged = Judged::when_asked,
    .judge = judge_history,
    .traits = about_the_end};

}  // namespace skidpad::suites::upgrades
