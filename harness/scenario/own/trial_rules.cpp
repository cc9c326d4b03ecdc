#include "harness/scenario/own/trial_rules.hpp"

#include "harness/runtime/joined.hpp"
#include "harness/scenario/own/controllers_under_trial.hpp"

namespace skidpad::scenario {
namespace {

using Key = DisturbanceType::Key;

/// "old_view or unseen"
std::string kinds_that_take(Key DisturbanceType::* key) {
  std::vector<std::string> words;
  for (const DisturbanceKind kind : disturbance_kinds()) {
    if (kind.type->*key != Key::refused) words.emplace_back(kind->word);
  }
  const std::string last = words.back();
  words.pop_back();
  return runtime::joined(words, ", ") + " or " + last;
}

/// The paths of these problems begin at the disturbance.
std::optional<Problem> check_disturbed_call(const Disturbance& it) {
  const std::string how(it.how->word);
  if (!it.call) {
    if (it.how->call == Key::required) return Problem{"how", how + " happens at a call; expected `call`"};
    if (it.sets || it.nth) return Problem{it.sets ? "sets" : "nth", "chooses among calls; expected `call`, too"};
    if (it.step == 0) {
      return Problem{"step", std::string("step 0 begins before there is a cluster; expected a later step") +
                                 (it.how->call == Key::refused ? "" : ", or `call`")};
    }
    return std::nullopt;
  }
  if (it.how->call == Key::refused) return Problem{"call", how + " lasts for a whole step; expected no `call`"};
  const std::string verb = it.call->substr(0, it.call->find(' '));
  const bool edits = verb == "update" || verb == "patch";
  if (it.how->needs_edit && !edits) return Problem{"call", verb + " cannot meet a " + how + "; expected update or patch"};
  if (it.sets && !edits) return Problem{"sets", verb + " changes no single field; expected a `call` with update or patch"};
  return std::nullopt;
}

std::optional<Problem> check_disturbance_keys(const Disturbance& it, std::size_t steps) {
  const std::string how(it.how->word), last = std::to_string(steps);
  if (it.step > steps) return Problem{"step", "`faults` has no entry " + std::to_string(it.step) + "; expected 0 to " + last};
  if (it.until && it.how->until == Key::refused) {
    return Problem{"until", how + " does not last until a step; expected it only with " + kinds_that_take(&DisturbanceType::until)};
  }
  if (it.until && (*it.until < it.step || *it.until > steps)) {
    return Problem{"until",
                   std::to_string(*it.until) + " is out of range; expected a step from " + std::to_string(it.step) + " to " + last};
  }
  if (it.resource && it.how->resource == Key::refused) {
    return Problem{"resource", how + " does not affect the watches of one resource; expected it only with " +
                                   kinds_that_take(&DisturbanceType::resource)};
  }
  if (!it.resource && it.how->resource == Key::required) {
    return Problem{"how", how + " affects the watches of one resource; expected `resource`"};
  }
  if (it.duration && it.how->duration == Key::refused) {
    return Problem{"duration", how + " has no duration; expected it only with " + kinds_that_take(&DisturbanceType::duration)};
  }
  return check_disturbed_call(it);
}

}  // namespace

std::optional<Problem> check_disturbances(const Scenario& scenario) {
  if (!scenario.trial) return std::nullopt;
  std::vector<std::string> names;
  for (const OwnDeployment& controller : controllers_under_trial(scenario)) names.push_back(controller.name);
  if (names.empty()) return Problem{"trial", "the scenario has no controller to try; expected one in `controllers`"};
  for (std::size_t index = 0; index < scenario.trial->disturb.size(); ++index) {
    const Disturbance& it = scenario.trial->disturb[index];
    const std::string path = "trial.disturb[" + std::to_string(index) + "].";
    if (std::ranges::count(names, it.process) == 0) {
      return Problem{path + "process",
                     in_quotes(it.process) + " is no controller of this scenario; expected " + runtime::joined(names, " or ")};
    }
    if (const auto found = check_disturbance_keys(it, scenario.faults.size())) return Problem{path + found->path, found->what};
  }
  return std::nullopt;
}

std::string missing_for_disturbances(const Scenario& scenario, const driver::Driver& driver) {
  if (!scenario.trial) return "";
  for (const Disturbance& it : scenario.trial->disturb) {
    std::string why;
    if (it.how->signals_processes) why = driver.lacks(driver::Capability::signal_processes);
    if (it.how->cuts_power) why = driver.lacks(driver::Capability::power_machines);
    if (driver.existing() != nullptr && it.how->needs_own_cluster) why = "it needs a cluster that skidpad creates";
    if (driver.existing() != nullptr && scenario.controllers.find_own(it.process) == nullptr) {
      why = "only those of controllers.own call through the proxy";
    }
    if (!why.empty()) return "disturbance " + std::string(it.how->word) + " cannot be made by driver " + driver.name() + " here: " + why;
  }
  return "";
}

}  // namespace skidpad::scenario
