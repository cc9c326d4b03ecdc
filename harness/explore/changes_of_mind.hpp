/// @file changes_of_mind.hpp
/// An administrator changes the desired state while a controller is at work, and later withdraws that request.
#pragma once

#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

struct ChangeOfMind {
  std::string name;                  ///< "the upgrade paused"
  scenario::Fault request, withdrawal;  ///< without their times
};

ChangeOfMind for_a_while(std::string name, const scenario::Fault& fault, std::string_view key, language::SettingValue meanwhile,
                         language::SettingValue afterwards);
/// The last fault that has this key; null if there is none.
const scenario::Fault* last_with(const scenario::Scenario& scenario, std::string_view key);

/// All that can follow the last fault of a scenario.
std::vector<ChangeOfMind> changes_of_mind(const scenario::Scenario& scenario);

/// Whether a request that was temporary in `scenario` is never withdrawn in `smaller`, which would then fail with any controller.
bool drops_withdrawal(const scenario::Scenario& smaller, const scenario::Scenario& scenario);

}  // namespace skidpad::explore
