/// @file promql_answer.hpp
/// Whether Prometheus' answer to an instant query says yes.
#pragma once

#include <string_view>

#include "harness/runtime/result.hpp"

namespace skidpad::workload {

/// Whether the query compares without `bool`, outside every function. It then returns the series that pass with their own values, which may
/// be 0.
bool is_promql_filter(std::string_view query);

/// Fails on an error, an empty result, NaN, and a 0 unless the query is a filter. The code is `invalid` if the query itself is wrong.
runtime::Result<void> check_promql_answer(std::string_view query, int status, std::string_view body);

}  // namespace skidpad::workload
