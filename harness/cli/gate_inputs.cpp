#include "harness/cli/gate_inputs.hpp"

#include <algorithm>
#include <filesystem>

#include "harness/catalog/catalog.hpp"
#include "harness/catalog/trial.hpp"
#include "harness/cli/fault_list.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/real/real_disk.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::cli {

Candidate read_candidate(const std::string& directory) {
  Candidate candidate{gate::read_template(directory)};
  runtime::RealDisk disk;
  const catalog::TemplateVersion read = catalog::read_version_to_publish(disk, std::filesystem::canonical(directory), directory);
  std::vector<std::string>& mistakes = candidate.mistakes;
  for (const catalog::Problems& problems : {read.problems, catalog::try_answers(read)}) {
    for (const catalog::Problem& problem : problems) {
      const std::string text = catalog::to_text(problem);
      if (!problem.is_warning && std::find(mistakes.begin(), mistakes.end(), text) == mistakes.end()) mistakes.push_back(text);
    }
  }
  candidate.version = read.version;
  candidate.release = read.release();
  if (candidate.release.empty()) return candidate;
  if (!runtime::parse_version(candidate.release)) mistakes.push_back(directory + ": skidpad.dev/release: \"" + candidate.release + "\" is not a release; expected one such as v1.33.12");
  else if (!candidate.release.starts_with('v')) candidate.release.insert(0, "v");
  return candidate;
}

gate::PolicyScope scope_of(const Installation& installation, gate::Policy policy, const Candidate& candidate, const gate::Statement* verified) {
  if (candidate.release.empty() && std::find(policy.releases.begin(), policy.releases.end(), gate::own_release) != policy.releases.end())
    throw UsageError("--template: " + candidate.files.directory + ": names no release of Kubernetes, for which " + policy.file + " asks; expected a version such as v1.33.12-1 in its .catalog block, or the label skidpad.dev/release");
  const auto why_never = [all = fault_support()](const std::string& driver, std::string_view fault) {
    const auto found = std::find_if(all.begin(), all.end(), [&](const FaultSupport& one) { return one.support == Support::no && one.fault == fault && one.driver == driver; });
    return found == all.end() ? "" : runtime::joined(found->reasons, "; ");
  };
  gate::ScopeOptions options{.scenario_folder = installation.scenario_folder, .template_release = candidate.release, .why_never = why_never};
  if (verified != nullptr) {
    options.takes_any_release = !verified->basis;
    for (const gate::ShownRun& run : verified->runs) options.signed_scenarios.insert(run.name.substr(0, run.name.find(',')));
  }
  return {std::move(policy), std::move(options)};
}

}  // namespace skidpad::cli
