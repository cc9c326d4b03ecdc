/// @file admission.hpp
/// Admission: everything that may default, mutate or reject a write, apart from the validation of its kind. That is the built-in plug-ins,
/// policies, webhooks and quotas. For each plug-in, see admission.cpp, node_restriction.hpp, limits.hpp, pod_security.hpp, policies.hpp and
/// webhooks.hpp.
#pragma once

#include "fakes/kube_apiserver/server/webhooks.hpp"

namespace skidpad::fakes::kube_apiserver {

/// All throw ApiError if the write is refused.
class Admission {
 public:
  explicit Admission(ServerContext& context) : context_(context), webhooks_(context) {}
  /// Runs before a new object is validated, and fills in what a cluster adds to it.
  Task<void> complete_new(Request& request, Json& object);
  /// Runs after a new object is validated.
  Task<void> judge_new(Request& request, const Json& object);
  /// Does not call webhooks. They see the change later, in ObjectWriter::write().
  void judge_change(Request& request, const Json& object, const Json& old);
  Task<void> judge_removal(Request& request, const Json& stored);
  void add_default_tolerations(Json& pod) const;

 private:
  bool is_on(const char* plugin) const { return !context_.options.disabled_admission.contains(plugin); }
  Task<void> check_namespace(const Request& request, const std::string& name);
  Task<void> run_plugins(Request& request, Json& object);
  Task<void> admit_runtime_class(Json& spec, const std::string& pod_name);
  void admit_growth(const Json& claim, const Json& old);
  void admit_grant(const Request& request, const Json& object);
  std::string default_class(const std::string& prefix, const char* annotation);

  ServerContext& context_;
  Webhooks webhooks_;
};

}  // namespace skidpad::fakes::kube_apiserver
