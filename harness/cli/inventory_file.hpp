/// @file inventory_file.hpp
/// The inventory of a cluster as a file: read strictly, and written with what a person should look at.
#pragma once

#include "harness/driver/adopted/discovery.hpp"

namespace skidpad::cli {

/// Paths in it are absolute afterwards: they begin at the file's directory, or with ~/. Throws UsageError with file, line and field.
machines::Inventory read_inventory(const std::string& path);
/// The same for text; `path` names it in errors.
machines::Inventory parse_inventory(std::string_view text, const std::string& path);
/// Every field that names a file or directory on this host, except `kubeconfig`, which may be a list; those that are not set are empty.
std::vector<std::string*> paths_in(machines::Inventory& inventory);
/// YAML that read_inventory() accepts as it is.
std::string inventory_text(const driver::adopted::Discovery& found);

}  // namespace skidpad::cli
