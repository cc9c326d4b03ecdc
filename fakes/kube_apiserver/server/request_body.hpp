/// @file request_body.hpp
/// What a client sends with a write: options in the query, an object in the body.
#pragma once

#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

/// Checks dryRun, fieldValidation, fieldManager and force. Throws ApiError 422 on bad ones.
/// @param options_kind  "CreateOptions" and the like, for messages
void read_write_options(Request& request, const char* options_kind);
/// The object in the body, from JSON, YAML or protobuf, in the form that the store would give back. Unknown fields become warnings or a
/// refusal.
/// @param type  null for custom resources
Json decode_body(Request& request, const Type* type, const std::string& api_version, const std::string& kind, bool default_fields);
/// The applied configuration, from YAML or JSON. Refuses a request without a field manager and one for another version or kind.
Json read_applied(Request& request, const std::string& api_version, const std::string& kind);
/// Checks that an object sent to a named path has the same name, and the same namespace or none. Throws ApiError 400.
void check_identity(const Request& request, const Json& object);

/// Reports an error for any value other than All.
void check_dry_run(const std::vector<std::string>& values, FieldErrors& errors);
/// Why the server cannot read apiVersion and kind from a text; "" if it can.
std::string version_and_kind_problem(const std::string& text);
/// Why an object of the given kind cannot be converted to the wanted one; "" if it can.
std::string conversion_problem(const Json& object, const std::string& given_version, const std::string& given_kind,
                               const std::string& api_version, const std::string& kind);

}  // namespace skidpad::fakes::kube_apiserver
