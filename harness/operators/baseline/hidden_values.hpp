/// @file hidden_values.hpp
/// A value is hidden only once a run has seen a Secret with it, and at its end also in what it has recorded before. So one run can have a
/// digest where another has the value.
#pragma once

#include <string_view>

namespace skidpad::operators {

/// Whether the texts are equal, except that one of them has digests of parts of the other.
bool differ_only_in_hiding(std::string_view one, std::string_view other);

}  // namespace skidpad::operators
