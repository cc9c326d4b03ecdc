/// @file secret_parts.hpp
/// The digest of a Secret's value differs in every run as soon as one part of it is random. These digests show the other parts. Pure.
#pragma once

#include <set>

#include "harness/runtime/json.hpp"

namespace skidpad::operators {

class SecretParts {
 public:
  /// Call this first, for each Secret that exists.
  void add(const Json& secret);
  /// Returns for each key: `value`, as it is recorded in other objects; its `lines`, if it has several; the values of Secrets that it
  /// `contains`, or `derives` by base64 or an unsalted hash; the `rest` of its lines, without the contained values and other passwords; and
  /// its `times`, as plain text. Certificates, keys and values above 64 KiB have only `value`.
  Json of(const Json& secret) const;

 private:
  std::map<std::string, std::vector<std::string>> values_;  ///< each with its hashes
};

/// Decodes a value of `data`, and drops a final newline.
std::string plain_secret_value(const Json& encoded);

/// Addresses and times also vary between runs, but it is correct for them to change.
std::string without_addresses_and_times(std::string text);

}  // namespace skidpad::operators
