/// @file template_files.hpp
/// The files of a catalog with the versions that a scenario has published. Pure.
#pragma once

#include <array>

#include "harness/runtime/archive.hpp"
#include "harness/suites/catalog/events.hpp"

namespace skidpad::suites::catalog {

/// A way in which a template is invalid.
struct Defect {
  std::string_view text;   ///< its name in a scenario
  std::string_view field;  ///< the field that a refusal has to name
  std::string_view lines;  ///< appended to the block .catalog, after its first question
};
inline constexpr std::array defects{
    Defect{"unknown_key", ".catalog.maximum_version", "  maximum_version: v0.0.1\n"},
    Defect{"unknown_type", ".catalog.questions[1].type", "  - {variable: AUDIT, type: truth}\n"},
    Defect{"enum_without_options", ".catalog.questions[1].options", "  - {variable: CLOUD, type: enum}\n"},
    Defect{"limit_not_a_number", ".catalog.questions[1].max", "  - {variable: MEMBERS, type: int, max: seven}\n"},
};

runtime::ArchivedFiles template_files(const std::map<std::string, TemplatePublished>& versions);

}  // namespace skidpad::suites::catalog
