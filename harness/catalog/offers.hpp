/// @file offers.hpp
/// Which versions of a template a cluster may move to, and why the others are refused (behaviour P6).
/// Promise: a version is not offered if it does not support the cluster's manager, its upgrade_from excludes the running version, it was
/// withdrawn, its verdict has expired, or it has mistakes.
#pragma once

#include "harness/catalog/catalog.hpp"

namespace skidpad::catalog {

struct OfferPolicy {
  std::string running;              ///< the version of the template that the cluster has
  std::string manager;              ///< the version of its manager; "": any will do
  bool needs_verdict = false;       ///< offer only versions that have passed the gate
  std::vector<std::string> keys;    ///< the gate's public keys, in PEM
  runtime::WallTime now{};
};

enum class Refusal {
  none,
  running,
  older,
  manager,       ///< minimum_rancher_version, maximum_rancher_version
  upgrade_from,
  withdrawn,
  expired,
  no_verdict,
  mistakes
};
std::string_view to_text(Refusal refusal);  ///< "UpgradeFrom"

struct Offer {
  const TemplateVersion* version = nullptr;
  Refusal refusal = Refusal::none;
  std::string why;  ///< "needs a manager from v1.6.3-rc1 to v1.6.5"; "" if it is offered
  bool is_offered() const { return refusal == Refusal::none; }
};

/// The newest first.
std::vector<Offer> find_offers(const Template& source, const OfferPolicy& policy);

}  // namespace skidpad::catalog
