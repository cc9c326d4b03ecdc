/// @file assigner.hpp
/// Tells each host's agent, through its ConfigMap, what to check and what to recreate.
/// Promise: an order comes only from a saved status. A new leader leaves a check's part of the assignments unchanged until it has
/// reconciled that check.
#pragma once

#include "controllers/health_checker/caches.hpp"
#include "harness/client/controller_host.hpp"
#include "controllers/health_checker/pace.hpp"

namespace skidpad::controllers::health_checker {

/// One check's part of the assignments, by host.
using Shares = std::map<std::string, health::AssignedCheck>;
Shares shares_of(const Json& check, const Service& service, Duration storm_interval);

class Assigner {
 public:
  Assigner(client::ControllerHost& host, Caches& caches);
  Task<void> lead();
  void assign(const std::string& check_key, Shares shares);
  /// Call after the check was deleted.
  void forget(const std::string& check_key);

 private:
  void enqueue_all();
  health::Assignment assignment_for(const std::string& host, const ObjectPointer& stored) const;
  /// @param name  of the ConfigMap
  Task<Result<void>> write(std::string name);

  client::ControllerHost& host_;
  Caches& caches_;
  client::WorkQueue queue_;
  std::map<std::string, Shares> shares_;  ///< by check
};

}  // namespace skidpad::controllers::health_checker
