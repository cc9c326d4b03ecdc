#include "harness/night/differences.hpp"

#include <algorithm>

#include "harness/check/describe.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::night {
namespace {

using Names = std::set<std::string>;

constexpr std::size_t names_shown_max = 5;

Names values_in(const NightHeader& header, std::string Cell::* field) {
  Names values;
  for (const Cell& cell : header.cells) values.insert(cell.*field);
  for (const Cell& cell : header.cells_elsewhere) values.insert(cell.*field);
  values.erase("");
  // The release of an existing cluster.
  if (const std::string release = runtime::text_at(header.matrix, {"release"}); field == &Cell::release && !release.empty()) {
    values.insert(release);
  }
  return values;
}

std::vector<std::string> only_in(const Names& these, const Names& others) {
  std::vector<std::string> names;
  std::set_difference(these.begin(), these.end(), others.begin(), others.end(), std::back_inserter(names));
  return names;
}

std::string scenario_digest(const NightHeader& header, const std::string& scenario) {
  return runtime::text_at(header.matrix, {"scenario_sha256", scenario});
}

bool was_edited(const NightHeader& before, const NightHeader& now, const std::string& scenario) {
  const std::string then = scenario_digest(before, scenario), today = scenario_digest(now, scenario);
  return !then.empty() && !today.empty() && then != today;
}

bool was_rebuilt(const NightHeader& before, const NightHeader& now, const std::string& program) {
  return before.programs.contains(program) && now.programs.contains(program) && before.programs.at(program) != now.programs.at(program);
}

bool is_other_skidpad(const NightHeader& before, const NightHeader& now) {
  return before.skidpad_version != now.skidpad_version || was_rebuilt(before, now, "skidpad");
}

std::string builds_text(const Names& digests) {
  std::vector<std::string> short_ones;
  for (const std::string& digest : digests) short_ones.push_back(digest.substr(0, 12));
  return runtime::joined(short_ones, " and ");
}

std::string skidpad_of(const NightHeader& header) {
  return header.skidpad_version +
         (header.programs.contains("skidpad") ? " (build " + builds_text(header.programs.at("skidpad")) + ")" : "");
}

/// Considers only real binaries whose names have the given prefix.
std::vector<std::string> rebuilt_binaries(const NightHeader& before, const NightHeader& now, const std::string& prefix) {
  std::vector<std::string> names;
  for (const auto& [name, digests] : now.programs) {
    if (name != "skidpad" && name.starts_with(prefix) && was_rebuilt(before, now, name)) names.push_back(name);
  }
  return names;
}

}  // namespace

std::vector<std::string> differences_between(const NightHeader& before, const NightHeader& now) {
  std::vector<std::string> lines;
  const auto add = [&lines](const std::string& what, const std::vector<std::string>& names) {
    if (!names.empty()) lines.push_back(what + ": " + check::listed(names, names_shown_max));
  };
  std::vector<std::string> edited;
  for (const std::string& scenario : values_in(now, &Cell::scenario)) {
    if (was_edited(before, now, scenario)) edited.push_back(scenario);
  }
  add("scenarios edited", edited);
  const std::pair<std::string, std::string Cell::*> fields[] = {{"scenarios", &Cell::scenario},
                                                                {"releases", &Cell::release},
                                                                {"topologies", &Cell::topology},
                                                                {"drivers", &Cell::driver},
                                                                {"timers", &Cell::profile}};
  for (const auto& [what, field] : fields) {
    const Names then = values_in(before, field), today = values_in(now, field);
    add(what + " added", only_in(today, then));
    add(what + " no longer run", only_in(then, today));
  }
  add("binaries of a release changed", rebuilt_binaries(before, now, ""));
  std::vector<std::string> keys;
  for (const char* key : {"topologies", "seeds", "exclude", "retries", "stop_early", "assets", "inventory", "workload_image", "template",
                          "cluster", "cluster_commands"}) {
    if (runtime::find(before.matrix, {key}) != runtime::find(now.matrix, {key})) keys.emplace_back(key);
  }
  add("the matrix differs in", keys);
  if (is_other_skidpad(before, now)) {
    lines.push_back("skidpad itself changed: " + skidpad_of(before) + " then, " + skidpad_of(now) + " now");
  } else if (!before.programs.contains("skidpad") || !now.programs.contains("skidpad")) {
    lines.emplace_back("whether skidpad itself changed is unknown: one of the nights did not record its build");
  }
  if (runtime::find(before.matrix, {"scenario_sha256"}).empty() || runtime::find(now.matrix, {"scenario_sha256"}).empty()) {
    lines.emplace_back("whether scenarios were edited is unknown: one of the nights did not record them");
  }
  return lines;
}

std::vector<std::string> differences_for(const NightHeader& before, const Cell& then, const NightHeader& now, const Cell& cell) {
  std::vector<std::string> causes;
  if (was_edited(before, now, cell.scenario)) causes.emplace_back("the scenario was edited");
  if (then.release != cell.release) causes.push_back("the release was " + then.release);
  if (cell.driver == "process" && !rebuilt_binaries(before, now, cell.release + "/").empty()) {
    causes.emplace_back("the release's binaries changed");
  }
  if (is_other_skidpad(before, now)) causes.emplace_back("skidpad itself changed");
  return causes;
}

std::vector<std::string> differences_within(const NightHeader& header) {
  std::vector<std::string> lines;
  for (const auto& [name, digests] : header.programs) {
    if (digests.size() > 1) lines.push_back("the parts were made with different builds of " + name + ": " + builds_text(digests));
  }
  return lines;
}

}  // namespace skidpad::night
