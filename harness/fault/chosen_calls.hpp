/// @file chosen_calls.hpp
/// The keys that narrow a fault on API calls to some kinds of calls, and to a range of those calls.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

inline constexpr std::string_view calls_key = "calls", skip_key = "skip", times_key = "times";

/// Returns `keys` followed by the keys that choose calls.
std::vector<Key> with_keys_to_choose_calls(std::vector<Key> keys);
/// The first of these keys that is given; "" for none.
std::string_view first_choice_of_calls(const language::Settings& settings);
/// What `calls` names, without the verbs: "nodes", "pods/eviction".
std::vector<std::string> called_resources(const language::Settings& settings);
/// An order for the API servers, with what the settings choose: see harness/calls/orders.hpp.
Json with_chosen_calls(Json order, const language::Settings& settings);

}  // namespace skidpad::fault
