/// @file account_watch.hpp
/// Records the events of account_events.hpp, each kind only in runs that need it for a judgement.
#pragma once

#include "harness/scenario/running/change_log.hpp"
#include "harness/scenario/running/run_context.hpp"

namespace skidpad::suites::upgrades {

class AccountWatch {
 public:
  /// Starts its watches among the run's tasks.
  explicit AccountWatch(scenario::RunContext& run);

 private:
  /// @param tell  called with an object, and whether it is gone
  void follow(const client::ResourceType& type, std::function<void(const Json&, bool)> tell);
  void follow_objects();
  void follow_migrations();
  void tell_account(const Json& object);

  scenario::RunContext& run_;
  scenario::ChangeLog log_;
  client::InformerSet informers_;
};

}  // namespace skidpad::suites::upgrades
