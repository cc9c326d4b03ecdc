/// @file window.hpp
/// A maintenance window.
#pragma once

#include "harness/runtime/time.hpp"

namespace skidpad::controllers {

/// When disruptive work may begin, every day, in UTC.
struct Window {
  runtime::Duration start{};  ///< since midnight
  runtime::Duration length{};

  bool contains(runtime::WallTime time) const;
};

}  // namespace skidpad::controllers
