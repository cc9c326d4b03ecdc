// Whether watchers saw every acknowledged write once, in order, and nothing else, through every disconnection.
// A watcher's records are operations of its own client, in the order in which it saw things:
//   watch_list    it listed (again): what it saw before no longer binds it; `revision` of the list
//   watch_event   one change: `key`, `observed` (absent: deleted), `revision`
//   watch_resume  it opened its watch again, after `revision`
//   watch_end     it was told to stop, having been served up to `revision`
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

using history::Operation;

struct Writes {
  std::map<std::int64_t, const Operation*> acknowledged;                           ///< by revision
  std::multimap<std::pair<std::string, std::string>, const Operation*> attempted;  ///< by key and value; all that may have had an effect
};

/// From a list to the next one, or to the end.
struct Stretch {
  std::int64_t begin = 0;
  std::int64_t served = 0;  ///< no change up to this revision may be missing
  std::set<std::int64_t> events;
};

struct Watcher {
  std::string workload;
  std::vector<Stretch> stretches;
  std::size_t resumes = 0;
  bool ended = false;
};

void judge_event(const Operation& seen, const Writes& writes, Stretch& stretch, Findings& found) {
  const std::int64_t revision = seen.revision.value_or(0);
  const auto accuse = [&](std::string_view rule, const std::string& what) {
    found.at({rule, seen.client}, seen.call,
             seen.client + ": " + seen.key + " = " + (seen.observed ? "\"" + seen.observed->substr(0, 60) + "\"" : "deleted") +
                 " at revision " + std::to_string(revision) + what);
  };
  if (!stretch.events.insert(revision).second) accuse("twice", " came twice");
  else if (revision <= stretch.served) accuse("out_of_order", " came after revision " + std::to_string(stretch.served));
  const auto [begin, end] = writes.attempted.equal_range({seen.key, seen.observed.value_or("")});
  if (std::none_of(begin, end, [&seen](const auto& write) { return !write.second->revision || write.second->revision == seen.revision; })) {
    accuse("invented", " matches no write");
  }
}

Findings judge_watches(const Observed& run) {
  Findings found;
  std::map<std::string, Writes> writes;
  for (const Operation& write : run.operations) {
    if (write.operation != "put" || write.outcome == history::Outcome::failed) continue;
    writes[write.workload].attempted.emplace(std::pair(write.key, write.value.value_or("")), &write);
    if (write.outcome == history::Outcome::ok && write.revision) writes[write.workload].acknowledged.emplace(*write.revision, &write);
  }
  std::map<std::string, Watcher> watchers;
  for (const Operation& seen : run.operations) {
    if (!seen.operation.starts_with("watch_")) continue;
    Watcher& watcher = watchers[seen.client];
    watcher.workload = seen.workload;
    const std::int64_t revision = seen.revision.value_or(0);
    if (seen.operation == "watch_list" || watcher.stretches.empty()) watcher.stretches.push_back({revision, revision, {}});
    if (seen.operation == "watch_event") judge_event(seen, writes[seen.workload], watcher.stretches.back(), found);
    watcher.resumes += seen.operation == "watch_resume";
    watcher.ended = watcher.ended || seen.operation == "watch_end";
    watcher.stretches.back().served = std::max(watcher.stretches.back().served, revision);
  }
  if (watchers.empty()) return found.nothing_to_judge("the traffic has no watchers");

  std::vector<std::string> unended;
  std::size_t acknowledged = 0, resumes = 0, lists = 0;
  for (const auto& [client, watcher] : watchers) {
    const auto& written = writes[watcher.workload].acknowledged;
    for (const Stretch& stretch : watcher.stretches) {
      for (auto write = written.upper_bound(stretch.begin); write != written.end() && write->first <= stretch.served; ++write) {
        if (!stretch.events.contains(write->first)) {
          found.at({"missing", client}, write->second->call,
                   client + " never saw revision " + std::to_string(write->first) + ": " + describe(*write->second));
        }
      }
    }
    const std::int64_t newest = written.empty() ? 0 : written.rbegin()->first, served = watcher.stretches.back().served;
    if (!watcher.ended) {
      unended.push_back(client);
    } else if (served < newest) {
      found.at({"behind", client}, run.end,
               client + " was served up to revision " + std::to_string(served) + " of " + std::to_string(newest));
    }
    acknowledged += written.size();
    resumes += watcher.resumes;
    lists += watcher.stretches.size();
  }
  if (acknowledged == 0) return found.cannot_tell("no acknowledged write names its revision");
  if (!unended.empty()) return found.cannot_tell("cut off before the end: " + listed(unended));
  return found.held(counted(watchers.size(), "watcher") + " saw every acknowledged write once and in order, over " +
                    counted(resumes, "resumption") + " and " + counted(lists, "list"));
}

}  // namespace

const GuaranteeType guarantee::watches_complete{.name = "watches_complete",
                                                .claim = "Watchers saw every acknowledged write once, in order, and nothing else",
                                                .when = "the traffic has `watchers`",
                                                .details = "Compares the watch operations in history.jsonl with the writes.",
                                                .requestable = true,
                                                .judge = judge_watches,
                                                .untested = no_write_near_a_fault};

}  // namespace skidpad::suites::core
