#include "harness/gate/expected_runs.hpp"

#include <algorithm>

#include "harness/check/describe.hpp"
#include "harness/history/codec.hpp"
#include "harness/runtime/json_text.hpp"
#include "harness/runtime/version.hpp"
#include "harness/scenario/install/recorded_files.hpp"
#include "harness/scenario/run_plan.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::gate {
namespace {

scenario::DriverName driver_named(const std::string& name) {
  for (const auto& word : words(scenario::DriverName{}))
    if (word.text == name) return word.value;
  return scenario::DriverName::process;
}

bool is_cluster_made(const std::string& driver) { return driver == "sim" || driver == "process"; }

/// Whether real binaries of Kubernetes took part, with which slower timers are right. An own controller is none.
bool has_foreign_binaries(const history::Header& header) {
  return std::any_of(header.binaries.begin(), header.binaries.end(), [](const auto& each) { return each.first != "etcd" && each.second.owner != "skidpad" && each.second.owner != "yours"; });
}

bool is_same_release(const std::string& one, const std::string& other) {
  const auto left = runtime::parse_version(one), right = runtime::parse_version(other);
  return left && right && runtime::compare(left.value(), right.value()) == 0;
}

/// Skidpad's own components stand for any release, and binaries can lie in the folder of another one: neither says anything about a build.
std::optional<Refusal> doubt_about_build(const history::Header& header, const std::vector<std::string>& wanted) {
  for (const std::string& component : wanted) {
    const auto binary = header.binaries.find(component);
    if (binary == header.binaries.end() || binary->second.owner == "skidpad") return Refusal{"stand_in", "ran skidpad's own " + component + ", which stands for any release; expected that of the release, by --assets"};
  }
  const auto release = header.versions.find("kubernetes");
  for (const char* component : {"kube-apiserver", "kube-controller-manager", "kube-scheduler"}) {
    const auto binary = header.binaries.find(component);
    if (release == header.versions.end() || binary == header.binaries.end() || binary->second.owner == "skidpad" || is_same_release(binary->second.version, release->second)) continue;
    return Refusal{"other_build", "ran " + std::string(component) + " " + binary->second.version + " as if it were " + release->second};
  }
  return std::nullopt;
}

/// Names of the expectations that differ.
std::string differences(const Json& wanted, const Json& found) {
  std::string names;
  for (const auto& [name, value] : wanted.items())
    if (!found.contains(name) || found[name] != value) names += (names.empty() ? "" : ", ") + name;
  for (const auto& [name, value] : found.items())
    if (!wanted.contains(name)) names += (names.empty() ? "" : ", ") + name;
  return names;
}

}  // namespace

std::optional<Cell> ExpectedRuns::cell_of(const history::Header& header) const {
  const auto release = header.versions.find("kubernetes");
  Cell cell{header.scenario, header.driver, scope_.releases().empty() || release == header.versions.end() ? "" : release->second, header.seed};
  if (!wanted_.contains(cell)) return std::nullopt;
  return cell;
}

history::Header ExpectedRuns::planned(const scenario::NamedScenario& known, const history::Header& header) const {
  scenario::RunOptions options;
  options.seed = header.seed;
  if (const auto release = header.versions.find("kubernetes"); release != header.versions.end()) options.release = release->second;
  for (const auto& word : words(scenario::ProfileName{}))
    if (word.text == scope_.policy().profile) options.profile = word.value;
  options.eased = has_foreign_binaries(header) || scope_.policy().profile == "eased";
  options.binaries = header.binaries;
  options.scenario_file = known.file;
  return scenario::plan_run(known.scenario, driver_named(header.driver), std::move(options)).header;
}

std::optional<Refusal> ExpectedRuns::objection_to(const history::Header& header, const std::string& kind) {
  const scenario::NamedScenario& known = *scope_.find(header.scenario);
  if (header.made_for && header.made_for->scenario_sha256 != scope_.digest_of(header.scenario)) return Refusal{"other_scenario", "ran another file named " + header.scenario + " than " + known.file};
  const auto [changes, is_new] = changed_files_.try_emplace({header.scenario, header.files});
  if (is_new) changes->second = scenario::changed_user_files(known.scenario, std::filesystem::absolute(known.file).lexically_normal().parent_path(), header.files);
  if (!changes->second.empty()) return Refusal{"other_scenario", "ran with another " + changes->second.front() + " than " + known.file + " has now"};
  if (!is_cluster_made(header.driver)) return std::nullopt;
  if (header.driver == "process") {
    if (auto doubt = doubt_about_build(header, scope_.policy().binaries)) return doubt;
  }
  if (const auto told = objections_.find(kind); told != objections_.end()) return told->second;
  history::Header wanted = planned(known, header);
  const std::string timers = differences(history::to_json(wanted.timers), history::to_json(header.timers));
  if (!header.expectations.faults) wanted.expectations.faults.reset();  // by a former release; objection_to_faults() tells
  const std::string expectations = differences(history::to_json(wanted.expectations), history::to_json(header.expectations));
  std::optional<Refusal> objection;
  if (!timers.empty()) objection = Refusal{"other_timers", "ran with timers of profile " + header.timers.profile + "; expected " + wanted.timers.profile + " (they differ in " + timers + ")"};
  else if (wanted.topology != header.topology) objection = Refusal{"other_topology", "ran on another cluster than the scenario describes"};
  else if (!expectations.empty()) objection = Refusal{"weaker_expectations", "was judged by other expectations than the scenario has: " + expectations};
  objections_.emplace(kind, objection);
  return objection;
}

std::optional<Refusal> ExpectedRuns::objection_to_faults(const history::Header& header, std::multiset<std::string> made) const {
  if (!is_cluster_made(header.driver)) return std::nullopt;
  const scenario::Scenario& scenario = scope_.find(header.scenario)->scenario;
  // How often a mishap strikes is up to the run, and whether it did is for the judges.
  if (!scenario.mishaps.empty()) std::erase_if(made, [](const std::string& kind) { return kind.starts_with("mishap_"); });
  std::multiset<std::string> wanted;
  for (const scenario::Fault& fault : scenario.faults) wanted.emplace(scenario::to_word(fault.kind));
  if (wanted == made) return std::nullopt;
  return Refusal{"missing_faults", "records " + check::counted(made.size(), "fault") + " that are not those of its scenario, which makes " + std::to_string(wanted.size())};
}

std::string ExpectedRuns::argument_of(const std::string& scenario) const { return scope_.find(scenario)->argument; }

}  // namespace skidpad::gate
