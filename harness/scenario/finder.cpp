#include "harness/scenario/finder.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "harness/scenario/loader.hpp"

namespace skidpad::scenario {
namespace {

namespace fs = std::filesystem;

/// This folder lies beside the scenarios, but contains none.
constexpr std::string_view folder_of_matrices = "nights";

std::string bundled_name(const std::string& file) { return fs::path(file).stem(); }

std::set<std::string> folders_in(const fs::path& folder) {
  std::set<std::string> names;
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, error)) {
    if (entry.is_directory(error) && entry.path().filename() != folder_of_matrices) names.insert(entry.path().filename());
  }
  return names;
}

[[noreturn]] void refuse_unknown(const std::string& word, const fs::path& folder, const fs::path& from) {
  for (const char* ending : {".yaml", ".yml"}) {
    if (std::error_code error; fs::exists(from / (word + ending), error)) {
      throw UsageError("scenario: " + in_quotes(word) + " is not a name that `skidpad list` shows; for the file in this folder, expected " +
                       word + ending);
    }
  }
  if (!find_group(word, folder).empty()) throw UsageError("scenario: " + in_quotes(word) + " is a group; expected a single scenario");
  std::vector<std::string> names = group_names(folder);
  for (const std::string& file : find_scenarios(folder)) names.push_back(bundled_name(file));
  const std::vector<std::string_view> known(names.begin(), names.end());
  const std::string_view near = nearest(word, known);
  throw UsageError("scenario: " + in_quotes(word) + " is unknown" + (near.empty() ? "" : ", did you mean " + in_quotes(near) + "?") +
                   "; expected a name that `skidpad list` shows, or a file");
}

}  // namespace

std::vector<std::string> find_scenarios(const fs::path& folder) {
  std::vector<std::string> files;
  std::error_code error;
  for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    if (at->path().filename() == folder_of_matrices) at.disable_recursion_pending();
    else if (at->path().extension() == ".yaml" && at->is_regular_file(error)) files.push_back(at->path().string());
  }
  std::ranges::sort(files);
  return files;
}

std::vector<std::string> group_names(const fs::path& folder) {
  if (folder.empty()) return {};
  std::vector<std::string> names{all_group};
  for (const fs::path& parent : {folder, folder / controllers_group}) std::ranges::copy(folders_in(parent), std::back_inserter(names));
  return names;
}

std::vector<std::string> find_group(const std::string& word, const fs::path& folder) {
  if (folder.empty()) return {};
  if (word == all_group) return find_scenarios(folder);
  if (folders_in(folder).contains(word)) return find_scenarios(folder / word);
  const std::string prefix = std::string(controllers_group) + "/";
  std::string controller = word.substr(word.starts_with(prefix) ? prefix.size() : 0);
  std::ranges::replace(controller, '-', '_');
  if (!folders_in(folder / controllers_group).contains(controller)) return {};
  return find_scenarios(folder / controllers_group / controller);
}

std::vector<std::string> find_passing_scenarios(const fs::path& folder) {
  std::vector<std::string> files = find_group(profile_group, folder);
  std::ranges::copy(find_group(controllers_group, folder), std::back_inserter(files));
  std::ranges::sort(files, {}, [](std::string_view file) { return file.substr(file.rfind('/')); });
  return files;
}

bool is_path(const std::string& word) { return word.find_first_of("/.") != std::string::npos; }

std::string follow_move(const std::string& path) {
  std::error_code error;
  if (fs::exists(path, error)) return path;
  const fs::path parent = fs::canonical(fs::absolute(path, error).parent_path(), error);
  if (parent.filename() != profile_group) return path;
  const fs::path controllers = parent.parent_path() / controllers_group;
  for (const std::string& controller : folders_in(controllers)) {
    const fs::path moved = controllers / controller / fs::path(path).filename();
    if (fs::is_regular_file(moved, error)) return moved;
  }
  return path;
}

std::string find_scenario(const std::string& argument, const fs::path& folder, const fs::path& from) {
  std::error_code error;
  if (std::string file = follow_move(argument); is_path(argument) && fs::exists(file, error)) return file;
  const std::vector<std::string> files = find_scenarios(folder);
  const auto bundled = std::ranges::find(files, bundled_name(argument), bundled_name);
  if (is_path(argument)) {
    if (bundled != files.end()) {
      throw UsageError("scenario: there is no file " + argument + "; for the bundled scenario, expected " + bundled_name(argument));
    }
    return argument;
  }
  if (bundled != files.end()) return *bundled;
  if (!fs::is_regular_file(from / argument, error)) refuse_unknown(argument, folder, from);
  return from / argument;
}

std::vector<FoundScenario> load_scenarios(std::span<const std::string> arguments, const fs::path& folder) {
  std::vector<FoundScenario> found;
  std::set<std::string> taken(arguments.begin(), arguments.end());
  for (const std::string& argument : arguments) {
    const std::vector<std::string> group = find_group(argument, folder);
    for (const std::string& file : group) {
      if (taken.insert(bundled_name(file)).second) found.push_back({bundled_name(file), file, load_scenario(file)});
    }
    if (!group.empty()) continue;
    const std::string file = find_scenario(argument, folder);
    found.push_back({is_path(argument) ? file : argument, file, load_scenario(file)});
  }
  return found;
}

void require_distinct_names(std::span<const FoundScenario> scenarios) {
  std::map<std::string, std::string> files;
  for (const FoundScenario& one : scenarios) {
    const std::string& first = files.emplace(one.scenario.name, one.file).first->second;
    if (first != one.file) {
      throw UsageError(one.file + ": name: " + in_quotes(one.scenario.name) + " is also the name of " + first +
                       "; expected another `name` in one of them, since results are stored by name");
    }
  }
}

}  // namespace skidpad::scenario
