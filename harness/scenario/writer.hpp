/// @file writer.hpp
/// A Scenario back as text: the one canonical form, with every setting that is in force written out.
/// Promise: parse_scenario(write_scenario(s), s.name + ".yaml") == s.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// Keys in story order; spans, shares and targets as their text.
nlohmann::ordered_json to_json(const Scenario& scenario);
std::string write_scenario(const Scenario& scenario);
/// The same scenario in as few lines as say it: without settings that are in force anyway.
std::string write_short_scenario(const Scenario& scenario);
/// As a user would write it: a line for each key and each fault. The keys in Scenario::defaults are left out, so they follow whatever else was changed.
/// Throws ScenarioError if it then contradicts itself.
std::string write_brief_scenario(const Scenario& scenario);
/// One key, such as "topology.workers", with its value as one line of YAML.
std::string write_key(const Scenario& scenario, const std::string& path);

}  // namespace skidpad::scenario
