/// @file checksums.hpp
/// The checksums that release engineers publish beside binaries: NAME.sha256, which holds the sum alone or a line of sha256sum, and
/// SHA256SUMS with a line for each file. Lines of `sha256sum --tag` and upper-case digits are read, too.
/// Promise: a binary passes only if every checksum file that lists it agrees. An unlisted binary passes, because most folders have no
/// checksums.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace skidpad::cli {

struct PublishedSum {
  std::string sha256;  ///< lower-case
  std::string name;    ///< as the line has it, such as "bin/linux/amd64/kube-apiserver"; "" where it has none
};

/// Skips lines that hold no SHA-256.
std::vector<PublishedSum> parse_checksums(std::string text);

/// Checks the file at `path` against the checksum files beside it. Returns what is wrong; "" if nothing is.
/// @param sha256  of the file, in lower-case hexadecimal; "" if it cannot be read, which other code reports
std::string trouble_with_checksum(const std::string& path, const std::string& sha256);

}  // namespace skidpad::cli
