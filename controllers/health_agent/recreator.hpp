/// @file recreator.hpp
/// Kills an instance so that the kubelet starts a new one in the same pod, and records that on disk.
/// Promise: it kills only the named instance, and never twice.
#pragma once

#include "controllers/health_agent/check_set.hpp"

namespace skidpad::controllers::health_agent {

class Recreator {
 public:
  Recreator(Runtime& runtime, const Settings& settings, CheckSet& checks, client::Metrics& metrics, std::function<void()> changed);

  enum class DecidedBy {
    controller,
    agents
  };
  /// Succeeds also if the target's instance has ended by itself.
  Task<Result<void>> recreate(const AssignedCheck& check, AssignedTarget target, DecidedBy decided_by);
  /// The recreations of the last ten minutes, oldest first.
  std::vector<health::Recreation> recreations() const;

 private:
  struct Entry {
    health::Recreation recreation;
    Instant at;
  };
  Task<Result<void>> end_instance(const AssignedCheck& check, const AssignedTarget& target);
  std::string path() const { return settings_.state_directory + "/recreations.json"; }

  Runtime& runtime_;
  const Settings& settings_;
  CheckSet& checks_;
  client::Metrics& metrics_;
  std::function<void()> changed_;
  std::vector<Entry> entries_;
};

}  // namespace skidpad::controllers::health_agent
