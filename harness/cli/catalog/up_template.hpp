/// @file up_template.hpp
/// What --template changes in `skidpad up`.
#pragma once

#include "harness/cli/catalog/chosen_template.hpp"
#include "harness/cli/up_command.hpp"

namespace skidpad::cli {

/// Gives the cluster the template's layout, timers and Blueprint. Throws UsageError for a template with a flaw, and for
/// options that contradict it.
void take_template(const ChosenTemplate& chosen, const UpCommand& command, const Assets& assets, const scenario::Images& images,
                   cluster::ClusterSpec& spec);

/// Writes the Blueprint into the cluster's folder, if it has one.
void keep_template(const cluster::ClusterSpec& spec, const std::string& directory);

}  // namespace skidpad::cli
