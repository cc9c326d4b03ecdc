// Instrumented: harness/check/edn.cpp
#include "harness/check/edn.hpp"

#include "harness/runtime/fuzz_testing.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::check {

SKIDPAD_FUZZ(edn, {"{:a [1 \"b\\n\" nil], :c #{d}} ; why\n(:e) \\newline", "[{\"a\": [1, \"\\u00e9\"]}, // why\n #inst \"2026\"]"}) {
  try {
    EdnReader values(input, "f");
    EdnValue value;
    std::size_t line = 1;
    while (values.next(value)) {
      fuzzing::expect(value.line >= line, "a value begins before the last one");
      line = value.line;
      // Words lose their quotes when they are written, so there is no round trip. Writing must not crash.
      (void)to_text(value);
    }
    return true;
  } catch (const UsageError& error) {
    fuzzing::expect(std::string_view(error.what()).starts_with("f:"), std::string("an error without a place: ") + error.what());
    return false;
  }
}

}  // namespace skidpad::check
