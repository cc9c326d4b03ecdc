/// @file suite.hpp
/// The control-plane healer.
#pragma once

#include "harness/history/control_plane_events.hpp"
#include "harness/language/settings.hpp"
#include "harness/suites/suite.hpp"

namespace skidpad::suites::control_plane_healing {

const Suite& suite();
/// The limits with which the healer is started, and by which it is judged. @param settings  with resolved spans
history::ControlPlaneLimits limits_of(const language::Settings& settings, const history::Timers& timers);

std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run);

}  // namespace skidpad::suites::control_plane_healing
