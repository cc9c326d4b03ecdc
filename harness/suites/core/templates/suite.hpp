/// @file suite.hpp
/// Judges whether a cluster runs the template that it was made from.
#pragma once

#include "harness/suites/suite.hpp"
#include "harness/suites/core/templates/events.hpp"

namespace skidpad::suites::templates {

const Suite& suite();

inline namespace guarantee {
extern const check::GuaranteeType template_runs;
}

/// Adds the violations that one observation shows.
void judge_look(const TemplateLook& look, check::Findings& found);

}  // namespace skidpad::suites::templates
