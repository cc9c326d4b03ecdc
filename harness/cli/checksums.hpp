/// @file checksums.hpp
/// The checksums that release engineers publish beside binaries: NAME.sha256, which holds the sum alone or a line of sha256sum, and
/// SHA256SUMS with a line for each file. Lines of `sha256sum --tag` and upper-case digits are read, too. Promise: a binary passes only if
/// every file that speaks of it agrees. One that nobody speaks of passes: most folders carry no checksums.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace skidpad::cli {

struct PublishedSum {
  std::string sha256;  ///< lower-case
  std::string name;    ///< as the line has it, such as "bin/linux/amd64/kube-apiserver"; "" where it has none
};

/// Lines that hold no SHA-256 are passed over.
std::vector<PublishedSum> parse_checksums(std::string text);

/// What is wrong with the file at `path`, by the files beside it; "" if nothing is.
/// @param sha256  of the file, in lower-case hexadecimal; "" if it cannot be read, which is for others to say
std::string trouble_with_checksum(const std::string& path, const std::string& sha256);

}  // namespace skidpad::cli
