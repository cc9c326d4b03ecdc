#include "harness/runtime/disk.hpp"

namespace skidpad::runtime {

Result<bool> Disk::remove_if_there(const std::string& path) {
  const auto removed = remove(path);
  if (!removed && removed.error().code != ErrorCode::not_found) return removed.error();
  return removed.has_value();
}

std::string parent_path(const std::string& path) {
  const auto slash = path.rfind('/');
  if (slash == std::string::npos) return ".";
  return slash == 0 ? "/" : path.substr(0, slash);
}

std::string file_name(const std::string& path) { return path.substr(path.rfind('/') + 1); }

}  // namespace skidpad::runtime
