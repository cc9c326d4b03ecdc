/// @file store_protocol.hpp
/// What skidpad asks of a client of the user's store, and how it reads the answers. docs/how-to/data.md describes both forms.
/// Errors: `unavailable` if the client says that the request failed, `refused` if it says that it had no effect, and `corrupt` for
/// nonsense.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/runtime/result.hpp"

namespace skidpad::workload {

enum class StoreOperation {
  add,
  read_all,
  read,
  write,
  cas
};

/// The pod that a request is about: the replica that is read, or else the client's own.
struct StorePod {
  std::string name, address;
};

struct StoreRequest {
  StoreOperation operation = StoreOperation::add;
  StorePod pod;
  std::string key;         ///< of a register
  std::int64_t value = 0;  ///< the value to add or write
  std::int64_t from = 0;   ///< the value that a `cas` expects
};

struct StoreAnswer {
  std::vector<std::int64_t> values;  ///< a set's values, or at most one for a register
  bool applied = true;
  std::string output;  ///< of a command that adds
};

/// Fills in {value}, {pod} and {ip}. `${value}` is left to the shell.
std::string fill_in(std::string_view command, const StoreRequest& request);
/// Integers between white space, commas, brackets and quotes.
runtime::Result<std::vector<std::int64_t>> parse_printed_values(std::string_view output);

std::string request_line(const StoreRequest& request);
runtime::Result<StoreAnswer> parse_answer_line(std::string_view line, StoreOperation operation);

}  // namespace skidpad::workload
