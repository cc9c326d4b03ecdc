/// @file annotated_pods.hpp
/// Keeps one HealthCheck for each workload whose pods request one through annotations. The newest pod with valid annotations decides.
/// Promise: invalid annotations get an Event on their pod, and change nothing. A user's own HealthCheck is never touched.
#pragma once

#include "controllers/health_checker/caches.hpp"
#include "controllers/health_checker/pace.hpp"
#include "harness/client/controller_host.hpp"

namespace skidpad::controllers::health_checker {

/// "deployment-web" for "Deployment/web".
std::string check_name_for(const std::string& workload);

class AnnotatedPods {
 public:
  AnnotatedPods(client::ControllerHost& host, Caches& caches);
  Task<void> lead();

 private:
  void enqueue(const Json& pod);
  /// @param key  of the HealthCheck
  Task<Result<void>> reconcile(std::string key);
  std::optional<health::Spec> wanted_spec(std::vector<ObjectPointer> pods);
  bool is_still_requested(const Json& check);
  void refuse(const Json& pod, const std::string& why);

  client::ControllerHost& host_;
  Caches& caches_;
  client::WorkQueue queue_;
  std::map<std::string, std::string> refusals_;  ///< as last reported, by the pod's UID
};

}  // namespace skidpad::controllers::health_checker
