// Collects what all suites add to the core. The core declares these functions where it needs them.
#include "harness/cluster/addon.hpp"
#include "harness/explore/hints.hpp"
#include "harness/operators/running/rest_watcher.hpp"
#include "harness/operators/suite/suite.hpp"
#include "harness/scenario/objects/objects_watcher.hpp"
#include "harness/scenario/own/own_controllers.hpp"
#include "harness/scenario/probes/probe_watcher.hpp"
#include "harness/scenario/redfish/redfish_watcher.hpp"
#include "harness/scenario/rest/rest_rules.hpp"
#include "harness/scenario/secrets/secret_watcher.hpp"
#include "harness/scenario/subjects/subjects_watcher.hpp"
#include "harness/scenario/running/watcher.hpp"
#include "harness/suites/charts/suite.hpp"
#include "harness/suites/core/suite.hpp"
#include "harness/suites/core/templates/suite.hpp"
#include "harness/suites/data/suite.hpp"
#include "harness/suites/suite.hpp"

namespace skidpad {
namespace {

template <class Item>
std::vector<Item> of_all_suites(std::vector<Item> suites::Suite::* items) {
  std::vector<Item> joined;
  for (const suites::Suite* const suite : suites::all()) joined.insert(joined.end(), (suite->*items).begin(), (suite->*items).end());
  return joined;
}

std::vector<const suites::Suite*> suites_of_any_cluster() {
  using namespace suites;
  return {&core::suite(), &templates::suite(), &data::suite(), &charts::suite(), &trials::suite()};
}

}  // namespace

std::span<const suites::Suite* const> suites::all() {
  static const std::vector<const Suite*> found = [] {
    std::vector<const Suite*> named = suites_of_any_cluster();
    for (const cluster::Addon* const controller : cluster::addons()) {
      for (const auto suite : {controller->suite, controller->second_suite}) {
        if (suite != nullptr && std::ranges::count(named, &suite()) == 0) named.push_back(&suite());
      }
    }
    return named;
  }();
  return found;
}

std::span<const check::GuaranteeType* const> check::guarantee_types() {
  static const auto types = of_all_suites(&suites::Suite::guarantees);
  return types;
}

std::span<const check::Waiver> check::waivers() {
  static const auto table = of_all_suites(&suites::Suite::waivers);
  return table;
}

std::vector<check::SuiteReference> check::suite_references() {
  std::vector<SuiteReference> references;
  for (const suites::Suite* const suite : suites::all()) {
    references.push_back({suite->name, suite->guarantees,
                          suite->event_formats != nullptr ? suite->event_formats() : std::vector<EventFormat>(), suite->end_facts});
    for (const fault::Kind kind : suite->faults) references.back().faults.push_back(kind().word);
    references.back().is_of_controller = std::ranges::count(suites_of_any_cluster(), suite) == 0;
  }
  return references;
}

std::span<const fault::FaultType> fault::fault_types() {
  static const std::vector<FaultType> types = [] {
    std::vector<FaultType> described;
    for (const Kind kind : of_all_suites(&suites::Suite::faults)) described.push_back(kind());
    return described;
  }();
  return types;
}

std::span<const explore::Hints* const> explore::hints() {
  static const std::vector<const Hints*> all = [] {
    std::vector<const Hints*> found;
    for (const suites::Suite* const suite : suites::all()) {
      if (suite->hints != nullptr) found.push_back(suite->hints);
    }
    return found;
  }();
  return all;
}

std::vector<std::unique_ptr<scenario::Watcher>> scenario::watchers_for(RunContext& run) {
  std::vector<std::unique_ptr<Watcher>> watchers;
  watchers.push_back(objects_watcher_for(run));
  watchers.push_back(subjects_watcher_for(run));
  for (const suites::Suite* const suite : suites::all()) {
    if (suite->watcher != nullptr) watchers.push_back(suite->watcher(run));
  }
  if (OwnControllers::is_needed(run.plan)) watchers.push_back(std::make_unique<OwnControllers>(run));
  if (run.plan.scenario.redfish) watchers.push_back(make_redfish_watcher(run));
  watchers.push_back(make_probe_watcher(run));
  watchers.push_back(make_secret_watcher(run));
  return watchers;
}

scenario::RestWatch* scenario::RestWatch::add_to(RunContext& run, SteadyStateWatch& steady_state) {
  if (run.plan.scenario.trial || has_rests(run.plan.scenario)) run.watchers.push_back(operators::make_rest_watcher(run, steady_state));
  return of(run);
}

check::EndFacts check::end_facts(const JudgedRun& run) {
  EndFacts facts;
  for (const suites::Suite* const suite : suites::all()) {
    if (suite->add_end_facts != nullptr) suite->add_end_facts(run, facts);
  }
  return facts;
}

std::optional<check::InterruptedUpgrade> check::interrupted_upgrade(const history::RunRecord& record) {
  for (const suites::Suite* const suite : suites::all()) {
    if (suite->interrupted_upgrade != nullptr) return suite->interrupted_upgrade(JudgedRun(record));
  }
  return std::nullopt;
}

}  // namespace skidpad
