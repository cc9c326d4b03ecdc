// For each controller that the scenario names, some instance answers on its metrics endpoint throughout the run.
#include "harness/check/metrics.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Findings judge_controllers_up(const Observed& run) {
  Findings found;
  if (run.expected.controllers_up.empty()) return found.nothing_to_judge("no controller named");
  const Duration allowed = run.expected.controller_down_max.value_or(2 * run.timers.leader_lease_duration);
  std::vector<std::string> unseen;
  for (const std::string& job : run.expected.controllers_up) {
    const auto availability = job_availability(run.metrics, job);
    if (!availability) {
      unseen.push_back(job);
      continue;
    }
    // Only Ready pods are scraped.
    for (const JobDown& pause : availability->unscraped) {
      found.lasted({"down", job}, {pause.begin, pause.end}, allowed + run.look, "no instance of " + job + " was available to scrape");
    }
    found.notes.push_back(job + ": " + counted(availability->scrapes, "scrape") + ", longest without an answer " +
                          describe(availability->down_longest));
    for (const JobDown& down : availability->down) {
      found.lasted({"down", job}, {down.begin, down.end}, allowed,
                   "no answer from " + job + " for " + describe(down.end - down.begin) + ", allowed " + describe(allowed));
    }
  }
  return unseen.empty() ? found.held(listed(run.expected.controllers_up) + " responded throughout")
                        : found.cannot_tell("never scraped: " + listed(unseen));
}

}  // namespace

const GuaranteeType guarantee::controllers_up{.name = "controllers_up",
                                              .claim = "Each controller had an instance that served its metrics",
                                              .when = "the scenario runs controllers",
                                              .details = "Reads the `up` samples, and the times without any.",
                                              .requestable = true,
                                              .judge = judge_controllers_up,
                                              .traits = about_node_repair | needs_peace};

}  // namespace skidpad::suites::core
