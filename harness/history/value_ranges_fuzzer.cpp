// Instrumented: harness/history/value_ranges.cpp
#include "harness/history/value_ranges.hpp"

#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::history {

SKIDPAD_FUZZ(value_ranges, {"-2..-1 1..3 3 7"}) {
  const auto values = parse_ranges(input);
  fuzzing::expect(!values || parse_ranges(to_ranges(*values)) == values, "values that do not read back");
  return values.has_value();
}

}  // namespace skidpad::history
