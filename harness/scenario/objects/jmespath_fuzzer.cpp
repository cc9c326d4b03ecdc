// Instrumented: harness/scenario/objects/jmespath.cpp harness/scenario/objects/jmespath_functions.cpp
// Instrumented: harness/scenario/objects/assertion_tree.cpp
#include "harness/runtime/fuzz_testing.hpp"
#include "harness/scenario/objects/assertion_tree.hpp"

namespace skidpad::scenario {

// The input is a key of an assertion tree.
SKIDPAD_FUZZ(jmespath, {"(list[?type == 'Ready'].n | [0])", "~i.(list[::-1])->all", "(sort_by(list, &n)[*].{a: n, b: [type, $x]})",
                        "(length(*[]) > `1` && !contains(\"text\", 'a'))", "(join('-', split(text, 'b')))", "\\(text)\\"}) {
  static const Json object = Json::parse(R"({"text":"abc","list":[{"type":"Ready","n":2},{"type":"Up","n":1}]})");
  try {
    jmespath::Context context{{{"x", 1}}, 100'000};
    (void)compile_assertion({{std::string(input), true}}, context.bindings)(object, context);
    return true;
  } catch (const jmespath::Error& error) {
    fuzzing::expect(*error.what() != '\0', "an error without words");
    return false;
  }
}

}  // namespace skidpad::scenario
