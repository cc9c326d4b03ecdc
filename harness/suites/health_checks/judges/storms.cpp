// After five replacements, a check makes only one in each storm interval (H12).
#include "harness/suites/health_checks/story.hpp"

namespace skidpad::suites::health_checks {
namespace {

void check_rate(const Story& story, const CheckStory& check, Findings& found) {
  const Duration storm = story.settings.storm;
  std::int64_t count = 0;
  Duration last{};
  for (const Replacement& replacement : check.replacements) {
    if (!replacement.was_carried_out()) continue;
    const Interval pause{std::exchange(last, replacement.decided.begin), replacement.decided.end};
    const bool starts_anew =
        pause.length() > storms_remembered * storm - watch_jitter || check.spec.at(pause.begin).uid != check.spec.at(pause.end).uid;
    count = starts_anew ? 1 : count + 1;
    if (count > replacements_unlimited && pause.length() < storm - watch_jitter) {
      found.within({"storm", check.key}, pause,
                   "replacement " + std::to_string(count) + " in a row of " + check.key + " came " + describe(pause.length()) +
                       " after the previous one; expected at least " + describe(storm));
    }
  }
}

Findings judge_storms(const Observed& run) {
  const Story story(run);
  Findings found;
  for (const auto& [key, check] : story.checks) check_rate(story, check, found);
  return story.conclude(found, counted(story.replacement_count(), "replacement") + ", none too soon");
}

}  // namespace

const GuaranteeType guarantee::replacements_limited{
    .name = "replacements_limited",
    .claim = "After five replacements, a health check made at most one in each storm interval",
    .when = "there is a HealthCheck",
    .details = "Counts the replacements of each check that ended a container. The count starts again after ten intervals without one.",
    .requestable = true,
    .judge = judge_storms};

}  // namespace skidpad::suites::health_checks
