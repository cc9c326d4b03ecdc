// Whether the user's store has every write that it acknowledged, once, on every replica, and nothing else.
#include "harness/check/linearizability.hpp"
#include "harness/history/value_ranges.hpp"
#include "harness/suites/data/judges.hpp"

namespace skidpad::suites::data {
namespace {

using history::data_subject;
using history::Operation;

/// "3 values (7..8 12)"
std::string values_in_words(const std::vector<std::int64_t>& values) {
  constexpr std::size_t length_max = 40;
  std::string ranges = history::to_ranges(values);
  if (ranges.size() > length_max) ranges = ranges.substr(0, ranges.rfind(' ', length_max)) + " and more";
  return counted(values.size(), "value") + " (" + ranges + ")";
}

Duration distance_from(const FaultInterval& fault, Duration time) { return std::chrono::abs(time - fault.injected); }

/// "those from 310 ms before to 11.2 s after partition-1 began, all by the client in db-0"
std::string when_and_whose(const JudgedRun& run, const std::vector<LostWrite>& lost) {
  const Interval time{lost.front().acknowledged, lost.back().acknowledged};
  // The lost writes come just before a power cut, but just after the start of a partition. So both ends are compared.
  const auto nearest = std::ranges::min_element(run.faults, {}, [time](const FaultInterval& fault) {
    return std::min(distance_from(fault, time.begin), distance_from(fault, time.end));
  });
  const auto told = [&](Duration moment) {
    if (nearest == run.faults.end()) return describe(moment);
    return describe(distance_from(*nearest, moment)) + (moment < nearest->injected ? " before" : " after");
  };
  std::set<std::string> clients;
  for (const LostWrite& write : lost) clients.insert(write.client);
  std::string text = lost.size() == 1 ? "one from " + told(time.begin) : "those from " + told(time.begin) + " to " + told(time.end);
  if (nearest != run.faults.end()) text += " " + nearest->id + " began";
  return text + (clients.size() == 1 ? ", by the client in " : ", by the clients in ") + listed({clients.begin(), clients.end()});
}

void judge_loss(const JudgedRun& run, const DataAccount& data, Findings& found) {
  if (data.lost.empty()) return;
  const history::DataBegan& limits = data.began;
  const bool has_window = limits.lost_within > Duration::zero();
  const auto outside = std::ranges::count_if(data.lost, [&](const LostWrite& write) {
    return std::ranges::none_of(run.faults, [&](const FaultInterval& fault) {
      return !fault.is_step() && !fault.effects.has(Effect::barely_felt) && distance_from(fault, write.acknowledged) <= limits.lost_within;
    });
  });
  std::string text = std::to_string(data.lost.size()) + " of " + std::to_string(data.acknowledged) + " acknowledged writes ";
  text += (data.lost.size() == 1 ? "is lost: " : "are lost: ") + when_and_whose(run, data.lost);
  if (limits.lost_max && std::ssize(data.lost) > *limits.lost_max) {
    text += "; allowed " + std::to_string(*limits.lost_max);
  } else if (has_window && outside > 0) {
    text += "; " + std::to_string(outside) + " of them not within " + describe(limits.lost_within) + " of a fault's beginning";
  } else if (limits.lost_max || has_window) {
    return found.notes.push_back(text);
  }
  if (!data.unread.empty()) text += "; " + data.unread.front().first + " could not be read, and may be alone in having them";
  if (!data.output_of_lost.empty()) {
    text += ". Unlike the others, one printed `" + data.output_of_lost + "`; if that is an error, set data.add.acknowledged";
  }
  found.stated({"lost", data_subject}, {data.lost.front().acknowledged, data.lost.back().acknowledged}, std::move(text));
}

void judge_replica(const DataAccount& data, const ReplicaValues& one, Duration end, Findings& found) {
  const auto accuse = [&](std::string_view rule, const std::string& text) { found.stated({rule, data_subject}, {end, end}, text); };
  if (!one.unexpected.empty()) {
    accuse("unexpected", one.replica + " has " + values_in_words(one.unexpected) + " that no client added, or whose add had no_effect");
  }
  if (!one.duplicated.empty() && !data.began.duplicates) {
    accuse("duplicated", one.replica + " has " + values_in_words(one.duplicated) + " more than once");
  }
  if (!one.missing.empty()) accuse("replicas_differ", one.replica + " lacks " + values_in_words(one.missing) + " that another replica has");
}

/// Why the set cannot pass; "" if it can.
std::string judge_set(const JudgedRun& run, const DataAccount& data, Findings& found) {
  judge_loss(run, data, found);
  if (!data.lost_from_before.empty()) {
    found.stated({"lost", data_subject}, {run.end, run.end},
                 "the store lost " + values_in_words(data.lost_from_before) + " that it had before the run");
  }
  for (const ReplicaValues& replica : data.replicas) judge_replica(data, replica, run.end, found);
  if (!data.unread.empty()) return data.unread.front().first + " could not be read at the end: " + data.unread.front().second;
  return data.replicas.empty() ? "no replica was read at the end" : "";
}

std::string judge_registers(const JudgedRun& run, const DataAccount& data, Findings& found) {
  std::vector<Operation> operations;
  std::set<std::string> written;
  std::map<std::string, std::set<std::string>> read;  ///< at the end, by replica
  for (const Operation& operation : run.operations) {
    if (!history::is_about_data(operation)) continue;
    operations.push_back(operation);
    operations.back().operation.erase(0, std::string_view("data_").size());
    if (is_data_write(operation) && operation.outcome == history::Outcome::ok) written.insert(operation.key);
    const bool is_final = operation.operation == history::data_operation::get && operation.call >= data.ended.value_or(Duration::max());
    if (is_final && operation.outcome == history::Outcome::ok) read[operation.target].insert(operation.key);
  }
  LinearizabilityResult checked = check_map(operations);
  found.notes = std::move(checked.evidence);
  if (checked.verdict == Verdict::fail) {
    found.stated({"no_order", data_subject}, {data.began.time, run.end}, "not linearizable: " + checked.reason);
  }
  if (checked.verdict == Verdict::unknown) return checked.reason;
  const auto* const ended = run.last<history::DataEnded>();
  for (const std::string& replica : ended == nullptr || ended->replicas.empty() ? std::vector<std::string>{""} : ended->replicas) {
    std::vector<std::string> unread;
    std::ranges::set_difference(written, read[replica], std::back_inserter(unread));
    const std::string where = replica.empty() ? "" : " from " + replica;
    if (!unread.empty()) return counted(unread.size(), "key") + " could not be read" + where + " at the end: " + listed(unread, 3);
  }
  return "";
}

Findings judge_intact(const JudgedRun& run) {
  Findings found;
  if (!run.data) {
    return std::ranges::count(run.expected.guarantees, guarantee::data_intact.name) > 0 ? found.cannot_tell("no client began")
                                                                                        : found.left_out();
  }
  const DataAccount& data = *run.data;
  const std::string doubt = data.began.registers ? judge_registers(run, data, found) : judge_set(run, data, found);
  if (std::string about_clients = doubt_about_clients(run); !about_clients.empty()) {
    if (!found.violations.empty()) found.notes.push_back(about_clients);
    return found.cannot_tell(std::move(about_clients));
  }
  if (!doubt.empty()) return found.cannot_tell(doubt);
  if (data.began.registers) return found.held_if(run.is_whole(), data.tally() + ", and each key was linearizable");
  return found.held_if(run.is_whole(), data.tally() + (data.lost.empty() ? "" : " as the scenario allows") + "; read from " +
                                           counted(data.replicas.size(), "replica"));
}

}  // namespace

const GuaranteeType guarantee::data_intact{
    .name = "data_intact",
    .claim = "Your data store kept every acknowledged write, once, on every replica, and invented none",
    .when = "the scenario has `data`",
    .details =
        "Reads the `data_` operations in history.jsonl. Registers must be linearizable instead. Unknown if a client failed, if no write "
        "was "
        "acknowledged near a fault, or if a replica or key could not be read at the end.",
    .extent = Extent::outcome,
    .judge_faults = judge_intact};

}  // namespace skidpad::suites::data
