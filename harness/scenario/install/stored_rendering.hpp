/// @file stored_rendering.hpp
/// Spares a run the rendering and parsing that an earlier run has done (`--stored`).
/// Promise: runs share nothing that would differ between them, such as a password that a chart makes up.
/// Limits: errors about a stored object name its first line, not the field's. A remote source is fetched only until it is stored.
#pragma once

#include <functional>

#include "harness/scenario/install/renderers.hpp"

namespace skidpad::scenario {

enum class Rendering {
  repeatable,
  may_vary,  ///< stored only if it comes out the same twice
};

/// @param key  everything that the result depends on, except files
/// @param files  the files that it depends on, besides the sources that `render` names
runtime::Result<Rendered> render_or_recall(std::string key, const std::vector<std::filesystem::path>& files, Rendering kind,
                                           const std::function<runtime::Result<Rendered>()>& render);

}  // namespace skidpad::scenario
