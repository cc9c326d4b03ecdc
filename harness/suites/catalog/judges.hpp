/// @file judges.hpp
/// The guarantees of the catalog controller. Each is defined with its judge in judges/.
#pragma once

#include "harness/check/waiver.hpp"
#include "harness/suites/catalog/truth.hpp"

namespace skidpad::suites::catalog {

using namespace check;

namespace guarantee {
extern const GuaranteeType template_offers_exact, template_upgrades_allowed, template_upgrades_prompt, template_status_truthful,
    template_taken_whole, template_batches_gated;
}

std::vector<Waiver> waivers();

/// The sequence of Truths from the moment when the catalog is served and the cluster's release is known; empty if that never happened.
inline std::vector<Truth> course_of(const Observed& run) {
  std::vector<Fact> facts;
  const auto add = [&]<class... T>(const Seen& event, const std::variant<T...>&) {
    ((event.as<T>() != nullptr ? facts.push_back(*event.as<T>()) : void()), ...);
  };
  for (const Seen& event : run.events) add(event, Fact());
  std::vector<Truth> course = course_of(std::move(facts), run.end);
  std::erase_if(course, [](const Truth& truth) { return truth.served.subject.empty() || truth.order.running.empty(); });
  return course;
}

}  // namespace skidpad::suites::catalog
