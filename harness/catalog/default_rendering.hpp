/// @file default_rendering.hpp
/// Renders templates without a user's answers, to find the mistakes that show only after rendering.
#pragma once

#include "harness/catalog/template_folder.hpp"

namespace skidpad::catalog {

/// Renders with the default answers. A required question without a default gets a valid answer.
Rendered render_with_defaults(const TemplateVersion& version, Problems& problems);

/// Finds a template's problems by rendering it with the default answers, and with each option of each question. Also reports variables that
/// it uses but never asks for.
Problems try_answers(const TemplateVersion& version);

}  // namespace skidpad::catalog
