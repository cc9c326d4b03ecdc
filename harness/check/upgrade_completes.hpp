/// @file upgrade_completes.hpp
/// Whether an upgrade went through, or was given up.
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

/// fail: a release of Kubernetes or etcd was taken back or halted, for whatever reason, or in the end the status does not name the desired one and its etcd.
ConductResult check_upgrade_completes(const history::RunRecord& record);
/// fail: no upgrade of Kubernetes was taken back, or in the end the status does not name the release from before it.
ConductResult check_upgrade_taken_back(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType upgrade_completes, upgrade_taken_back;
}

}  // namespace skidpad::check
