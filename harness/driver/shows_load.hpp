/// @file shows_load.hpp
/// What a driver offers whose cluster shares this host's cores:
///     auto* load = dynamic_cast<ShowsLoad*>(&driver);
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
