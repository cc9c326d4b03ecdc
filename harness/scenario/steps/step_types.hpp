/// @file step_types.hpp
/// The steps apply, patch and delete as kinds of faults, and the checks on them and on a `when` map when a scenario is loaded.
#pragma once

#include "harness/scenario/install/manifest_file.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::fault::types {

FaultType apply_objects();
FaultType patch_objects();
FaultType delete_objects();

}  // namespace skidpad::fault::types

namespace skidpad::scenario {

/// @param path  of the fault
std::optional<Problem> check_step(const Fault& fault, const std::string& path);
std::optional<Problem> check_awaited(const Fault& fault, const std::string& path);

/// For people: "patch Deployment shop/web", or "power_off on one_worker".
std::string fault_in_words(const Fault& fault);
/// "Event Killing of Pod shop/db-0", "Deployment web with self.status.replicas > 2".
std::string awaited_in_words(const Awaited& awaited);

/// The manifests in the step's file, or its inline manifest, which has no `file`. Throws UsageError.
std::vector<Manifest> manifests_of_step(const Step& step);

}  // namespace skidpad::scenario
