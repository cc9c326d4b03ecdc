// Instrumented: harness/history/codec.cpp harness/history/record.cpp
#include "harness/history/codec.hpp"
#include "harness/runtime/fuzz_testing.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::history {
namespace {

Operation small_operation() {
  Operation operation;
  operation.client = "c";
  operation.operation = "cas";
  operation.key = "k";
  operation.value = "1";
  operation.compare = "0";
  operation.call = Duration(1);
  operation.returned = Duration(2);
  operation.outcome = Outcome::ok;
  return operation;
}

/// Returns whether the text is a valid record file. If it is, checks that its lines survive encoding and decoding unchanged.
template <class Decode>
bool comes_back(std::string_view text, Decode decode) {
  const auto encoded = [](const auto& items) {
    std::string lines;
    for (const auto& item : items) lines += encode(item);
    return lines;
  };
  std::string written;
  try {
    const auto decoded = decode(text, "f");
    if (decoded.items.empty()) return false;
    written = encoded(decoded.items);
  } catch (const UsageError& error) {
    fuzzing::expect(std::string_view(error.what()).starts_with("f:"), std::string("an error without a place: ") + error.what());
    return false;
  }
  fuzzing::expect(encoded(decode(written, "f").items) == written, "the record does not come back from " + written);
  return true;
}

}  // namespace

SKIDPAD_FUZZ(record, {encode(small_operation()),
                      encode(Event{.sequence = 1,
                                   .time = Duration(5),
                                   .kind = "fault_injected",
                                   .subject = "loss",
                                   .fields = {{"fault_kind", "power_off"}, {"targets", {"worker-1"}}}}),
                      encode(MetricSample{.time = Duration(5), .target = "api-1", .metric = "up", .labels = {{"a", "b"}}, .value = 1.5})}) {
  const bool is_history = comes_back(input, decode_history), is_trace = comes_back(input, decode_trace),
             is_metrics = comes_back(input, decode_metrics);
  return is_history || is_trace || is_metrics;
}

}  // namespace skidpad::history
