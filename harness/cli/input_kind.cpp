#include "harness/cli/input_kind.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "harness/language/spelling.hpp"
#include "harness/scenario/fields.hpp"

namespace skidpad::cli {
namespace {

/// Scores for guessing a file's kind. Either of the last two decides whether `profile` is a policy's key or a matrix's misspelt `profiles`.
/// Neither outweighs a key that only one kind knows.
constexpr int points_for_key = 8;
constexpr int points_for_misspelt_key = 6;
constexpr int points_for_file_name = 4;
constexpr int points_for_missing_key = -3;

struct KindClues {
  InputKind kind;
  std::vector<std::string_view> required_keys;
  std::vector<std::string_view> name_parts;
};

int points_of(const KindClues& clues, const std::vector<std::string>& keys, std::string_view file_name) {
  const std::vector<std::string_view> known = keys_of(clues.kind);
  std::set<std::string_view> present;
  int points = 0;
  for (const std::string& key : keys) {
    const std::string_view same = language::guess_word(key, known);
    const std::string_view meant = same.empty() ? language::nearest(key, known) : same;
    if (meant.empty()) continue;
    present.insert(meant);
    points += same.empty() ? points_for_misspelt_key : points_for_key;
  }
  if (std::ranges::any_of(clues.name_parts, [&](std::string_view part) { return file_name.find(part) != std::string_view::npos; })) {
    points += points_for_file_name;
  }
  if (std::ranges::any_of(clues.required_keys, [&](std::string_view key) { return !present.contains(key); })) {
    points += points_for_missing_key;
  }
  return points;
}

}  // namespace

std::span<const language::Word<InputKind>> words(InputKind) {
  static constexpr language::Word<InputKind> all[] = {{InputKind::scenario, "scenario", ""},
                                                      {InputKind::matrix, "matrix", ""},
                                                      {InputKind::policy, "policy", ""},
                                                      {InputKind::inventory, "inventory", ""}};
  return all;
}

std::vector<std::string_view> keys_of(InputKind kind) {
  switch (kind) {
    case InputKind::matrix:
      return {"releases", "topologies", "scenarios", "controller_tests", "drivers",        "profiles",       "seeds",  "exclude",
              "retries",  "stop_early", "assets",    "inventory",        "allow_clusters", "workload_image", "cluster"};
    case InputKind::policy:
      return {"scenarios",      "controller_tests", "drivers",    "topologies",       "releases",    "seeds",
              "profile",        "binaries",         "guarantees", "recovery_max",     "run_age_max", "valid_for",
              "runs_signed_by", "answers",          "upgrades",   "survives_loss_of", "redundancy",  "exceptions"};
    case InputKind::inventory:
      return {
          "cluster",          "uid",      "kubeconfig", "context",  "workload_image", "nodes_max",    "supervised", "etcd", "etcd_restore",
          "controller_image", "machines", "upgrade",    "rollback", "replaces_nodes", "distribution", "stop_when",  "nodes"};
    case InputKind::scenario: break;
  }
  scenario::KeyCollector collector;
  scenario::Scenario any;
  scenario::describe(collector, any);
  return collector.keys;
}

std::vector<InputKind> likeliest_kinds(const std::vector<std::string>& keys, std::string_view file_name) {
  const KindClues all[] = {
      {InputKind::scenario, {}, {}},
      {InputKind::matrix, {"scenarios"}, {"matrix", "night"}},
      {InputKind::policy, {"scenarios", "drivers"}, {"policy"}},
      {InputKind::inventory, {"cluster", "nodes"}, {"inventory"}},
  };
  std::map<int, std::vector<InputKind>, std::greater<>> by_points;
  for (const KindClues& clues : all) by_points[points_of(clues, keys, file_name)].push_back(clues.kind);
  return by_points.begin()->second;
}

}  // namespace skidpad::cli
