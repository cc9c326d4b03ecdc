#include "harness/scenario/named_scenarios.hpp"

#include <algorithm>
#include <set>

#include "harness/runtime/sha256.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/listing.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::scenario {
namespace {

bool names_a_file(const std::string& word) { return word.find('/') != std::string::npos || word.ends_with(".yaml"); }

/// Without links and dots; "" for a file that is not there.
std::filesystem::path real_place_of(const std::filesystem::path& file) {
  std::error_code absent;
  return std::filesystem::canonical(file, absent);
}

}  // namespace

NamedScenarios::NamedScenarios(const std::filesystem::path& naming_file, std::filesystem::path bundled_folder) : folder_(naming_file.parent_path()), bundled_folder_(std::move(bundled_folder)) {}

std::string NamedScenarios::file_of_path(const std::string& path) const {
  const std::filesystem::path given = folder_ / path, shorter = given.lexically_normal();
  const bool means_the_same = names_a_file(shorter) && real_place_of(shorter) == real_place_of(given);  // not so for ".." after a link
  return means_the_same ? shorter : given;
}

std::vector<std::string> NamedScenarios::files_of_suite(const std::string& word) const {
  if (word.empty() || word.find_first_of("/.") != std::string::npos || bundled_folder_.empty()) return {};
  return find_scenarios(bundled_folder_ / word);
}

std::string NamedScenarios::add(const std::string& word) {
  const std::vector<std::string> suite = files_of_suite(word);
  for (const std::string& file : suite) {
    if (std::string wrong = add_file({.argument = std::filesystem::path(file).stem(), .file = file}); !wrong.empty()) return wrong;
  }
  if (!suite.empty()) return "";
  NamedScenario named{.argument = names_a_file(word) ? file_of_path(word) : word, .is_named = true};
  try {
    named.file = find_scenario(named.argument, bundled_folder_);
  } catch (const UsageError& unknown) {
    const std::string what = unknown.what();
    return what.substr(what.find(": ") + 2);
  }
  if (real_place_of(named.file).empty()) return "there is no file " + named.file + "; expected a path from the folder of this file";
  return add_file(std::move(named));
}

std::string NamedScenarios::add_file(NamedScenario added) {
  const std::string text = read_scenario_file(added.file);
  added.sha256 = runtime::to_hex(runtime::sha256(text));
  added.scenario = parse_scenario(text, added.file);
  const auto same = std::find_if(all_.begin(), all_.end(), [&](const NamedScenario& other) { return other.scenario.name == added.scenario.name; });
  if (same == all_.end()) {
    all_.push_back(std::move(added));
    return "";
  }
  if (same->sha256 != added.sha256 || (same->is_named && added.is_named)) return "is another " + in_quotes(added.scenario.name) + ", beside " + same->file + "; expected each scenario once";
  if (added.is_named) *same = std::move(added);
  return "";
}

bool NamedScenarios::is_suite(const std::string& word) const {
  return std::none_of(all_.begin(), all_.end(), [&](const NamedScenario& one) { return one.scenario.name == word; }) && !files_of_suite(word).empty();
}

std::vector<std::string> NamedScenarios::meant_by(const std::string& word) const {
  std::set<std::filesystem::path> files;
  if (names_a_file(word)) files.insert(real_place_of(file_of_path(word)));
  if (is_suite(word)) {
    for (const std::string& file : files_of_suite(word)) files.insert(real_place_of(file));
  }
  std::vector<std::string> names;
  for (const NamedScenario& one : all_) {
    if (files.empty() ? one.scenario.name == word : files.contains(real_place_of(one.file))) names.push_back(one.scenario.name);
  }
  return names;
}

std::string NamedScenarios::hint_for(const std::string& word) const {
  std::vector<std::string_view> names;
  for (const NamedScenario& one : all_) names.push_back(one.scenario.name);
  const std::string_view near = nearest(std::filesystem::path(word).stem().string(), names);
  return near.empty() ? "" : ", did you mean " + in_quotes(near) + "?";
}

}  // namespace skidpad::scenario
