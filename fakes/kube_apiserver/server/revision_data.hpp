/// @file revision_data.hpp
/// The data of a ControllerRevision is immutable, and the real server compares it as the text that was sent: {"a": 1} differs from {"a":1},
/// and {"b":1,"a":2} from {"a":2,"b":1}. Patches write it without spaces, and strategic merge patches also sort its keys.
#pragma once

#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

/// Records the original text of a new ControllerRevision's data in the object, unless it has the usual formatting. Ignores other kinds.
void note_data_text(Json& object, const Request& request);
/// Carries the recorded text over from the stored object.
void keep_data_text(Json& object, const Json& stored);
/// Whether an update has the same data as the stored revision, but as different text.
bool rewrites_data(const Request& request, const Json& object, const Json& stored);
/// Clients get the data in the order in which it was sent.
/// @param body  the response that contains the stored object
void show_data_as_sent(const Request& request, std::string& body, const Json& stored);

}  // namespace skidpad::fakes::kube_apiserver
