#include "harness/cli/list_json.hpp"

#include <iostream>

#include "harness/check/waiver.hpp"
#include "harness/cli/fault_list.hpp"
#include "harness/cli/waiver_list.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/scenario/behaviours.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::cli {

Json scenarios_as_json(const scenario::LoadedScenarios& loaded) {
  Json list = Json::array();
  for (const scenario::ListedScenario& one : loaded.scenarios) {
    Json drivers = Json::array();
    for (const scenario::DriverName driver : one.scenario.drivers) drivers.push_back(scenario::to_word(driver));
    const std::size_t colon = one.group.find(':');
    list.push_back({{"name", one.scenario.name},
                    {"group", one.group.substr(0, colon)},
                    {"family", colon == std::string::npos ? Json() : Json(one.group.substr(colon + 1))},
                    {"drivers", std::move(drivers)},
                    {"behaviours", one.scenario.behaviours},
                    {"hypothesis", one.scenario.hypothesis}});
  }
  return list;
}

Json behaviours_as_json(const scenario::LoadedScenarios& loaded, const scenario::LastRuns& last_runs) {
  Json list = Json::array();
  for (const scenario::Behaviour& behaviour : scenario::behaviours()) {
    Json scenarios = Json::array();
    for (const scenario::ListedScenario& one : loaded.scenarios) {
      if (std::ranges::count(one.scenario.behaviours, behaviour.id) == 0) continue;
      const auto last = last_runs.find(one.scenario.name);
      scenarios.push_back({{"name", one.scenario.name}, {"last_run", last == last_runs.end() ? Json() : Json(last->second)}});
    }
    list.push_back({{"name", behaviour.id},
                    {"title", behaviour.title},
                    {"scenarios", std::move(scenarios)},
                    {"other_evidence", behaviour.other_evidence}});
  }
  return list;
}

Json faults_as_json() {
  Json list = Json::array();
  for (const FaultSupport& cell : fault_support()) {
    if (list.empty() || list.back()["name"] != cell.fault) {
      list.push_back({{"name", cell.fault}, {"about", fault::find_fault_type(cell.fault)->about}});
    }
    list.back()["drivers"][cell.driver] = {{"supported", word_of(cell.support)}, {"reasons", cell.reasons}};
  }
  return list;
}

Json waivers_as_json() {
  Json list = Json::array();
  for (const check::Waiver& waiver : check::waivers()) {
    Json covers = Json::array();
    for (const check::Waiver::Covered& one : waiver.covers) covers.push_back({{"guarantee", one.guarantee->name}, {"rule", one.rule}});
    list.push_back({{"name", waiver.name},
                    {"because", waiver.because},
                    {"covers", std::move(covers)},
                    {"impairment", waiver.impairment->name},
                    {"scope", waiver.scope == check::Scope::cluster ? "cluster" : "impaired"},
                    {"duration", duration_of(waiver)}});
  }
  return list;
}

int print_json(const Json& list) { return std::cout << list.dump(2, ' ', false, Json::error_handler_t::replace) << std::endl ? 0 : 1; }

}  // namespace skidpad::cli
