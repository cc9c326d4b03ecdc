/// @file template_flags.hpp
/// The flags that a cluster template gives a component, in the command of its pod or unit. Pure.
/// Promise: a note beside the command says which flags are the template's and which they replaced, so that another version's flags can take
/// their place. A flag that the next version drops gets back the value that it had without a template. All other words stay.
#pragma once

#include "harness/client/machines/machine.hpp"

namespace skidpad::client::machines {

/// Each is one word: "--name=value" or "--name".
using TemplateFlags = std::vector<std::string>;

/// Where the note is: on a pod, and in the environment of a unit. Without flags there is none.
inline constexpr char template_flags_annotation[] = "skidpad.dev/template-flags";
inline constexpr char template_flags_variable[] = "SKIDPAD_TEMPLATE_FLAGS";

/// @param pod        one, or the template of some
/// @param container  its name; the first container if none has it
void set_template_flags(Json& pod, const std::string& container, const TemplateFlags& flags);
void set_template_flags(MachineUnit& unit, const TemplateFlags& flags);

TemplateFlags template_flags_of(const Json& pod);
TemplateFlags template_flags_of(const MachineUnit& unit);

/// The texts of a JSON array; none of anything else.
TemplateFlags flags_in(const Json& list);

}  // namespace skidpad::client::machines
