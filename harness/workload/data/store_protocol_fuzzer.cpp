// Instrumented: harness/workload/data/store_protocol.cpp
#include "harness/workload/data/store_protocol.hpp"

#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::workload {

SKIDPAD_FUZZ(store_protocol, {"1\n2\n", "[3, \"4\"]", R"({"ok": true, "values": [1, "2"], "value": null, "applied": false})",
                              R"({"ok": false, "error": "no"})"}) {
  const auto printed = parse_printed_values(input);
  fuzzing::expect(printed || printed.error().code == runtime::ErrorCode::corrupt, "output that is neither values nor nonsense");
  bool is_answer = false;
  for (const StoreOperation operation : {StoreOperation::add, StoreOperation::read_all, StoreOperation::read, StoreOperation::cas}) {
    const auto answer = parse_answer_line(input, operation);
    fuzzing::expect(!answer || input.find("true") != std::string_view::npos, "an acknowledgement that the program did not give");
    is_answer |= answer || answer.error().code != runtime::ErrorCode::corrupt;
  }
  return is_answer || printed.has_value();
}

}  // namespace skidpad::workload
