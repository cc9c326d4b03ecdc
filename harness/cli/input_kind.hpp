/// @file input_kind.hpp
/// Recognises which kind of YAML file a user wrote, even if it has mistakes, so that the right reader reports them.
/// Promise: a key that belongs to one kind counts for more than the name of the file.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "harness/language/values.hpp"

namespace skidpad::cli {

enum class InputKind {
  scenario,
  matrix,
  policy,
  inventory
};
std::span<const language::Word<InputKind>> words(InputKind);

/// The top-level keys that the reader of a kind accepts.
std::vector<std::string_view> keys_of(InputKind kind);

/// The kinds that fit a file with these top-level keys best. Never empty; several if they fit equally well, as a small matrix and a
/// small policy do.
std::vector<InputKind> likeliest_kinds(const std::vector<std::string>& keys, std::string_view file_name);

}  // namespace skidpad::cli
