#include "harness/gate/earlier_scenarios.hpp"

#include <fstream>
#include <sstream>

#include "harness/gate/evidence.hpp"
#include "harness/gate/files.hpp"
#include "harness/gate/template_files.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::gate {
namespace {

/// "node-loss" of "node-loss, sim, v1.32.13, seed 1".
std::string scenario_in_name(const std::string& run_name) { return run_name.substr(0, run_name.find(',')); }

/// For each scenario, adds the copy from the first run that `counts` accepts.
void add_copies(const std::vector<std::string>& results,
                const std::function<bool(const std::string& directory, const history::Header&)>& counts,
                scenario::EarlierScenarios& earlier) {
  for (const std::string& directory : find_runs(results)) {
    const auto read = read_run_header(directory);
    if (!read || !read.value().header.made_for || earlier.copies.contains(read.value().header.scenario)) continue;
    const history::Header& header = read.value().header;
    const std::string file = directory + "/" + history::file_name::scenario;
    try {
      if (!counts(directory, header)) continue;
      std::string text = scenario::read_scenario_file(file);
      if (runtime::to_hex(runtime::sha256(text)) == header.made_for->scenario_sha256) {
        earlier.copies[header.scenario] = {file, std::move(text)};
      }
    } catch (const UsageError&) {  // another run may have a copy; otherwise the installed scenario is used
      continue;
    }
  }
}

std::set<std::string> added_after(const std::set<std::string>& named, const std::string& scenario_folder) {
  std::set<std::string> later;
  std::ifstream additions(scenario_folder + "/" + additions_file);
  for (std::string line; std::getline(additions, line);) {
    std::istringstream words(line.substr(0, line.find('#')));
    const std::set<std::string> added(std::istream_iterator<std::string>(words), {});
    later.insert(added.begin(), added.end());
    if (std::ranges::any_of(added, [&named](const std::string& name) { return named.contains(name); })) later.clear();
  }
  return later;
}

}  // namespace

scenario::EarlierScenarios scenarios_of_verdict(const Statement& statement, const std::vector<std::string>& results,
                                                const std::string& scenario_folder) {
  std::set<std::string> named, digests;
  for (const ShownRun& run : statement.runs) {
    named.insert(scenario_in_name(run.name));
    digests.insert(run.digest);
  }
  const auto is_signed = [&](const std::string& directory, const history::Header& header) {
    return named.contains(header.scenario) && digests.contains(directory_digest(recorded_digests(directory)));
  };
  scenario::EarlierScenarios earlier;
  add_copies(results, is_signed, earlier);
  for (const std::string& name : statement.left_out) named.insert(scenario_in_name(name));
  earlier.added_since = added_after(named, scenario_folder);
  return earlier;
}

scenario::EarlierScenarios pinned_scenarios(const Policy& policy, const std::vector<std::string>& results) {
  const auto is_pinned = [&policy](const std::string& /*directory*/, const history::Header& header) {
    return std::ranges::count(policy.scenarios, header.made_for->scenario_sha256, &WantedScenario::sha256) > 0;
  };
  scenario::EarlierScenarios earlier;
  if (std::ranges::any_of(policy.scenarios, [](const WantedScenario& wanted) { return !wanted.sha256.empty(); })) {
    add_copies(results, is_pinned, earlier);
  }
  return earlier;
}

}  // namespace skidpad::gate
