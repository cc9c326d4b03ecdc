/// @file secret_values.hpp
/// Finds the secret values in an object: the data of a Secret, and credentials in the fields of any other object. Pure.
/// Limits: a credential is known by the name of its field or variable, or by its place in a URL. Values of under 4 bytes are never taken.
#pragma once

#include <set>
#include <string>

#include "harness/runtime/json.hpp"

namespace skidpad::scenario {

/// What to make of a value such as db-tls-5f7c9 in a field such as `tlsSecret`: it may be a credential, or the name or UID of an object.
enum class NameLike {
  hidden,
  kept
};

/// Whether a field or a variable of that name holds a credential, and not the name of a Secret.
bool is_credential(const std::string& name, const std::string& value, NameLike name_like = NameLike::hidden);

/// The same for a field of any type. A password may also be a number, `{value: ...}`, or a list of these.
std::set<std::string> credentials_in_field(const std::string& name, const Json& value, NameLike name_like = NameLike::hidden);

/// Whether a Secret's value only says what its credentials are for, as in `provider: rabbitmq`. Such a word appears all over names and
/// logs.
bool is_public_word(const Json& secret, const std::string& key, const std::string& value);

/// The credentials in fields, variables, flags and URLs, and the values of a Secret or of a kind whose name ends in Secret. From a
/// multi-line value, it takes the lines that are long or are a single word. It leaves out certificates, public words, and values of under 8
/// bytes whose key does not name a credential, such as a port.
std::set<std::string> secret_values_in(const Json& object, NameLike name_like = NameLike::hidden);

}  // namespace skidpad::scenario
