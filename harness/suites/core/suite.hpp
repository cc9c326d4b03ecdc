/// @file suite.hpp
/// What holds for any cluster.
#pragma once

namespace skidpad::suites {

struct Suite;

namespace core {
const Suite& suite();
}

}  // namespace skidpad::suites
