#include "controllers/common/window.hpp"

namespace skidpad::controllers {

bool Window::contains(runtime::WallTime time) const {
  constexpr runtime::Duration day = std::chrono::hours(24);
  return (time.time_since_epoch() % day - start + day) % day < length;
}

}  // namespace skidpad::controllers
