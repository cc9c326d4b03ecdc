#include "harness/explore/changes_of_mind.hpp"

#include <algorithm>

#include "harness/explore/hints.hpp"

namespace skidpad::explore {

using language::SettingValue;
using scenario::Fault;
using scenario::Scenario;

ChangeOfMind for_a_while(std::string name, const Fault& fault, std::string_view key, SettingValue meanwhile, SettingValue afterwards) {
  ChangeOfMind change{std::move(name), fault, fault};
  change.request.settings.set(key, std::move(meanwhile));
  change.withdrawal.settings.set(key, std::move(afterwards));
  change.withdrawal.is_optional = false;
  return change;
}

const Fault* last_with(const Scenario& scenario, std::string_view key) {
  const auto last =
      std::find_if(scenario.faults.rbegin(), scenario.faults.rend(), [key](const Fault& fault) { return fault.settings.has(key); });
  return last == scenario.faults.rend() ? nullptr : &*last;
}

std::vector<ChangeOfMind> changes_of_mind(const Scenario& scenario) {
  std::vector<ChangeOfMind> all;
  for (const Hints* const suite : hints()) suite->add_changes_of_mind(all, scenario);
  return all;
}

bool drops_withdrawal(const Scenario& smaller, const Scenario& scenario) {
  const auto ends_with_request = [](const Scenario& one, std::string_view key) {
    const Fault* const last = last_with(one, key);
    return last != nullptr && (key == "paused" ? last->settings.flag(key) : last->is_optional.value_or(false));
  };
  constexpr std::string_view keys[] = {"paused", "cancel", "to", "size"};
  return std::any_of(std::begin(keys), std::end(keys),
                     [&](std::string_view key) { return ends_with_request(smaller, key) && !ends_with_request(scenario, key); });
}

}  // namespace skidpad::explore
