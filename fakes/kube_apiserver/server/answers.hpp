/// @file answers.hpp
/// Turns objects into responses, in the form and version that the client asked for.
#pragma once

#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

/// Throws ApiError 406 if the client asked for PartialObjectMetadata but the result is a list, or the reverse. The real server notices this
/// only at the end of the request.
void check_form(const Request& request, const std::string& kind, bool list);
Answer encode_answer(const Request& request, const Json& value, int status);
/// One object: as it is, as a table or as bare metadata.
Answer show_value(const Request& request, const Json& object, int status, runtime::WallTime now);
/// Like show_value(), for an object from the store.
Answer show(const Request& request, const ObjectPtr& object, int status, runtime::WallTime now);
/// A stored object in the version that the request names.
Json in_version(const Request& request, const Json& stored);
Json status_with(const char* status, int code);
/// The headers that every answer has.
void add_common_headers(const Request& request, runtime::HttpHeaders& headers);

}  // namespace skidpad::fakes::kube_apiserver
