/// @file webhooks.hpp
/// Calls admission webhooks, which may mutate or reject a request.
#pragma once

#include "fakes/kube_apiserver/server/admission_match.hpp"
#include "fakes/kube_apiserver/server/context.hpp"

namespace skidpad::fakes::kube_apiserver {

class Webhooks {
 public:
  explicit Webhooks(ServerContext& context) : context_(context) {}
  /// Whether any webhook is configured, for any request.
  bool any() const;

  /// State for the second round of mutating webhooks (reinvocation), which runs if the first round changed anything.
  struct Rounds {
    bool changed = false;
    bool begun = false;
    std::set<std::string> asked;  ///< called webhooks that may be reinvoked
    std::set<std::string> again;  ///< the subset whose object has changed since their call
    Json result;
    void ask_again();
  };
  /// Runs one round of mutating webhooks, and returns the mutated object.
  /// @param operation  CREATE, UPDATE, DELETE or CONNECT; `object` is null for DELETE
  Task<Json> mutate_once(Request& request, const char* operation, Json object, Json old, Rounds& rounds);
  /// Runs both rounds. For requests where the server adds nothing between them.
  Task<Json> mutate(Request& request, const char* operation, Json object, Json old);
  /// Throws ApiError if a validating webhook refuses. All webhooks are called, even if the first one refuses.
  Task<void> admit(Request& request, const char* operation, Json object, Json old);

 private:
  struct Hook {
    std::string id;
    Json body;
  };
  std::vector<Hook> hooks(bool mutating) const;
  ServedVersion version_for(const Request& request, const Json& hook, const char* operation, const Json& object, const Json& old);
  Task<Json> changed_by(Request& request, Json hook, ServedVersion version, const char* operation, Json object, Json old);
  Task<Json> review_by(Request& request, Json hook, bool mutating, ServedVersion version, const char* operation, Json object, Json old);

  ServerContext& context_;
};

/// Runs the mutating webhooks on a subresource's body that is never stored, such as an Eviction.
/// @param operation  CREATE or CONNECT
Task<Json> complete_asked(ServerContext& context, Request& request, const char* operation, Json object);
/// Throws ApiError if a policy or a validating webhook refuses it.
Task<void> judge_asked(ServerContext& context, Request& request, const char* operation, Json object);

}  // namespace skidpad::fakes::kube_apiserver
