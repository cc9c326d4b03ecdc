/// @file go_decoder.hpp
/// What the real server's decoder says of a text that it refuses, word for word: these sentences are the tail of many an error, and clients
/// read them.
/// Slow, and only for texts known to be bad: canonicalise() is what tells good from bad.
#pragma once

#include "fakes/kube_apiserver/api/schema.hpp"

namespace skidpad::fakes::kube_apiserver {

/// A struct that only the server itself knows, to read texts by. Fields: their names and the ids of their types.
/// @param name  with a package: "storage.continueToken"
Type local_struct(const std::string& name, std::initializer_list<std::pair<const char*, const char*>> fields);

/// "" if the text is one JSON value.
std::string json_syntax_problem(std::string_view text);

/// "" if the value fits the type. The text is valid JSON; its fields are looked at in their order.
std::string json_type_problem(std::string_view text, const Type& type);

/// "" if the value fits the type. This is what is said of the result of a strategic merge patch, which is never text.
std::string value_type_problem(const Json& value, const Type& type);

/// The same with the type of a JSON object of anything.
std::string json_object_problem(std::string_view text);

/// The value as Go prints maps and lists: "map[a:[1 b]]".
std::string printed_value(const Json& value);
/// JSON as Go writes it: signs that mean something in HTML are escaped.
std::string as_go_writes(const Json& value);

/// "" if the text is such a time.
/// @param decimals  of the seconds; exactly that many if there are any
std::string time_problem(std::string_view text, std::size_t decimals);

}  // namespace skidpad::fakes::kube_apiserver
