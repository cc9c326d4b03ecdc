/// @file post_render.hpp
/// A post-renderer for Helm. It applies skidpad's changes of a chart's objects to the objects that Helm renders.
/// Promise: a document without an edit stays as it is, byte for byte. Limits: Helm 3 gives a post-renderer no hooks.
#pragma once

#include "harness/scenario/install/manifest_file.hpp"

namespace skidpad::scenario {

/// `skidpad post-render EDITS`, which is not for users.
inline constexpr std::string_view post_render_verb = "post-render";
int post_render(const std::string& edits_file);

/// "Kind/namespace/name" as the template writes it.
std::string edit_key(const Json& object);
/// @param edits  by edit_key(): a JSON Patch, or null to leave the object out. An operation that does not fit is skipped.
std::string with_edits(const std::string& documents, const Json& edits);

}  // namespace skidpad::scenario
