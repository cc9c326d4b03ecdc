#include "harness/suites/core/watchers/api_write_watch.hpp"

#include "harness/suites/core/events.hpp"

namespace skidpad::scenario {

Task<void> watch_api_writes(runtime::Runtime& runtime, const ClusterView& view, history::Recorder& recorder, Instant start,
                            Duration interval) {
  for (;;) {
    if (const std::int64_t revision = view.newest_revision(); revision > 0) {
      history::MetricSample sample;
      sample.time = runtime.now() - start;
      sample.target = "api";
      sample.metric = suites::core::api_revision_metric;
      sample.value = static_cast<double>(revision);
      recorder.sample(sample);
    }
    co_await runtime.sleep_for(interval);
  }
}

}  // namespace skidpad::scenario
