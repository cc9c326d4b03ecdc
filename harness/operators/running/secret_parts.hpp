/// @file secret_parts.hpp
/// The digest of a Secret's value differs in every run as soon as one part of it is random. These digests show the other parts. Pure.
#pragma once

#include <set>

#include "harness/runtime/json.hpp"

namespace skidpad::operators {

class SecretParts {
 public:
  /// First, for each Secret that exists.
  void add(const Json& secret);
  /// For each key: `value`, as it is recorded in other objects; its `lines`, if it has several; the values of Secrets that it `contains`,
  /// or `derives` by base64 or a hash without salt; the `rest` of its lines, without those and other passwords; and its `times`, as they
  /// are. Certificates, keys and values above 64 KiB have only the first.
  Json of(const Json& secret) const;

 private:
  std::map<std::string, std::vector<std::string>> values_;  ///< each with its hashes
};

/// Of a member of `data`, without a final newline.
std::string plain_secret_value(const Json& encoded);

/// These vary between runs too, and yet are right to change.
std::string without_addresses_and_times(std::string text);

}  // namespace skidpad::operators
