// The control plane becomes self-hosted, keeps its keys private, and leaves no checkpoint running. When run by hand, the bootstrapper
// either does what it is asked or changes nothing.
#include "harness/suites/core/events.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

Findings judge_bootstrapped(const Observed& run) {
  Findings found;
  const Bootstrapped* const told = run.last<Bootstrapped>();
  if (told == nullptr) return found.nothing_to_judge("the control plane is not self-hosted");
  if (!told->error.empty()) found.at({"never_up", "cluster"}, told->time, told->error);
  return found.held("self-hosted after " + describe(told->time));
}

Findings judge_secrets(const Observed& run) {
  Findings found;
  const std::vector<const OpenSecrets*> looks = run.all<OpenSecrets>();
  for (const OpenSecrets* const look : looks) {
    for (const std::string& path : look->files) {
      found.at({"readable", path, look->subject}, look->time, "others could read " + path + " on " + look->subject);
    }
  }
  return looks.empty() ? found.nothing_to_judge("the nodes' files were not checked")
                       : found.held("no key or Secret on a node's disk was readable by others");
}

Findings judge_settled(const Observed& run) {
  Findings found;
  std::optional<RunningCopies> after;
  if (const auto* const look = run.last<RunningCopies>()) after = *look;
  if (const auto* const old = run.last<core::Inventory>(); old != nullptr && old->subject == "after" && old->copies) {
    after = RunningCopies{{old->time}, *old->copies};
  }
  if (!after) return found.cannot_tell("running checkpoints were not listed after the faults");
  for (const std::string& copy : after->copies) found.at({"still_runs", copy}, after->time, copy + " still runs");
  return found.held("no copy at " + describe(after->time));
}

Findings judge_drills(const Observed& run) {
  Findings found;
  const std::vector<const BootstrapperDrill*> drills = run.all<BootstrapperDrill>();
  for (const BootstrapperDrill* const drill : drills) {
    const auto accuse = [&](const std::string& what) { found.at({"drill", drill->subject}, drill->time, drill->subject + ": " + what); };
    if (drill->exit_code < 0 || (drill->exit_code == 0) == (drill->wanted == "refused")) {
      accuse((drill->exit_code < 0 ? "never ended" : "ended with exit code " + std::to_string(drill->exit_code)) +
             ", but should have been " + drill->wanted);
    }
    if (drill->exit_code > 0 && drill->said.empty()) accuse("gave no reason");
    for (const std::string& name : drill->names) {
      if (drill->said.find(name) == std::string::npos) accuse("did not name " + name);
    }
    std::ranges::for_each(drill->wrong, accuse);
  }
  return drills.empty() ? found.cannot_tell("it was not run manually")
                        : found.held(counted(drills.size(), "command") + " done or refused as they should be");
}

}  // namespace

const GuaranteeType guarantee::bootstrapped{.name = "bootstrapped",
                                            .claim = "The control plane became self-hosted, and the cluster came up",
                                            .when = "the control plane is self-hosted",
                                            .details = "Reads `bootstrap`.",
                                            .extent = Extent::outcome,
                                            .judge = judge_bootstrapped,
                                            .traits = about_creation};

const GuaranteeType guarantee::secrets_private{.name = "secrets_private",
                                               .claim = "Only root could read the keys and Secrets on the control plane's disks",
                                               .when = "the control plane is self-hosted",
                                               .details = "Reads `open_secrets`.",
                                               .judge = judge_secrets};

const GuaranteeType guarantee::checkpoints_settled{.name = "checkpoints_settled",
                                                   .claim = "At the end, no checkpoint of a pod was still running",
                                                   .details = "Reads `running_copies`.",
                                                   .judged = Judged::when_asked,
                                                   .extent = Extent::outcome,
                                                   .judge = judge_settled};

const GuaranteeType guarantee::bootstrapper_exact{
    .name = "bootstrapper_exact",
    .claim = "When run manually, skidpad-bootstrap either did what was requested, or changed nothing and gave the reason",
    .details =
        "Checks exit code, log and files after the recovery (`bootstrapper_drill`). On `sim`, it must also refuse an unnecessary recovery "
        "when any one of its first eight calls fails.",
    .judged = Judged::when_asked,
    .needs = Requirement::self_hosting,
    .extent = Extent::outcome,
    .judge = judge_drills,
    .traits = needs_peace};

}  // namespace skidpad::suites::self_hosting
