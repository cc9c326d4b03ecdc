// Whether a release keeps its passwords and claims through upgrades, and leaves nothing when it is uninstalled.
#include "harness/suites/charts/judges.hpp"

namespace skidpad::suites::charts {
namespace {

/// The release must have been read after each successful Helm command with one of these verbs. Otherwise the result is unknown.
Findings conclude_looks(const Observed& run, Findings& found, std::size_t looks, const std::set<std::string>& verbs,
                        const std::string& held) {
  const auto needs_look = [&verbs](const history::HelmRan* ran) { return ran->why.empty() && verbs.contains(ran->verb); };
  const auto needed = static_cast<std::size_t>(std::ranges::count_if(run.all<history::HelmRan>(), needs_look));
  if (looks < needed) return found.cannot_tell("the release was not read after each command");
  return looks == 0 ? found.left_out() : found.held_if(run.has_ended, held);
}

Findings judge_passwords(const Observed& run) {
  Findings found;
  const auto looks = run.all<history::PasswordsCompared>();
  std::set<std::string> seen, accused;
  for (const auto* const look : looks) {
    for (const history::ChartFate& value : look->values) {
      const std::string title = "the value " + value.key + " of " + title_with_file(value.object);
      seen.insert(title);
      if (value.fate == "kept" || !accused.insert(title).second) continue;
      const std::string what = value.fate == "changed" ? " is generated anew by an upgrade" : " is deleted by an upgrade";
      found.stated({"not_kept", value.object.id}, {look->time, look->time}, title + what + "; keep it with `lookup`");
    }
  }
  return conclude_looks(run, found, looks.size(), {"upgrade"}, counted(seen.size(), "value") + " stayed the same");
}

Findings judge_claims(const Observed& run) {
  Findings found;
  const auto looks = run.all<history::ClaimsCompared>();
  std::set<std::string> seen;
  for (const auto* const look : looks) {
    std::string verb = "step";
    for (const auto* const ran : run.all<history::HelmRan>()) verb = ran->subject == look->subject ? ran->verb : verb;
    for (const history::ChartFate& claim : look->claims) {
      seen.insert(claim.object.id);
      if (claim.fate == "kept") continue;
      const std::string what = claim.fate == "unused" ? " is no longer mounted after the " : " is deleted by the ";
      found.stated({"lost", claim.object.id}, {look->time, look->time},
                   title_with_file(claim.object) + what + verb + ", so its data is lost");
    }
  }
  return conclude_looks(run, found, looks.size(), {"upgrade", "rollback"}, counted(seen.size(), "claim") + " stayed");
}

Findings judge_uninstall(const Observed& run) {
  Findings found;
  const auto looks = run.all<history::ReleaseLeft>();
  for (const auto* const look : looks) {
    for (const history::ChartObject& object : look->objects) {
      found.stated({"left", object.id}, {look->time, look->time}, title_with_file(object) + " is left after helm uninstall");
    }
    for (const history::ChartObject& object : look->kept) found.notes.push_back(title_with_file(object) + " stays on purpose");
  }
  return conclude_looks(run, found, looks.size(), {"uninstall"}, "nothing is left but what stays on purpose");
}

}  // namespace

const GuaranteeType guarantee::passwords_kept{
    .name = "passwords_kept",
    .claim = "No upgrade replaced a password or key that the chart generates",
    .when = "a step upgrades a release",
    .details =
        "Reads `passwords_compared`. A value counts as generated if two renderings of the chart differ in it; in an upgrade to the same "
        "chart and "
        "values, all values of Secrets count. ConfigMaps, variables, arguments and custom resources count if they mention a password, "
        "secret, "
        "token or key, or have a URL with a password. If the new version generates a value under a new key, each earlier one must still be "
        "somewhere. "
        "A new certificate, and any other value that is generated anew, is listed as untested. Times and bcrypt hashes are not compared.",
    .extent = Extent::outcome,
    .judge = judge_passwords};

const GuaranteeType guarantee::claims_kept{
    .name = "claims_kept",
    .claim = "No upgrade or rollback deleted a claim of the release, or stopped mounting one of the first version",
    .when = "a step upgrades a release",
    .details =
        "Reads `claims_compared`. A claim is not mounted any more if another volume has its path, if only an init container has it, or if "
        "its "
        "`subPath` or its StatefulSet's `ordinals` hide the data. "
        "The annotation `helm.sh/resource-policy: keep` saves a new claim from a rollback. Claims that an operator makes are not compared.",
    .extent = Extent::outcome,
    .judge = judge_claims};

const GuaranteeType guarantee::uninstall_complete{
    .name = "uninstall_complete",
    .claim = "Uninstalling a release left none of its objects",
    .when = "a step uninstalls a release",
    .details =
        "Reads `release_left`. These stay on purpose: the folder `crds`, the claims of StatefulSets, tests, and objects with "
        "`helm.sh/resource-policy: keep`. On `process`, what the chart's programs have created in its own namespace counts too, except for "
        "Leases and Events, as do their cluster roles and webhooks.",
    .extent = Extent::outcome,
    .judge = judge_uninstall};

}  // namespace skidpad::suites::charts
