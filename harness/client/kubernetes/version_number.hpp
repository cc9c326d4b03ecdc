/// @file version_number.hpp
/// Orders API responses by resourceVersion. Versions are opaque to clients, but with etcd they are numbers that only grow.
#pragma once

#include <charconv>
#include <cstdint>
#include <string_view>

namespace skidpad::client {

/// 0 if the text is not a number.
inline std::uint64_t version_number(std::string_view resource_version) {
  std::uint64_t number = 0;
  std::from_chars(resource_version.data(), resource_version.data() + resource_version.size(), number);
  return number;
}

}  // namespace skidpad::client
