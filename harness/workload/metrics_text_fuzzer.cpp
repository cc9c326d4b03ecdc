// Instrumented: harness/workload/metrics_text.cpp
#include "harness/workload/metrics_text.hpp"

#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::workload {

SKIDPAD_FUZZ(metrics_text, {"# TYPE a counter\na_total{x=\"1\",y=\"q\\\"\\n\\\\\",} 5 1395066363000\nb +Inf\n\nc{} 1.5e-3\n"}) {
  const auto metrics = parse_metrics(input, "f");
  if (!metrics) {
    fuzzing::expect(metrics.error().message.starts_with("f:"), "an error without a place: " + metrics.error().message);
    return false;
  }
  for (const MetricLine& metric : metrics.value()) {
    fuzzing::expect(!metric.name.empty() && !metric.labels.contains(""), "a metric or label without a name");
  }
  return true;
}

}  // namespace skidpad::workload
