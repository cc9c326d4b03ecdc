/// @file named_scenarios.hpp
/// Scenarios as a policy or a matrix names them: by name, by suite (conformance), or by a path relative to the folder of that file.
/// Promise: a word means the same scenarios in every key, however the list of scenarios spells them.
/// The controllers' tests were once part of `conformance`. A test that a file names individually still counts as part of it for that file,
/// so that no limit loses its scenario.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

struct NamedScenario {
  std::string argument;    ///< for `skidpad run`: a bundled scenario's name, or a path
  std::string file;
  std::string sha256;      ///< of the file's text
  Scenario scenario;
  bool is_named = false;   ///< named individually, and not only as part of a suite
  bool is_earlier = false;  ///< a run's copy replaces the bundled file, which has changed or is gone
};

/// How the bundled scenarios of an earlier release differ.
struct EarlierScenarios {
  struct Copy {
    std::string file;
    std::string text;
  };
  std::map<std::string, Copy> copies;  ///< by name
  std::set<std::string> added_since;   ///< no suite holds these
};

/// The key of policies and matrices that says whether `conformance` also means the controllers' tests, as it once did.
inline constexpr char controller_tests_key[] = "controller_tests";
inline constexpr char controller_tests_about[] =
    "`true`: `conformance` includes the group `controllers`, as in earlier releases. `false`: it does not. When absent it does not, and a "
    "note says so";

class NamedScenarios {
 public:
  /// @param naming_file     the policy or the matrix
  /// @param bundled_folder  holds the suites
  NamedScenarios(const std::filesystem::path& naming_file, std::filesystem::path bundled_folder, EarlierScenarios earlier = {});

  /// Adds what a word of the list stands for. A suite may hold a scenario that is also named.
  /// @return  what is wrong with the word, without a place; "" if nothing is. A mistake within a scenario's file throws its ScenarioError.
  std::string add(const std::string& word);
  /// Call this after the list, for each word of another key. If the word means a controller's test and the list has `conformance`, adds
  /// that test.
  void keep_in_profile(const std::string& word);
  /// If the list has `conformance` and no scenario that fits, adds the controllers' tests that do.
  void keep_in_profile_if_needed(const std::function<bool(const NamedScenario&)>& fits);
  /// Call this after the list, if controller_tests_key is true. @return  what is wrong with that key, as for add()
  std::string add_controller_tests();
  /// A note for a user whose file lacks controller_tests_key; "" if the file is unambiguous without it.
  std::string note_on_profile() const;
  /// Members of the list's suites that are left out because they were added after the earlier release.
  const std::set<std::string>& skipped_as_newer() const { return skipped_as_newer_; }
  /// In the order of the list.
  const std::vector<NamedScenario>& all() const { return all_; }

  /// The names of the listed scenarios that a word of another key refers to; empty if it matches none.
  std::vector<std::string> meant_by(const std::string& word) const;
  bool is_suite(const std::string& word) const;
  /// For a word that matches no scenario: ', did you mean "node-loss"?', or "".
  std::string hint_for(const std::string& word) const;

 private:
  std::string file_of_path(const std::string& path) const;
  /// The file of the controller's test that a name or path means; "" for none.
  std::string controller_test(const std::string& word) const;
  std::string add_file(NamedScenario added);
  bool is_bundled(const std::string& file) const;
  /// The path that a scenario would have if it exists only in the earlier release; "" for any other word.
  std::string place_of_removed(const std::string& word) const;

  std::filesystem::path folder_;
  std::filesystem::path bundled_folder_;
  std::vector<NamedScenario> all_;
  std::vector<std::string> controller_tests_;
  EarlierScenarios earlier_;
  std::set<std::string> skipped_as_newer_;
  bool has_profile_ = false;
  bool has_controller_group_ = false;  ///< the list has all of the controllers' tests, or those of one
  std::set<std::filesystem::path> kept_in_profile_;
};

}  // namespace skidpad::scenario
