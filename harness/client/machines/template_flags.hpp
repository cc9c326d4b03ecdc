/// @file template_flags.hpp
/// The flags that a cluster template gives a component, in the command of its pod or unit. Pure.
/// Promise: a note beside the command records the template's flags and the flags that they replaced, so that another version's flags can
/// take their place. A flag that the next version drops gets back the value that it had without a template. All other arguments are kept.
#pragma once

#include "harness/client/machines/machine.hpp"

namespace skidpad::client::machines {

/// Each is one word: "--name=value" or "--name".
using TemplateFlags = std::vector<std::string>;

/// The note is a pod annotation, or an environment variable of a unit. Without template flags there is no note.
inline constexpr char template_flags_annotation[] = "skidpad.dev/template-flags";
inline constexpr char template_flags_variable[] = "SKIDPAD_TEMPLATE_FLAGS";

/// @param pod        a pod or a pod template
/// @param container  a container name; if no container has it, the first container is used
void set_template_flags(Json& pod, const std::string& container, const TemplateFlags& flags);
void set_template_flags(MachineUnit& unit, const TemplateFlags& flags);

TemplateFlags template_flags_of(const Json& pod);
TemplateFlags template_flags_of(const MachineUnit& unit);

/// The strings of a JSON array; empty for any other value.
TemplateFlags flags_in(const Json& list);

}  // namespace skidpad::client::machines
