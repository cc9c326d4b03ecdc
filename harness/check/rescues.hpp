/// @file rescues.hpp
/// Whether pods that the checkpointer makes in place of a lost scheduler or controller-manager come, and go, in their time.
/// Limits: takes the Deployment from the names of its pods, when they are made from the checkpointer's events, and their ends from the kubelet's. One that is deleted by a fault is not judged.
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

/// fail: one was started although a pod of its Deployment had been Ready a moment ago, or stopped although none had been for long; or none was Ready for
/// several times as long as a rescue takes, and nothing stood in its way.
ConductResult check_rescues(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType rescues_patient;
}

}  // namespace skidpad::check
