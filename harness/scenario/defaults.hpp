/// @file defaults.hpp
/// What a scenario gets for the keys that its file leaves out. Only `faults` has no default.
/// Promise: a written value is never changed, and a file with both `topology` and a condition in `steady_state` gets no controller,
/// workload or probe that it does not name. Apart from the name, defaults depend on the file's text alone.
#pragma once

#include "harness/scenario/document.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// Fills in what `document` lacks, and lists those keys in Scenario::defaults. Throws Refusal where a key can have no default.
void apply_defaults(Scenario& scenario, const Value& document, std::string_view file);

/// A valid scenario name for any path: "tests/My Test.yml" gives "my-test".
std::string name_from_file(std::string_view file);

/// For clusters that skidpad did not create, where only the user can say what may break. Throws ScenarioError with the line to add.
void require_written_blast_radius(const Scenario& scenario, std::string_view file);

}  // namespace skidpad::scenario
