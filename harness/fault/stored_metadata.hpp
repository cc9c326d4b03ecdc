/// @file stored_metadata.hpp
/// Reads the metadata that a witness needs from an object as stored in etcd: JSON in skidpad's clusters, Protocol Buffers in most others.
/// Limits: cannot read objects that are encrypted at rest.
#pragma once

#include <set>
#include <string>

namespace skidpad::fault {

/// Empty if the bytes are in neither format.
struct StoredMetadata {
  bool is_deleting = false;
  std::set<std::string> labels, annotations;  ///< keys only
  friend bool operator==(const StoredMetadata&, const StoredMetadata&) = default;
};

StoredMetadata stored_metadata(std::string_view value);

}  // namespace skidpad::fault
