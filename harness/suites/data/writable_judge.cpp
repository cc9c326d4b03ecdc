// Whether the user's store acknowledged writes again, and in time.
#include "harness/suites/data/judges.hpp"

namespace skidpad::suites::data {
namespace {

/// "db-0: exited with 1: read-only", for each client.
std::string last_errors_in(const JudgedRun& run, Interval gap) {
  std::map<std::string_view, std::string_view> errors;
  for (const history::Operation& write : run.operations) {
    if (is_data_write(write) && !write.error.empty() && gap.contains(write.call)) errors[write.client] = write.error;
  }
  std::vector<std::string> told;
  told.reserve(errors.size());
  for (const auto& [client, error] : errors) told.push_back("the client in " + std::string(client) + ": " + std::string(error));
  return told.empty() ? "" : "; " + listed(told, 1);
}

Findings judge_writable(const JudgedRun& run) {
  Findings found;
  if (!run.data) return found.left_out();
  const DataAccount& data = *run.data;
  const auto failures = run.all<history::DataClientFailed>();
  const auto broken = std::ranges::find(failures, Duration::zero(), &history::DataClientFailed::hung_for);
  if (broken != failures.end()) return found.cannot_tell("the client in " + (*broken)->subject + " stopped writing");
  const std::optional<Duration> due = recovery_due(run);
  for (const Interval& gap : data.gaps) {
    const auto evidence = [&](const std::string& limit) {
      return "no write was acknowledged for " + describe(gap.length()) + " from " + describe(gap.begin) + ", " + limit +
             last_errors_in(run, gap);
    };
    const Duration gap_max = data.began.gap_max;
    const bool has_ended = &gap != &data.gaps.back() || !data.is_last_gap_open;
    if (gap_max > Duration::zero() && gap.length() > gap_max) {
      found.added_up({"gap", history::data_subject}, {gap}, gap_max, evidence("allowed " + describe(gap_max)));
    } else if (due && has_ended && gap.contains(*due)) {
      found.stated({"late", history::data_subject}, {*due, gap.end}, evidence("beyond the limit of the recovery time"));
    }
  }
  // This is no proof of a failure: the client may be writing to a replica that is no longer the primary.
  if (data.is_last_gap_open && !data.gaps.empty()) {
    return found.cannot_tell("no write was acknowledged from " + describe(data.gaps.back().begin) + " to the end" +
                             last_errors_in(run, data.gaps.back()));
  }
  if (data.acknowledged == 0) return found.cannot_tell("no write was acknowledged");
  return found.held_if(run.is_whole(),
                       data.gaps.empty() ? "writes never paused" : "writes paused for at most " + describe(longest_of(data.gaps)));
}

}  // namespace

const GuaranteeType guarantee::data_writable{.name = "data_writable",
                                             .claim = "Your data store acknowledged writes again, in time",
                                             .when = "the scenario has `data`",
                                             .details =
                                                 "A gap is a time in which no client had a write acknowledged. It fails beyond "
                                                 "`data.gap_max`, or if it ends after the limit of the recovery time. "
                                                 "One that never ends is otherwise unknown, because the clients may be to blame.",
                                             .extent = Extent::outcome,
                                             .judge_faults = judge_writable,
                                             .traits = about_recovery};

}  // namespace skidpad::suites::data
