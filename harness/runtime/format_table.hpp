/// @file format_table.hpp
/// The fields of a file format, or the files of a folder, as data for docs/reference/formats.md.
/// Each table lives beside the code of its format; the tests in harness/cli/reference compare it with real files.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace skidpad::runtime {

struct FormatRow {
  std::string_view names;  ///< separated by ", "; "name.*" is a map whose keys this row does not list
  std::string_view about;  ///< Markdown; it names each nested field in backticks
};

struct FormatTable {
  std::string_view title;
  std::string_view about{};
  std::string_view column = "Field";  ///< the heading of the column of names
  std::vector<FormatRow> rows;
};

}  // namespace skidpad::runtime
