#include "harness/scenario/named_scenarios.hpp"

#include <algorithm>
#include <set>

#include "harness/runtime/sha256.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::scenario {
namespace {

/// Without links and dots; "" for a file that is not there.
std::filesystem::path real_place_of(const std::filesystem::path& file) {
  std::error_code absent;
  return std::filesystem::canonical(file, absent);
}

}  // namespace

NamedScenarios::NamedScenarios(const std::filesystem::path& naming_file, std::filesystem::path bundled_folder, EarlierScenarios earlier)
    : folder_(naming_file.parent_path()),
      bundled_folder_(std::move(bundled_folder)),
      controller_tests_(find_group(controllers_group, bundled_folder_)),
      earlier_(std::move(earlier)) {}

std::string NamedScenarios::file_of_path(const std::string& path) const {
  const std::filesystem::path given = folder_ / path, shorter = given.lexically_normal();
  const bool means_the_same = is_path(shorter) && real_place_of(shorter) == real_place_of(given);  // not so for ".." after a link
  return follow_move(means_the_same ? shorter : given);
}

std::string NamedScenarios::controller_test(const std::string& word) const {
  const std::filesystem::path place = is_path(word) ? real_place_of(file_of_path(word)) : std::filesystem::path(word + ".yaml");
  const std::string ending = "/" + place.filename().string();
  const auto found = std::ranges::find_if(controller_tests_, [&](const std::string& file) {
    return file.ends_with(ending) && (!is_path(word) || real_place_of(file) == place);
  });
  return found == controller_tests_.end() ? "" : *found;
}

void NamedScenarios::keep_in_profile(const std::string& word) {
  std::string file = controller_test(word);
  if (file.empty() && has_profile_) file = place_of_removed(word);
  if (!has_profile_ || file.empty() || !meant_by(word).empty()) return;
  if (add_file({.argument = std::filesystem::path(file).stem(), .file = file}).empty()) kept_in_profile_.insert(real_place_of(file));
}

void NamedScenarios::keep_in_profile_if_needed(const std::function<bool(const NamedScenario&)>& fits) {
  if (!has_profile_ || std::ranges::any_of(all_, fits)) return;
  for (const std::string& file : controller_tests_) {
    if (fits({.file = file, .scenario = load_scenario(file)})) keep_in_profile(std::filesystem::path(file).stem());
  }
}

std::string NamedScenarios::add_controller_tests() {
  if (!has_profile_) return "is about the group conformance, which `scenarios` does not name; expected the group controllers there";
  for (const std::string& file : controller_tests_) {
    const std::string wrong = add_file({.argument = std::filesystem::path(file).stem(), .file = file});
    if (!wrong.empty()) return "adds " + file + ", which " + wrong;
    kept_in_profile_.insert(real_place_of(file));
  }
  return "";
}

std::string NamedScenarios::note_on_profile() const {
  if (!has_profile_ || has_controller_group_ || controller_tests_.empty()) return "";
  return std::string(profile_group) + " is " + std::to_string(find_group(profile_group, bundled_folder_).size()) +
         " scenarios, and no longer includes the " + std::to_string(controller_tests_.size()) + " tests of the bundled controllers; set " +
         controller_tests_key + " to true to include them, or to false to silence this note";
}

bool NamedScenarios::is_bundled(const std::string& file) const {
  std::error_code ignored;
  return !bundled_folder_.empty() &&
         std::filesystem::weakly_canonical(file, ignored).string().starts_with((real_place_of(bundled_folder_) / "").string());
}

std::string NamedScenarios::place_of_removed(const std::string& word) const {
  if (is_path(word) || !earlier_.copies.contains(word) || !real_place_of(folder_ / word).empty()) return "";
  const auto has_its_name = [&word](const std::string& file) { return std::filesystem::path(file).stem() == word; };
  return std::ranges::any_of(find_scenarios(bundled_folder_), has_its_name) ? ""
                                                                            : (bundled_folder_ / profile_group / (word + ".yaml")).string();
}

std::string NamedScenarios::add(const std::string& word) {
  has_profile_ = has_profile_ || word == profile_group;
  const std::vector<std::string> suite = find_group(word, bundled_folder_);
  has_controller_group_ = has_controller_group_ || std::ranges::find_first_of(suite, controller_tests_) != suite.end();
  for (const std::string& file : suite) {
    if (std::string wrong = add_file({.argument = std::filesystem::path(file).stem(), .file = file}); !wrong.empty()) return wrong;
  }
  if (!suite.empty()) return "";
  NamedScenario named{.argument = is_path(word) ? file_of_path(word) : word, .file = place_of_removed(word), .is_named = true};
  if (!named.file.empty()) return add_file(std::move(named));
  try {
    named.file = find_scenario(named.argument, bundled_folder_, folder_);
  } catch (const UsageError& unknown) {
    const std::string what = unknown.what();
    return what.substr(what.find(": ") + 2);
  }
  if (real_place_of(named.file).empty()) return "there is no file " + named.file + "; expected a path from the folder of this file";
  if (named.file == folder_ / word) named.argument = named.file;
  if (!controller_test(word).empty()) kept_in_profile_.insert(real_place_of(named.file));
  return add_file(std::move(named));
}

std::string NamedScenarios::add_file(NamedScenario added) {
  const std::string stem = std::filesystem::path(added.file).stem();
  if (!added.is_named && earlier_.added_since.contains(stem)) {
    skipped_as_newer_.insert(stem);
    return "";
  }
  const auto copy = earlier_.copies.find(stem);
  const bool has_copy = copy != earlier_.copies.end() && is_bundled(added.file);
  std::string text = has_copy && real_place_of(added.file).empty() ? "" : read_scenario_file(added.file);
  if (has_copy && copy->second.text != text) {
    text = copy->second.text;
    added.argument = copy->second.file;
    added.is_earlier = true;
  }
  added.sha256 = runtime::to_hex(runtime::sha256(text));
  added.scenario = parse_scenario_with_faults(text, added.file);
  const auto same =
      std::find_if(all_.begin(), all_.end(), [&](const NamedScenario& other) { return other.scenario.name == added.scenario.name; });
  if (same == all_.end()) {
    all_.push_back(std::move(added));
    return "";
  }
  if (same->sha256 != added.sha256 || (same->is_named && added.is_named)) {
    return "is another " + in_quotes(added.scenario.name) + ", beside " + same->file +
           "; expected each scenario once, and a `name` of its own in each file";
  }
  if (added.is_named) *same = std::move(added);
  return "";
}

bool NamedScenarios::is_suite(const std::string& word) const {
  return std::none_of(all_.begin(), all_.end(), [&](const NamedScenario& one) { return one.scenario.name == word; }) &&
         !find_group(word, bundled_folder_).empty();
}

std::vector<std::string> NamedScenarios::meant_by(const std::string& word) const {
  std::set<std::filesystem::path> files;
  if (is_path(word)) files.insert(real_place_of(file_of_path(word)));
  if (is_suite(word)) {
    for (const std::string& file : find_group(word, bundled_folder_)) files.insert(real_place_of(file));
    if (word == profile_group) files.insert(kept_in_profile_.begin(), kept_in_profile_.end());
  }
  std::vector<std::string> names;
  for (const NamedScenario& one : all_) {
    if (files.empty() ? one.scenario.name == word || one.file == folder_ / word : files.contains(real_place_of(one.file))) {
      names.push_back(one.scenario.name);
    }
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
