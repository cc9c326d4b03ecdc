#include "harness/catalog/offers.hpp"

#include <algorithm>

#include "harness/catalog/template_version.hpp"
#include "harness/catalog/verdict.hpp"

namespace skidpad::catalog {
namespace {

Offer refuse(const TemplateVersion& version, Refusal refusal, std::string why) {
  Offer offer;
  offer.version = &version;
  offer.refusal = refusal;
  offer.why = std::move(why);
  return offer;
}

std::string limits_of(const TemplateVersion& version) {
  if (version.manager_most.empty()) return version.manager_least + " or newer";
  if (version.manager_least.empty()) return version.manager_most + " or older";
  return version.manager_least == version.manager_most ? version.manager_least : version.manager_least + " to " + version.manager_most;
}

Offer judge(const TemplateVersion& version, const OfferPolicy& policy) {
  if (version.version == policy.running) {
    return refuse(version, Refusal::running, "is what runs" + (version.withdrawn ? ", and was withdrawn: " + *version.withdrawn : ""));
  }
  if (version.withdrawn) return refuse(version, Refusal::withdrawn, "was withdrawn: " + *version.withdrawn);
  const auto mistake =
      std::find_if(version.problems.begin(), version.problems.end(), [](const Problem& problem) { return !problem.is_warning; });
  const bool is_known = !version.version.empty() || mistake == version.problems.end();
  if (is_known && !is_newer(version.version, policy.running)) return refuse(version, Refusal::older, "is older than what runs");
  if (mistake != version.problems.end()) return refuse(version, Refusal::mistakes, "has a mistake: " + to_text(*mistake));
  if (!is_between(version.manager_least, policy.manager, version.manager_most)) {
    return refuse(version, Refusal::manager, "needs manager " + limits_of(version) + "; there is " + policy.manager);
  }
  if (!version.upgrade_from.empty()) {
    const auto fits = is_within(policy.running, version.upgrade_from);
    if (!fits || !fits.value()) return refuse(version, Refusal::upgrade_from, "can be reached only from " + version.upgrade_from);
  }
  if (policy.needs_verdict || !version.verdict.empty()) {
    const auto trouble = trouble_with_verdict(version, policy.keys, policy.now);
    if (trouble) return refuse(version, trouble->is_expired ? Refusal::expired : Refusal::no_verdict, trouble->what);
  }
  return refuse(version, Refusal::none, "");
}

}  // namespace

std::string_view to_text(Refusal refusal) {
  switch (refusal) {
    case Refusal::none: return "Offered";
    case Refusal::running: return "Running";
    case Refusal::older: return "Older";
    case Refusal::manager: return "ManagerVersion";
    case Refusal::upgrade_from: return "UpgradeFrom";
    case Refusal::withdrawn: return "Withdrawn";
    case Refusal::expired: return "Expired";
    case Refusal::no_verdict: return "NoVerdict";
    case Refusal::mistakes: return "Mistakes";
  }
  return "";
}

std::vector<Offer> find_offers(const Template& source, const OfferPolicy& policy) {
  std::vector<Offer> offers;
  for (auto version = source.versions.rbegin(); version != source.versions.rend(); ++version) offers.push_back(judge(*version, policy));
  return offers;
}

}  // namespace skidpad::catalog
