#include "harness/cli/gate/chart_inputs.hpp"

#include <re2/re2.h>

#include <iostream>

#include "harness/gate/files.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/scratch_folder.hpp"
#include "harness/runtime/shell_quoted.hpp"
#include "harness/scenario/charts/chart_drafts.hpp"
#include "harness/scenario/install/renderers.hpp"
#include "harness/scenario/install/user_files.hpp"

namespace skidpad::cli {
namespace {

void save_with_folders(const std::filesystem::path& file, const std::string& text) {
  std::error_code error;
  std::filesystem::create_directories(file.parent_path(), error);
  if (error) throw UsageError(file.parent_path().string() + ": " + error.message() + "; expected a folder that can be made and written");
  history::write_whole_file(file, text);
}

}  // namespace

gate::Template files_of_package(const scenario::ChartPackage& package, const std::string& chart) {
  const scenario::ChartIdentity& identity = package.identity;
  gate::Template files{.directory = chart,
                       .name = identity.title(),
                       .title = identity.name,
                       .version = identity.version,
                       .digest = package.digest_of_files()};
  for (const auto& [name, text] : package.files) files.files[name];
  return files;
}

void require_outside_chart(const std::string& flag, const std::string& path, const std::string& chart) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  const fs::path place = fs::weakly_canonical(fs::absolute(path), ignored), folder = fs::canonical(chart, ignored);
  if (place != folder && !gate::is_below(place, folder)) return;
  throw UsageError(flag + ": " + path + " would become part of the chart; expected " + flag + " with a path outside " + chart);
}

std::filesystem::path published_folder(const ChartInputs& inputs, const scenario::ChartIdentity& chart,
                                       const std::filesystem::path& folder) {
  const std::string& url = inputs.repository;
  if (url.find("://") == std::string::npos) return url;
  const runtime::ScratchFolder scratch;
  std::vector<std::string> words{"helm", "pull", "--destination=" + scratch.path(), "--version=<" + chart.version};
  if (url.starts_with("oci://")) words.insert(words.end(), {"--", url + (url.ends_with('/') ? "" : "/") + chart.name});
  else words.insert(words.end(), {"--repo=" + url, "--", chart.name});
  const auto pulled = scenario::output_of_renderer(words);
  static const RE2 has_none(R"(chart ".*" not found in|could not locate a version matching)");
  if (!pulled && !RE2::PartialMatch(pulled.error().message, has_none)) throw UsageError("--repo: " + pulled.error().message);
  const std::filesystem::path published = folder / "published";
  save_with_folders(published / ".from", url.substr(url.rfind('@') + 1) + "\n");
  for (const auto& file : std::filesystem::directory_iterator(scratch.path())) {
    save_with_folders(published / file.path().filename(), gate::read_bytes(file));
  }
  return published;
}

gate::PolicyScope scope_for_chart(const Installation& installation, gate::Policy policy, const gate::Template& files) {
  const auto refuse = [&policy](const gate::Place& place, const std::string& instead) {
    throw UsageError(gate::mistake_at(policy, place, "is for a catalog template; expected " + instead + " for a chart"));
  };
  if (!policy.answers.front().name.empty()) refuse(policy.answers.front().place, "`values` in the scenarios");
  if (!policy.survives_loss_of.empty()) refuse(policy.survival_place, "`redundancy`");
  policy.upgrades = false;  // a chart's upgrades are scenarios of its own
  return scope_of(installation, std::move(policy), Candidate{files});
}

std::string save_chart_trials(const ChartInputs& inputs, const scenario::ChartPackage& package, const std::filesystem::path& folder,
                              ExistingFiles existing) {
  const auto drafts =
      scenario::draft_chart_trials({inputs.chart, published_folder(inputs, package.identity, folder), inputs.images, folder}, package);
  for (const auto& [name, text] : drafts) {
    std::error_code ignored;
    if (existing == ExistingFiles::replaced || !std::filesystem::exists(folder / name, ignored)) continue;
    throw UsageError("--out: " + folder.string() + " already has " + name + "; expected a folder without it");
  }
  for (const auto& [name, text] : drafts) save_with_folders(folder / name, text);
  return folder / scenario::drafted_policy;
}

int init_chart(const ChartInputs& inputs, const std::string& folder) {
  const scenario::ChartPackage package = scenario::read_package(inputs.chart);
  const std::string out = folder.empty() ? package.identity.name + "-gate" : folder;
  require_outside_chart("--out", out, inputs.chart);
  const std::string policy = save_chart_trials(inputs, package, out, ExistingFiles::refused);
  runtime::print_line(std::cout, "wrote " + policy + " and its scenarios. Edit them, and then run:");
  runtime::print_line(
      std::cout, "  skidpad gate --chart " + runtime::shell_quoted(inputs.chart) + " --policy " + runtime::shell_quoted(policy) + " --run");
  return 0;
}

void require_chart_in(const scenario::Scenario& scenario, const gate::Template& files) {
  for (const auto& [field, loaded] : scenario.loaded.files->charts) {
    if (loaded.identity.title() == files.name && scenario::read_package(loaded.chart.chart).digest_of_files() == files.digest) return;
  }
  throw UsageError("--chart: the scenario " + scenario.name + " does not install the files of " + files.directory +
                   "; expected that chart in its `install`");
}

}  // namespace skidpad::cli
