// Instrumented: fakes/kube_apiserver/api/patch.cpp
#include "fakes/kube_apiserver/api/patch.hpp"

#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::fakes::kube_apiserver {

/// The input has three lines: the object, a JSON patch, and a merge patch that is also applied as a strategic one.
SKIDPAD_FUZZ(patch, {R"({"containers":[{"name":"a","image":"x"}],"b":{"c":"d"}}
[{"op":"test","path":"/b/c","value":"d"},{"op":"add","path":"/containers/-","value":3},{"op":"move","from":"/b/c","path":"/e~1f"},{"op":"copy","from":"/b","path":"/g"},{"op":"remove","path":"/containers/0"}]
{"b":{"c":null},"containers":[{"name":"b","image":"z"},{"name":"a","$patch":"delete"}],"$setElementOrder/containers":[{"name":"b"}],"$retainKeys":["b","containers"]})"}) {
  std::vector<Json> lines;
  while (!input.empty()) {
    const std::string_view line = input.substr(0, input.find('\n'));
    auto json = runtime::parse_json(line);
    if (!json) return false;
    lines.push_back(std::move(json.value()));
    input.remove_prefix(std::min(input.size(), line.size() + 1));
  }
  if (lines.size() != 3) return false;
  bool taken = true;
  const auto refusable = [&taken](const auto& patch) {
    try {
      patch();
    } catch (const ApiError& error) {
      taken = false;
      // 500 is the real server's answer to list items without their merge key.
      fuzzing::expect(error.code == 400 || error.code == 422 || error.code == 500,
                      "an odd status: " + std::to_string(error.code) + " " + error.message);
    }
  };
  refusable([&] { (void)apply_json_patch(lines[0], lines[1]); });
  Json merged = lines[0];
  apply_merge_patch(merged, lines[2]);
  Json twice = merged;
  apply_merge_patch(twice, lines[2]);
  fuzzing::expect(twice == merged, "a merge patch changes its own result");
  if (!lines[0].is_object() || !lines[2].is_object()) return false;
  refusable([&] { apply_strategic_patch(lines[0], lines[2], *Schema::instance().find("core.v1.PodSpec")); });
  return taken;
}

}  // namespace skidpad::fakes::kube_apiserver
