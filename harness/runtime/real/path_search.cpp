#include "harness/runtime/real/path_search.hpp"

#include <cstdlib>
#include <filesystem>

namespace skidpad::runtime {

std::string find_on_path(const std::string& program) {
  const char* const variable = std::getenv("PATH");
  const std::string path = variable == nullptr ? "" : variable;
  for (std::size_t begin = 0; begin <= path.size();) {
    const std::size_t end = std::min(path.find(':', begin), path.size());
    const std::filesystem::path candidate = std::filesystem::path(path.substr(begin, end - begin)) / program;
    std::error_code error;
    if (std::filesystem::is_regular_file(candidate, error)) return candidate.string();
    begin = end + 1;
  }
  return "";
}

}  // namespace skidpad::runtime
