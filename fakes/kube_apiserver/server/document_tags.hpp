/// @file document_tags.hpp
/// ETags for documents that clients cache, as kubectl does with discovery. A client that has the current document gets 304.
#pragma once

#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

/// Hexadecimal digits that change with the text.
std::string document_hash(std::string_view text);
/// Adds the ETag to the answer. If the request names that ETag, the answer is 304 without a body.
Answer tagged(const Request& request, Answer answer, const std::string& hash);
/// Like tagged(), for a document whose URL may contain its hash. With the current hash, the answer is marked immutable. Any other hash is
/// redirected to the current one.
Answer tagged_by_address(const Request& request, Answer answer, const std::string& hash, runtime::WallTime now);

}  // namespace skidpad::fakes::kube_apiserver
