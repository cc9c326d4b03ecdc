/// @file suite.hpp
/// The node healer and the pod spreader.
#pragma once

namespace skidpad::suites {

struct Suite;

namespace node_healing {
const Suite& suite();
}

}  // namespace skidpad::suites
