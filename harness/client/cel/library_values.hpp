/// @file library_values.hpp
/// Values of Kubernetes' CEL libraries for addresses, networks, URLs and named formats: ip(), cidr(), url(), format.dns1123Label() ...
/// Source: the Kubernetes documentation of these libraries; Go's net/netip and net/url, whose forms they take.
#pragma once

#include "harness/client/cel/cel_program.hpp"

namespace skidpad::client::cel {

/// Whether ip(text), cidr(text) or url(text) gives a value.
bool is_library_value(const std::string& function, const std::string& text);
/// The result of ip(text), cidr(text) or url(text). Throws CelError if the text is invalid.
Json library_value(const std::string& function, const std::string& text);

/// `format.NAME()`. Throws CelError where there is none of that name.
Json named_format(const std::string& name);
bool is_named_format(const std::string& name);
/// Whether ip.isCanonical(text).
bool is_canonical_ip(const std::string& text);

/// The result of string() for a library value; null for any other value.
const std::string* text_of_library_value(const Json& value);
/// None if the target is not a library value. Throws CelError for an unknown method.
std::optional<Json> call_library_method(const Json& target, const std::string& name, const std::vector<Json>& arguments);

}  // namespace skidpad::client::cel
