/// @file key_tables.hpp
/// The keys of scenarios and matrices as tables.
#pragma once

#include <span>

#include "harness/cli/reference/markdown.hpp"
#include "harness/scenario/key_reference.hpp"

namespace skidpad::cli::reference {

using scenario::KeyReference;

/// Adds a table of the keys, and a table of values for each key that documents its values. Records link to the sections that add_records()
/// writes.
/// @param prefix  the path to these keys, such as "workload."
void add_keys(Markdown& page, std::span<const KeyReference> keys, const std::string& prefix = "");
using PathFilter = bool (*)(const std::string& path);
/// A section for each key that is a record, at any depth.
void add_records(Markdown& page, std::span<const KeyReference> keys, const std::string& prefix = "", PathFilter is_left_out = nullptr);
/// Like add_records(), for the keys of the record's kinds. Each key name is added once.
void add_records_of_kinds(Markdown& page, const KeyReference& record, const std::string& prefix = "");

/// For a record with kinds: the keys that all kinds have, except `kind`, and the other keys of one kind.
std::vector<KeyReference> common_keys(const KeyReference& record);
std::vector<KeyReference> specific_keys(const KeyReference& record, const KeyReference& kind);

}  // namespace skidpad::cli::reference
