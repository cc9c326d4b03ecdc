/// @file stored_metadata.hpp
/// What a witness needs of an object as it lies in etcd: JSON in clusters of skidpad, Protocol Buffers in most others.
/// Limits: not of objects that are encrypted there.
#pragma once

#include <set>
#include <string>

namespace skidpad::fault {

/// Empty where the bytes are neither.
struct StoredMetadata {
  bool is_deleting = false;
  std::set<std::string> labels, annotations;  ///< their keys
  friend bool operator==(const StoredMetadata&, const StoredMetadata&) = default;
};

StoredMetadata stored_metadata(std::string_view value);

}  // namespace skidpad::fault
