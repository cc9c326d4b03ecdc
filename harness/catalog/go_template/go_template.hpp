/// @file go_template.hpp
/// Go's text/template, as catalogs use it: actions, pipelines, variables, if, range, with, define, trim markers, and the functions that
/// Rancher's templates can call (functions.hpp).
/// Promise: any text gives either the text that Go would write or one error with its line, in bounded time and memory; nothing is read
/// but the text and the data.
/// As in the Go of Rancher's days, what stands behind a parenthesis as in `(ne .A "x") .B` is ignored; as in today's, `and` and `or` end
/// early, and a value that is not there can be compared.
#pragma once

#include <string>
#include <string_view>

#include "harness/catalog/go_template/value.hpp"
#include "harness/runtime/result.hpp"

namespace skidpad::catalog::go_template {

/// Limits of one execution.
inline constexpr std::size_t steps_max = 100'000;
inline constexpr std::size_t bytes_max = 4 << 20;

/// @param data  what `.` and `$` are
/// invalid, with "line 12: ..."
runtime::Result<std::string> render(std::string_view text, Value data);

}  // namespace skidpad::catalog::go_template
