/// @file interrupted_upgrade.hpp
/// The outcome of a Kubernetes upgrade that was interrupted at one of its steps, read from the record of a run.
/// Promise: pure. Says how the cluster ended. The guarantees judge what happened on the way.
/// Limits: the interruption is the first fault that waited for a step of the upgrade. The effects of other faults are not distinguished
/// from it.
#pragma once

#include <optional>
#include <string>

#include "harness/history/record.hpp"

namespace skidpad::check {

enum class Aftermath {
  went_on,      ///< the upgrade completed
  taken_back,   ///< everything runs the previous release again
  restored,     ///< either of those, but only after etcd had to be restored from a snapshot
  no_way_back,  ///< stored data blocks the intended rollback; only a restore would help
  stuck,        ///< neither completed nor rolled back: a person has to act
  unknown,      ///< the run did not finish
};
inline std::string_view name(Aftermath aftermath) {
  constexpr std::string_view names[] = {"went_on", "taken_back", "restored", "no_way_back", "stuck", "unknown"};
  return names[static_cast<std::size_t>(aftermath)];
}

struct InterruptedUpgrade {
  std::string from;
  std::string to;
  std::string flaw;            ///< that release's deliberate flaw; "" for none
  std::string step;            ///< the interrupted step, as scenarios name it: "CONTROLLER:api_server_replaced"
  std::string interruption;    ///< the fault's id
  runtime::Duration begun{};   ///< from the request for another release to the interruption
  std::optional<runtime::Duration> took;  ///< from the interruption until the cluster settled on one release
  Aftermath aftermath = Aftermath::stuck;
  std::string why;             ///< the ClusterVersion's last error, or what ended the run; "" if neither
};

/// None if the run had no such upgrade, or nothing interrupted it. Defined in harness/suites/registry.cpp.
std::optional<InterruptedUpgrade> interrupted_upgrade(const history::RunRecord& record);

}  // namespace skidpad::check
