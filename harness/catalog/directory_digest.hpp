/// @file directory_digest.hpp
/// The one digest that stands for all files of a folder: in-toto's `dirHash`, which coreutils compute, too:
///     find . -type f | cut -c3- | LC_ALL=C sort | xargs -r sha256sum | sha256sum
#pragma once

#include <map>
#include <string>

namespace skidpad::catalog {

/// @param files  file contents, by file name
std::string directory_digest(const std::map<std::string, std::string>& files);

}  // namespace skidpad::catalog
