/// @file install_language.hpp
/// What the loader and the planner need to know of `install`. Reads no file.
#pragma once

#include "harness/scenario/document.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// Expands the short forms: a path for an entry or a chart, one item for a list, and `set` in the syntax of helm's command line.
void expand_install_shorthands(Value& document);

/// Whether the entry's `skip` matches the object.
bool is_skipped(const InstallEntry& entry, const Json& object);

std::optional<Problem> find_install_problem(const Scenario& scenario);

/// "install[2]"
std::string install_field(std::size_t index);
/// "file", "kustomize", "helm", "object" or "objects"
std::string source_key_of(const InstallEntry& entry);
/// One line for each entry, for --dry-run.
std::string describe_install(const Scenario& scenario);

}  // namespace skidpad::scenario
