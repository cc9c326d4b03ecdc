/// @file inventory_file.hpp
/// Reads and writes a cluster's inventory file. Reading is strict, and the written file points out what a person should review.
#pragma once

#include "harness/driver/adopted/discovery.hpp"

namespace skidpad::cli {

/// Makes the file's paths absolute; they may be relative to its directory, or begin with ~/. Throws UsageError with file, line and field.
machines::Inventory read_inventory(const std::string& path);
/// The same for text; `path` names it in errors.
machines::Inventory parse_inventory(std::string_view text, const std::string& path);
/// Every field that names a file or directory on this host, except `kubeconfig`, which may be a list; those that are not set are empty.
std::vector<std::string*> paths_in(machines::Inventory& inventory);
/// YAML that read_inventory() accepts as it is.
std::string inventory_text(const driver::adopted::Discovery& found);

}  // namespace skidpad::cli
