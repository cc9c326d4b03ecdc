// Instrumented: harness/scenario/install/manifest_file.cpp harness/scenario/install/install_order.cpp harness/runtime/yaml_tree.cpp
#include "harness/runtime/fuzz_testing.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/install/install_order.hpp"

namespace skidpad::scenario {

SKIDPAD_FUZZ(manifest_file,
             {"apiVersion: v1\nkind: A\nmetadata: &m {name: a}\nspec: {<<: *m, b: [spec.b]}\n---\n---\napiVersion: v1\nkind: Namespace\n",
              R"({"apiVersion": "v1", "kind": "PodList", "items": [{"metadata": {"name": "metadata.a[0]"}}]})"}) {
  std::vector<Manifest> manifests;
  try {
    manifests = parse_manifests(input, "f");
  } catch (const UsageError& error) {
    const std::string line = error.what();
    fuzzing::expect(line.starts_with("f:") && line.find('\n') == std::string::npos && line.find("; expected") != std::string::npos,
                    "not one clear line: " + line);
    return false;
  }
  for (const InstallWave& wave : waves_of(manifests)) {
    for (const Manifest& manifest : wave.manifests) {
      fuzzing::expect(!runtime::text_at(manifest.object, {"kind"}).empty(), "an object without a kind");
      fuzzing::expect(manifest_error(manifest, std::string(input)).starts_with("f:"), "an error without its file");
    }
  }
  return true;
}

}  // namespace skidpad::scenario
