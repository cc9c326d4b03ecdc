/// @file workload_spread.hpp
/// Whether the workload's pods are spread over the workers in the end, so that the next node that is lost takes as few as possible.
/// Limits: takes a Deployment from its pods' names.
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

/// fail: two workers that take pods differ by two pods of one Deployment or more; or the pod spreader stayed idle (spreader_prompt.hpp).
/// not_applicable: there were no such pods, or no two such workers.
/// unknown: the record ends before the run did.
ConductResult check_workload_spread(const history::RunRecord& record);

/// "Pod/default/web-5d4f9c-x7k2p" -> "default/web"
std::string deployment_of(std::string_view pod_subject);

namespace guarantee {
extern const GuaranteeType workload_spread;
}

}  // namespace skidpad::check
