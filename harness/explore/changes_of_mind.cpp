#include "harness/explore/changes_of_mind.hpp"

#include <algorithm>

#include "harness/explore/disturbances.hpp"
#include "harness/fault/upgrade_fault.hpp"

namespace skidpad::explore {

using language::SettingValue;
using scenario::Fault;
using scenario::Scenario;

namespace {

ChangeOfMind for_a_while(std::string name, const Fault& fault, std::string_view key, SettingValue meanwhile, SettingValue afterwards) {
  ChangeOfMind change{std::move(name), fault, fault};
  change.wish.settings.set(key, std::move(meanwhile));
  change.withdrawal.settings.set(key, std::move(afterwards));
  change.withdrawal.is_optional = false;
  return change;
}

/// Null if there is none.
const Fault* last_with(const Scenario& scenario, std::string_view key) {
  const auto last = std::find_if(scenario.faults.rbegin(), scenario.faults.rend(), [key](const Fault& fault) { return fault.settings.has(key); });
  return last == scenario.faults.rend() ? nullptr : &*last;
}

void add_for_upgrade(std::vector<ChangeOfMind>& all, const Scenario& scenario) {
  const Fault* const upgrade = last_with(scenario, "to");
  if (upgrade == nullptr || upgrade->kind->word != fault::upgrade_word) return;
  const Fault wish = optional_fault(fault::upgrade_word, "all_nodes");
  all.push_back(for_a_while("the upgrade paused", wish, "paused", true, false));
  all.push_back(for_a_while("the upgrade cancelled", wish, "cancel", true, false));
  const std::string goal = upgrade->settings.text("to");
  if (goal != fault::upgrade_previous) all.push_back(for_a_while("the old release wanted back", wish, "to", std::string(fault::upgrade_previous), goal));
}

void add_for_etcd(std::vector<ChangeOfMind>& all, const Scenario& scenario) {
  const auto etcd = scenario.controllers.etcd_operator();
  if (!etcd) return;
  const Fault wish = optional_fault("change_etcd", "all_workers");
  all.push_back(for_a_while("the etcd cluster paused", wish, "paused", true, false));
  const Fault* const resized = last_with(scenario, "size");
  const std::uint32_t size = resized == nullptr ? etcd->size : resized->settings.count("size").value_or(etcd->size);
  for (const std::uint32_t other : {1U, 3U, 5U}) {
    if (other != size && other <= scenario.topology.workers) all.push_back(for_a_while("the etcd cluster's size set to " + std::to_string(other), wish, "size", other, size));
  }
}

}  // namespace

std::vector<ChangeOfMind> changes_of_mind(const Scenario& scenario) {
  std::vector<ChangeOfMind> all;
  add_for_upgrade(all, scenario);
  add_for_etcd(all, scenario);
  return all;
}

bool drops_withdrawal(const Scenario& smaller, const Scenario& scenario) {
  const auto ends_with_wish = [](const Scenario& one, std::string_view key) {
    const Fault* const last = last_with(one, key);
    return last != nullptr && (key == "paused" ? last->settings.flag(key) : last->is_optional.value_or(false));
  };
  constexpr std::string_view keys[] = {"paused", "cancel", "to", "size"};
  return std::any_of(std::begin(keys), std::end(keys), [&](std::string_view key) { return ends_with_wish(smaller, key) && !ends_with_wish(scenario, key); });
}

}  // namespace skidpad::explore
