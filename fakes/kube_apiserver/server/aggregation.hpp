/// @file aggregation.hpp
/// APIs that another server of the cluster serves: an APIService names its Service, and requests of its group and version go there.
#pragma once

#include "fakes/kube_apiserver/server/backend.hpp"
#include "fakes/kube_apiserver/server/context.hpp"

namespace skidpad::fakes::kube_apiserver {

/// Whether another server answers for the API of an APIService.
bool is_served_elsewhere(const Json& api_service);

class Aggregation {
 public:
  explicit Aggregation(ServerContext& context) : context_(context) {}
  /// The APIService whose server answers requests for a path; null if this one does itself.
  ObjectPtr api_elsewhere(const std::string& path) const;
  Task<Answer> answer(Request& request, ObjectPtr api, runtime::HttpResponder& responder, bool& streamed);
  /// Asks the other servers every few seconds for what they serve, and says in their APIServices whether they answer. Does not end by
  /// itself.
  Task<void> keep_looking();
  /// What each of them listed, an APIResourceList, by "group/version".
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
