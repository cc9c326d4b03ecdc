/// @file hidden_values.hpp
/// A run hides a value only once it has seen a Secret with that value. At its end, it also hides the value in what it recorded earlier. So
/// one run can have a digest where another has the value.
#pragma once

#include <string_view>

namespace skidpad::operators {

/// Whether the texts are equal, except that one of them has digests of parts of the other.
bool differ_only_in_hiding(std::string_view one, std::string_view other);

}  // namespace skidpad::operators
