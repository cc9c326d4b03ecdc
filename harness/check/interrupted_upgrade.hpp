/// @file interrupted_upgrade.hpp
/// What became of an upgrade of Kubernetes that something interrupted at one of its steps, read from the record of a run.
/// Promise: pure. Says how the cluster ended, not whether all was well on the way: that is for the guarantees.
/// Limits: the interruption is the first fault that waited for a step of the upgrade; what other faults do is not told apart.
#pragma once

#include <optional>
#include <string>

#include "harness/history/record.hpp"

namespace skidpad::check {

enum class Aftermath {
  went_on,      ///< the upgrade came to its end
  taken_back,   ///< everything runs the release before again
  restored,     ///< one of the two, after etcd was made again from a snapshot: there was no other way
  no_way_back,  ///< everything was to go back, and what is stored keeps it from that: only a restore would
  stuck,        ///< neither: a person has to act
  unknown,      ///< the run did not come to its end
};
inline std::string_view name(Aftermath aftermath) {
  constexpr std::string_view names[] = {"went_on", "taken_back", "restored", "no_way_back", "stuck", "unknown"};
  return names[static_cast<std::size_t>(aftermath)];
}

struct InterruptedUpgrade {
  std::string from;
  std::string to;
  std::string flaw;            ///< of that release, on purpose; "" for none
  std::string step;            ///< at which it was interrupted, as scenarios word it: "CONTROLLER:api_server_replaced"
  std::string interruption;    ///< the fault's id
  runtime::Duration begun{};   ///< from the wish for another release to the interruption
  std::optional<runtime::Duration> took;  ///< from there until the cluster ran one release for good
  Aftermath aftermath = Aftermath::stuck;
  std::string why;             ///< what the ClusterVersion said last of its troubles, or what ended the run; "" where nothing
};

/// None if the run had no such upgrade, or nothing interrupted it. Defined in harness/suites/registry.cpp.
std::optional<InterruptedUpgrade> interrupted_upgrade(const history::RunRecord& record);

}  // namespace skidpad::check
