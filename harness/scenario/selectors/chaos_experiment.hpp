/// @file chaos_experiment.hpp
/// Translates one experiment of Chaos Mesh, such as a PodChaos, into faults of the scenario language.
/// Promise: each field of the spec is honoured, refused with its line, or named in the fault's `note`.
#pragma once

#include "harness/scenario/selectors/chaos_field.hpp"

namespace skidpad::scenario {

/// The kinds that have a translation.
const std::vector<std::string>& chaos_experiment_kinds();
/// The kind in this field. For an unsupported kind of Chaos Mesh, the error names skidpad's closest fault.
/// @param others  further kinds that are allowed here
std::string chaos_kind(const ChaosField& field, std::vector<std::string> others = {});

/// The faults as a scenario would write them; they begin together.
/// @param root  the whole object, for its namespace
/// @param has_duration  whether the caller gives the faults a duration, which then takes precedence
std::vector<Json> translate_experiment(const ChaosField& root, const std::string& kind, const ChaosField& spec, bool has_duration);

}  // namespace skidpad::scenario
