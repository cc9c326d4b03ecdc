/// @file journal.hpp
/// Turns the statuses of HealthChecks into Events, log lines and metrics.
/// Promise: the Event of an audit line is named after its step, so it exists once, whichever leader writes it.
#pragma once

#include <set>

#include "controllers/health_checker/caches.hpp"
#include "harness/client/controller_host.hpp"

namespace skidpad::controllers::health_checker {

class Journal {
 public:
  Journal(client::ControllerHost& host, const Caches& caches);

  /// @param check  as it was before `saved` replaced its status
  void report_changes(const Json& check, const Status& saved, WallTime now);
  /// Writes the Events of recent audit lines, unless that is known to be done.
  Task<Result<void>> write_audit(ObjectPointer check, std::vector<AuditLine> lines, WallTime now);
  void forget(const std::string& check_key) {
    written_.erase(check_key);
    unanswered_.erase(check_key);
  }

 private:
  client::ControllerHost& host_;
  std::map<std::string, std::set<std::string>> written_;  ///< names of Events, by check
  std::map<std::string, std::string> unanswered_;         ///< the last Event that may exist in spite of an error, by check
};

}  // namespace skidpad::controllers::health_checker
