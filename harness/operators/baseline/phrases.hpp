/// @file phrases.hpp
/// What does not vary in a line that has a random part.
#pragma once

#include <string>
#include <vector>

namespace skidpad::operators {

/// Sorted: the first word of each item, its last word, and each two of its words that follow each other, such as "size=3". Spaces and
/// commas end an item. Single words would agree by chance in two random values.
std::vector<std::string> phrases_of(const std::vector<std::string>& lines);

}  // namespace skidpad::operators
