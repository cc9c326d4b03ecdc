// Instrumented: harness/runtime/archive.cpp
#include "harness/runtime/archive.hpp"
#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::runtime {

SKIDPAD_FUZZ(archive, {write_tar({{"x/a", "text"}, {"x/b", ""}}), write_tar({{"y", std::string(3000, 'y')}})}) {
  bool is_read = false;
  for (const OddEntries odd : {OddEntries::refused, OddEntries::left_out}) {
    const auto files = read_archive(input, {.odd_entries = odd});
    if (!files) continue;
    is_read = true;
    const auto again = read_archive(write_tar(files.value()));
    fuzzing::expect(odd == OddEntries::left_out || (again && again.value() == files.value()), "the files do not come back");
    for (const auto& [path, bytes] : files.value()) {
      fuzzing::expect(!path.starts_with('/') && !path.starts_with("../") && path.find("/../") == std::string::npos,
                      "a name that leads out: " + path);
    }
  }
  return is_read;
}

}  // namespace skidpad::runtime
