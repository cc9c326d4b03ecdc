/// @file api_write_watch.hpp
/// Records how many writes the API's store has seen, by its revision, which every write raises by one. Costs no request: the harness's
/// watches hear of newer revisions all the time.
#pragma once

#include "harness/scenario/running/cluster_view.hpp"
#include "harness/suites/core/events.hpp"

namespace skidpad::scenario {

/// A sample of suites::core::api_revision_metric every `interval`, until stopped.
Task<void> watch_api_writes(runtime::Runtime& runtime, const ClusterView& view, history::Recorder& recorder, Instant start,
                            Duration interval);

}  // namespace skidpad::scenario
