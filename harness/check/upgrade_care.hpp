/// @file upgrade_care.hpp
/// Whether the version operator did only what its owner allows, and spared a sick cluster and users' pods.
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

/// fail: an upgrade began, unforced, while a node had not been Ready for some looks; it went on although the operator knew that it was cancelled; the kubelet of a
/// worker that no fault hit was replaced while pods of the workload ran there and another worker took pods; a sound API server was exchanged before one that was down;
/// the status left a component out; a backup of etcd was noted that no node has; or the operator desired a release by itself that it may not.
/// not_applicable if no upgrade began. Nothing is judged after first_setback().
ConductResult check_upgrade_care(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType upgrades_careful;
}

}  // namespace skidpad::check
