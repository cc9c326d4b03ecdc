/// @file phrases.hpp
/// The parts that stay constant in a line that also has a random part.
#pragma once

#include <string>
#include <vector>

namespace skidpad::operators {

/// Returns, sorted: the first word of each item, its last word, and each pair of adjacent words, such as "size=3". Spaces and commas end an
/// item. Single words could match by chance in two random values.
std::vector<std::string> phrases_of(const std::vector<std::string>& lines);

}  // namespace skidpad::operators
