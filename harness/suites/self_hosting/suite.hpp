/// @file suite.hpp
/// A control plane that hosts itself: bootstrapper and checkpointer.
#pragma once

namespace skidpad::suites {

struct Suite;

namespace self_hosting {
const Suite& suite();
}

}  // namespace skidpad::suites
