/// @file objects_watcher.hpp
/// How checks on objects take part in a run: as a part of its steady state, as expectations, and as the stuck objects of its end.
#pragma once

#include "harness/scenario/running/watcher.hpp"

namespace skidpad::scenario {

/// Sets RunContext::objects. It makes no API call in a run that has no such objects.
std::unique_ptr<Watcher> objects_watcher_for(RunContext& run);

}  // namespace skidpad::scenario
