/// @file key_tables.hpp
/// The keys of scenarios and matrices as tables.
#pragma once

#include <span>

#include "harness/cli/reference/markdown.hpp"
#include "harness/scenario/key_reference.hpp"

namespace skidpad::cli::reference {

using scenario::KeyReference;

/// A table of the keys, and one for the words of each key that describes them. Records link to the sections that add_records() writes.
/// @param prefix  the path to these keys, such as "workload."
void add_keys(Markdown& page, std::span<const KeyReference> keys, const std::string& prefix = "");
/// A section for each key that is a record, at any depth.
void add_records(Markdown& page, std::span<const KeyReference> keys, const std::string& prefix = "");
/// The same for the keys of its kinds, each name once.
void add_records_of_kinds(Markdown& page, const KeyReference& record, const std::string& prefix = "");

/// For a record with kinds: the keys that all kinds have, except `kind`, and the other keys of one kind.
std::vector<KeyReference> common_keys(const KeyReference& record);
std::vector<KeyReference> specific_keys(const KeyReference& record, const KeyReference& kind);

}  // namespace skidpad::cli::reference
