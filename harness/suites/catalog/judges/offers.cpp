// Which versions the ClusterTemplate offers and which it refuses, against what was published.
#include "harness/suites/catalog/judges.hpp"

namespace skidpad::suites::catalog {
namespace {

/// Finds changes of the offers that no delay explains. As an upgrade ends, the controller may base its offers on the old or the new
/// version.
void judge_changed_offers(const Truth& before, const Truth& now, Findings& found) {
  const auto fits_from = [&now](const std::string& version, const std::string& from) { return now.reasons_against(version, from).empty(); };
  for (const std::string& version : now.status.offers) {
    if (std::ranges::count(before.status.offers, version) > 0 || now.republished.contains(version)) continue;
    if (!now.fits(version) && !fits_from(version, before.status.version)) {
      found.at({"incompatible", version}, now.now, now.wrong_with_offer(version));
    }
  }
  for (const std::string& version : before.status.offers) {
    if (std::ranges::count(now.status.offers, version) > 0 || now.republished.contains(version)) continue;
    if (now.fits(version) && fits_from(version, before.status.version)) {
      found.at({"dropped", version}, now.now, "the offer of " + version + " disappeared, though it was still compatible");
    }
  }
}

Findings judge_offers(const Observed& run) {
  Findings found;
  const std::vector<Truth> course = course_of(run);
  if (course.empty()) return found.nothing_to_judge("no catalog was served");
  const Duration allowed = course.back().served.poll + run.look;
  LastingConditions conditions(found, "late", allowed);
  std::set<std::string> offered, refused;
  const Truth* before = &course.front();
  for (const Truth& now : course) {
    judge_changed_offers(*std::exchange(before, &now), now, found);
    for (const auto& [version, published] : now.published) {
      const std::string wrong = now.wrong_with_offer(version);
      conditions.set(version, now.now, wrong.empty() ? "" : wrong + "; limit " + describe(allowed));
      if (wrong.empty() && now.fits(version)) offered.insert(version);
      if (wrong.empty() && now.status.refused.contains(version)) refused.insert(version);
    }
  }
  conditions.end(run.end);
  for (const auto& [version, published] : course.back().published) {
    if (!course.back().wrong_with_offer(version).empty()) {
      return found.cannot_tell("the run ended before the status showed " + version + " as it should");
    }
  }
  if (offered.empty() && refused.empty()) return found.nothing_to_judge("no newer version was published");
  return found.held_if(run.has_ended, counted(offered.size(), "version") + " offered and " + std::to_string(refused.size()) +
                                          " refused with the reason, within " + describe(allowed));
}

}  // namespace

const GuaranteeType guarantee::template_offers_exact{
    .name = "template_offers_exact",
    .claim = "Every compatible template version was offered within the poll interval, and every other one was refused with its reason",
    .when = "a newer template version was published",
    .details = "The refusal of an invalid version must name the field. Compares `template_published` with `cluster_template`.",
    .requestable = true,
    .judge = judge_offers};

}  // namespace skidpad::suites::catalog
