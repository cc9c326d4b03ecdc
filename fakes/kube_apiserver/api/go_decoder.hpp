/// @file go_decoder.hpp
/// Reproduces, word for word, the errors of the real server's decoder for a text that it refuses. Many API errors end in these messages,
/// and clients read them.
/// Slow, and only for texts known to be bad: canonicalise() decides whether a text is valid.
#pragma once

#include "fakes/kube_apiserver/api/schema.hpp"

namespace skidpad::fakes::kube_apiserver {

/// Describes a struct that is internal to the server, to decode texts with. Each field is a name and the id of its type.
/// @param name  with a package: "storage.continueToken"
Type local_struct(const std::string& name, std::initializer_list<std::pair<const char*, const char*>> fields);

/// "" if the text is one JSON value.
std::string json_syntax_problem(std::string_view text);

/// "" if the value fits the type. The text must be valid JSON; its fields are checked in their order.
std::string json_type_problem(std::string_view text, const Type& type);

/// "" if the value fits the type. Gives the message for the result of a strategic merge patch, which is never text.
std::string value_type_problem(const Json& value, const Type& type);

/// Like json_type_problem(), for a JSON object with arbitrary values.
std::string json_object_problem(std::string_view text);

/// The value as Go prints maps and lists: "map[a:[1 b]]".
std::string printed_value(const Json& value);
/// JSON as Go writes it: characters that are special in HTML are escaped.
std::string as_go_writes(const Json& value);

/// "" if the text is a valid time.
/// @param decimals  of the seconds; exactly that many if there are any
std::string time_problem(std::string_view text, std::size_t decimals);

}  // namespace skidpad::fakes::kube_apiserver
