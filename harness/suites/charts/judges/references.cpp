// Whether the objects that installed objects refer to exist.
#include "harness/suites/charts/judges.hpp"

namespace skidpad::suites::charts {
namespace {

std::string words_for(const history::ReferencesSeen::Missing& missing) {
  if (missing.needs == missing.object.id) {
    return title_with_file(missing.object) + " refers to " + missing.part + ", which declares no such port";
  }
  const std::string lack = missing.part.empty() ? ", which does not exist" : ", which has no " + missing.part;
  return title_with_file(missing.object) + " needs " + subject_title(missing.needs) + lack;
}

/// " after helm upgrade to shop 1.4.0"; "" without Helm.
std::string moment_of(const Observed& run, Duration time) {
  std::string moment;
  for (const auto* const ran : run.all<history::HelmRan>()) {
    if (ran->time <= time && ran->verb != "test") moment = " after " + command_in_words(*ran);
  }
  return moment;
}

Findings judge_references(const Observed& run) {
  Findings found;
  const auto looks = run.all<history::ReferencesSeen>();
  std::set<std::string> at_first, accused;
  for (const auto* const look : looks) {
    for (const history::ReferencesSeen::Missing& missing : look->missing) {
      const std::string what = words_for(missing), evidence = what + moment_of(run, look->time);
      if (look == looks.front()) at_first.insert(what);
      const std::string_view rule = at_first.contains(what) ? "from_the_start" : "lost";
      if (accused.insert(evidence).second) found.stated({rule, missing.object.id}, {look->time, look->time}, evidence);
    }
  }
  if (looks.empty() || looks.back()->subject != "after") return found.cannot_tell("the references were not read at the end");
  return found.held("all that is needed exists");
}

}  // namespace

const GuaranteeType guarantee::references_resolved{
    .name = "references_resolved",
    .claim = "Each installed object found the objects that it needs",
    .details =
        "Reads `references_seen`, from before each of Helm's steps and from the end. A pod template that may start a pod needs its "
        "ServiceAccount and claims, and its ConfigMaps and Secrets with their keys unless they are optional. An Ingress needs its Services "
        "with their ports, and a HorizontalPodAutoscaler its target. A probe or a hook needs the port that it names, in its own container. "
        "After an upgrade that has changed the folder `crds`, a custom resource needs a definition with all its fields.",
    .judged = Judged::when_asked,
    .extent = Extent::outcome,
    .judge = judge_references};

}  // namespace skidpad::suites::charts
