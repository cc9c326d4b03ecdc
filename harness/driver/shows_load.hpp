/// @file shows_load.hpp
/// An interface of drivers whose cluster shares this host's cores. Get it with `dynamic_cast<ShowsLoad*>(&driver)`.
#pragma once

#include <cstdint>
#include <vector>

namespace skidpad::driver {

class ShowsLoad {
 public:
  virtual ~ShowsLoad() = default;
  /// The IDs of the cluster's processes that run now, or wait for a core or a disk.
  virtual std::vector<std::int64_t> busy_processes() = 0;
};

}  // namespace skidpad::driver
