// Instrumented: harness/client/kubernetes/quantity.cpp
#include "harness/client/kubernetes/quantity.hpp"

#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::client {

SKIDPAD_FUZZ(quantity, {"100m", "1.5", "2Gi", "1e3", "-250m", "9999999999999Ei", "0.1n"}) {
  const auto milli = parse_quantity_milli(input), units = parse_quantity(input);
  fuzzing::expect(milli.has_value() == units.has_value(), "it is a quantity in one unit only");
  if (!milli) return false;
  fuzzing::expect(parse_quantity_milli(format_quantity_milli(*milli)) == milli,
                  "the quantity does not come back from " + format_quantity_milli(*milli));
  fuzzing::expect((*milli < 0) == (*units < 0) || std::abs(*milli) < 1000, "units and thousandths have different signs");
  return true;
}

}  // namespace skidpad::client
