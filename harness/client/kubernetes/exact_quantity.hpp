/// @file exact_quantity.hpp
/// Quantities with the precision and the error messages of the API server.
#pragma once

#include <stdexcept>
#include <string_view>

namespace skidpad::client::exact_quantity {

__extension__ typedef __int128 Wide;

enum class Suffix {
  decimal,
  binary,
  exponent
};

struct Quantity {
  Wide nano = 0;  ///< value in 10^-9, rounded up
  Suffix suffix = Suffix::decimal;
};

/// Throws std::invalid_argument.
Quantity parse(std::string_view text);

}  // namespace skidpad::client::exact_quantity
