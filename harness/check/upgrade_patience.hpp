/// @file upgrade_patience.hpp
/// Whether an upgrade waited where it has to: for its owner, for the proving time, and for a new release of etcd.
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

/// fail: the status told of a component or a member of etcd that was begun during a pause which the operator knew of; the second step began before the proving
/// time was over; or a release of etcd was taken back although no fault had hit the control plane. not_applicable where there was nothing to wait for.
ConductResult check_upgrade_patience(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType upgrades_patient;
}

}  // namespace skidpad::check
