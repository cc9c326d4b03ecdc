#include "harness/cli/gate/repeated_runs.hpp"

#include <algorithm>
#include <filesystem>
#include <random>

#include "harness/cli/gate/gate_inputs.hpp"
#include "harness/runtime/real/child_runs.hpp"
#include "harness/runtime/real/scratch_folder.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

std::string described(const history::Header& header) {
  return header.scenario + ", " + header.driver + ", seed " + std::to_string(header.seed);
}

}  // namespace

Repetition repeat_runs(const Installation& installation, const gate::ExpectedRuns& expected, std::vector<gate::Evidence> runs,
                       std::size_t count_max) {
  std::erase_if(runs, [](const gate::Evidence& run) { return run.header.driver != "sim"; });
  std::shuffle(runs.begin(), runs.end(), std::random_device());
  if (runs.size() > count_max) runs.resize(count_max);
  const runtime::ScratchFolder folder;
  const auto place = [&folder](std::size_t index) { return folder.path() + "/" + std::to_string(index); };
  std::vector<runtime::ChildRun> children;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    const history::Header& header = runs[i].header;
    runtime::ChildRun child;
    child.arguments = {installation.executable,
                       "run",
                       expected.argument_of(header.scenario),
                       "--driver=sim",
                       "--quiet",
                       "--seed=" + std::to_string(header.seed),
                       "--profile=" + header.timers.profile,
                       "--out=" + place(i)};
    if (const auto release = header.versions.find("kubernetes"); release != header.versions.end()) {
      child.arguments.push_back("--release=" + release->second);
    }
    const gate::TemplateVariants* trials = expected.scope().trials();
    if (trials != nullptr && !header.blueprint.is_null()) {
      std::ranges::move(template_arguments(*trials, *expected.cell_of(header)), std::back_inserter(child.arguments));
    }
    child.output = place(i) + ".log";
    children.push_back(std::move(child));
  }
  Repetition repetition;
  const bool is_whole = runtime::run_children(children, runtime::processor_count(), [&](std::size_t index, int) {
    ++repetition.count;
    const gate::Evidence& run = runs[index];
    if (gate::story_digest(gate::recorded_digests(place(index))) == run.story || repetition.refusal) return;
    if (!std::filesystem::exists(place(index))) {
      repetition.refusal = gate::Refusal{"not_repeatable", described(run.header) + " cannot be made again; `skidpad validate " +
                                                               expected.argument_of(run.header.scenario) + "` may say why"};
      return;
    }
    const std::string by =
        run.header.skidpad_version == version ? "" : ", by skidpad " + run.header.skidpad_version + "; this is " + version;
    repetition.refusal = gate::Refusal{
        "not_repeatable", described(run.header) + " records something else when it is made again than " + run.directory + " has" + by};
  });
  if (!is_whole) throw runtime::Cancelled();
  return repetition;
}

}  // namespace skidpad::cli
