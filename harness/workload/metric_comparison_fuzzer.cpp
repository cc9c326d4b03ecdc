// Instrumented: harness/workload/metric_comparison.cpp
#include "harness/workload/metric_comparison.hpp"

#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::workload {

SKIDPAD_FUZZ(metric_comparison, {"sum(a_total{x=\"1\",y!~'q\\\\.*',}) <= 1.5e3", "up != 0"}) {
  const auto comparison = MetricComparison::parse(input);
  if (comparison) fuzzing::expect(!comparison.value().check({{"pod", {}}}), "it holds without a series");
  else fuzzing::expect(comparison.error().message.find("; expected ") != std::string::npos, "an error without advice");
  return comparison.has_value();
}

}  // namespace skidpad::workload
