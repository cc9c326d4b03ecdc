// Whether Helm's commands succeeded. Two common causes of failure have their own guarantees.
#include "harness/suites/charts/judges.hpp"

namespace skidpad::suites::charts {
namespace {

using history::HelmRan;

void accuse_helm(const HelmRan& ran, std::string_view rule, Findings& found) {
  std::vector<std::string> objects;
  for (const history::ChartObject& object : ran.named) objects.push_back(title_with_file(object));
  const std::string evidence = command_in_words(ran) + " failed" + (objects.empty() ? "" : " at " + listed(objects)) + ": " + ran.why;
  found.stated({rule, ran.named.empty() ? ran.subject : ran.named.front().id}, {ran.time - ran.took, ran.time}, evidence);
}

Findings judge_helm(const Observed& run) {
  Findings found;
  const auto commands = run.all<HelmRan>();
  if (commands.empty()) return found.left_out();
  std::string doubt;
  for (const HelmRan* const ran : commands) {
    if (ran->why.empty()) continue;
    if (ran->repeated) accuse_helm(*ran, "first_attempt", found);
    else if (ran->exited && ran->reason.empty()) accuse_helm(*ran, "failed", found);
    else if (!ran->exited) doubt = "helm " + ran->verb + ": " + ran->why;
    else return found.violations.empty() ? found.left_out() : found.cannot_tell(ran->why);
  }
  return doubt.empty() ? found.held_if(run.has_ended, counted(commands.size(), "command") + " of Helm's") : found.cannot_tell(doubt);
}

Findings judge_changes(const Observed& run, std::string_view reason) {
  Findings found;
  std::size_t changes = 0;
  for (const HelmRan* const ran : run.all<HelmRan>()) {
    if (ran->verb == "install" || ran->repeated) continue;
    if (ran->reason == reason) accuse_helm(*ran, "failed", found);
    if (ran->why.empty() && (ran->verb == "upgrade" || ran->verb == "rollback")) ++changes;
    if (reason != HelmRan::repeated_hook) continue;
    for (const history::ChartObject& hook : ran->hooks_not_run) {
      const std::string why =
          " did not run in helm " + ran->verb + ", because it still existed; give it the delete policy before-hook-creation";
      found.stated({"not_run", hook.id}, {ran->time, ran->time}, "the hook " + title_with_file(hook) + why);
    }
  }
  return changes == 0 && found.violations.empty() ? found.left_out()
                                                  : found.held_if(run.has_ended, counted(changes, "change") + " of a release");
}

}  // namespace

const GuaranteeType guarantee::helm_succeeds{
    .name = "helm_succeeds",
    .claim = "Each of Helm's commands succeeded, with the chart's hooks and tests",
    .when = "Helm installs a chart",
    .details = "Reads `helm_ran`. Unknown if Helm could not be started, or hung. The next two guarantees take the failures that they name.",
    .extent = Extent::outcome,
    .judge = judge_helm};

const GuaranteeType guarantee::immutable_fields_kept{
    .name = "immutable_fields_kept",
    .claim = "No upgrade or rollback changed an immutable field",
    .when = "a step upgrades a release",
    .details = "Reads `helm_ran`. Examples are a workload's selector, a StatefulSet's claim templates and a Job's pod.",
    .extent = Extent::outcome,
    .judge = [](const Observed& run) { return judge_changes(run, HelmRan::immutable_field); }};

const GuaranteeType guarantee::hooks_repeatable{
    .name = "hooks_repeatable",
    .claim = "Each hook that had run before ran again, and succeeded",
    .when = "a step upgrades a release",
    .details = "Reads `helm_ran`. If a hook's Job still exists, Helm 3 fails, and Helm 4 silently does not run it.",
    .extent = Extent::outcome,
    .judge = [](const Observed& run) { return judge_changes(run, HelmRan::repeated_hook); }};

}  // namespace skidpad::suites::charts
