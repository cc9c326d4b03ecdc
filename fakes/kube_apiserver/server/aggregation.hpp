/// @file aggregation.hpp
/// Aggregated APIs: an APIService names the Service of another server, and requests for its group and version are forwarded there.
#pragma once

#include "fakes/kube_apiserver/server/backend.hpp"
#include "fakes/kube_apiserver/server/context.hpp"

namespace skidpad::fakes::kube_apiserver {

/// Whether another server answers for the API of an APIService.
bool is_served_elsewhere(const Json& api_service);

class Aggregation {
 public:
  explicit Aggregation(ServerContext& context) : context_(context) {}
  /// The APIService whose server handles requests for a path; null if this server handles them.
  ObjectPtr api_elsewhere(const std::string& path) const;
  Task<Answer> answer(Request& request, ObjectPtr api, runtime::HttpResponder& responder, bool& streamed);
  /// Every few seconds, fetches discovery from the aggregated servers and records in their APIServices whether they are available. Runs
  /// until stopped.
  Task<void> keep_looking();
  /// The APIResourceList of each aggregated server, by "group/version".
  const std::map<std::string, Json>& served() const { return served_; }

 private:
  std::pair<std::string, std::string> obstacle_of(const Json& service) const;
  Backend backend_of(const Json& api, const User& user) const;
  Task<runtime::Result<Json>> ask_for_resources(const Json& api);
  Task<void> look_at(ObjectPtr api);

  ServerContext& context_;
  std::map<std::string, Json> served_;
};

}  // namespace skidpad::fakes::kube_apiserver
