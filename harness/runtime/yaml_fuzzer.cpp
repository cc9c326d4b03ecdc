// Instrumented: harness/runtime/yaml.cpp harness/runtime/yaml_tree.cpp harness/runtime/plain_text.cpp harness/runtime/json.cpp
// Instrumented: harness/runtime/json_text.cpp
#include "harness/runtime/fuzz_testing.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::runtime {

SKIDPAD_FUZZ(yaml, {"a: 1\nb: [x, \"y\", 0x1F, 1.5]\nc:\n- d: |\n    text\n  e: ~\n", "x: &a {k: v}\ny: *a\n",
                    "{\"a\": [1, null, true], \"b\": \"\\u00e9\"}", "---\nkind: A\n---\nkind: B\n..."}) {
  const auto documents = parse_yaml_documents(input);
  if (!documents) {
    fuzzing::expect(documents.error().message.starts_with("yaml: "), "an error without a beginning: " + documents.error().message);
    return false;
  }
  for (const Json& document : documents.value()) {
    const std::string text = document.dump(-1, ' ', false, Json::error_handler_t::replace);
    const auto same = parse_yaml(text);
    fuzzing::expect(same && same.value().dump(-1, ' ', false, Json::error_handler_t::replace) == text,
                    "the document does not come back from " + text);
  }
  return true;
}

}  // namespace skidpad::runtime
