/// @file readiness.hpp
/// Whether an object has reached what its spec asks for.
/// Source: the rules that kstatus documents. The rules here are stricter where kstatus calls an object "current" although it serves nobody:
/// a failed pod, an unfinished Job, a StatefulSet with the strategy OnDelete that lacks pods, an APIService that is not available, and a
/// custom resource that says it has failed or is degraded.
#pragma once

#include "harness/runtime/json.hpp"

namespace skidpad::scenario {

struct Readiness {
  bool ready = false;
  bool failed = false;  ///< its controller has given up
  std::string message;  ///< "1 of 2 ready"; may be empty if it is ready
};

/// @param object  with its apiVersion and kind
Readiness readiness_of(const Json& object);

/// "StatefulSet shop/db".
std::string object_title(const Json& object);
/// "" for the core group.
std::string api_group_of(const Json& object);
bool is_custom_resource(const Json& object);
/// "Ready=False: reason: message".
std::string condition_text(const Json& condition);
/// Whether a status or condition says that it is about an earlier generation of the object.
bool is_outdated(const Json& status, const Json& object);

}  // namespace skidpad::scenario
