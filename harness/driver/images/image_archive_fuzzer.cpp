// Instrumented: harness/driver/images
#include "harness/driver/images/image_testing.hpp"
#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::driver::images::samples {

// The input is tried as an archive, and as a layer with the right digest.
SKIDPAD_FUZZ(image_archive,
             {layer_of({{"a/b", std::string(3000, 'b')}, {"c", "/a", symbolic_link}, {"c/d", "a/b", hard_link}, {"a/.wh.e", ""}}),
              runtime::write_tar(docker_files({layer_of({{"a", "b"}})}))}) {
  bool is_read = false;
  for (const std::string& archive : {std::string(input), runtime::write_tar(docker_files({std::string(input)}))}) {
    const auto image = read_image_archive(memory_bytes(archive), "*");
    if (!image) continue;
    is_read = true;
    const auto& files = image.value().tree.files();
    for (const auto& [path, entry] : files) {
      fuzzing::expect(!path.starts_with('/') && ("/" + path + "/").find("/../") == std::string::npos, "a name that leads out: " + path);
      fuzzing::expect(path.find('/') == std::string::npos || files.at(path.substr(0, path.rfind('/'))).entry.type == directory,
                      "a name below a link: " + path);
    }
  }
  return is_read;
}

}  // namespace skidpad::driver::images::samples
