/// @file go_template.hpp
/// Go's text/template, as catalogs use it: actions, pipelines, variables, if, range, with, define, trim markers, and the functions that
/// Rancher's templates can call (functions.hpp).
/// Promise: any text gives either the text that Go would write or one error with its line, in bounded time and memory. Only the text and
/// the data are read.
/// As in the Go release that Rancher used, operands after a parenthesis, as in `(ne .A "x") .B`, are ignored. As in current Go, `and` and
/// `or` short-circuit, and a missing value can be compared.
#pragma once

#include <string>
#include <string_view>

#include "harness/catalog/go_template/value.hpp"
#include "harness/runtime/result.hpp"

namespace skidpad::catalog::go_template {

/// Limits of one execution.
inline constexpr std::size_t steps_max = 100'000;
inline constexpr std::size_t bytes_max = 4 << 20;

/// Fails with `invalid` and "line 12: ..."
/// @param data  what `.` and `$` are
runtime::Result<std::string> render(std::string_view text, Value data);

}  // namespace skidpad::catalog::go_template
