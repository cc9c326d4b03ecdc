/// @file machine_requests.hpp
/// What controllers asked of the machine provider: whether they ordered more machines than anything explains, tried the same thing without end,
/// or went on trying without a word.
/// Reads events of kind "machine_requests": subject "after"; field requests, a list of machine, verb (create, delete, power, reinstall, exchange),
/// tries, failures, and of the longest unbroken row of failures failed_from and failed_until, in seconds of the run. own_etcd_exchanges.hpp reads its field exchanges.
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

inline constexpr std::string_view machine_requests_event = "machine_requests";

/// Of a controller that writes no events that we know: fail if it ordered another number of machines.
ConductResult check_machines_ordered(const history::RunRecord& record, std::int64_t wanted);

/// fail: for each worker that was away, or that its owner wanted replaced, more than seven machines were ordered; or one request was made so often that
/// its tries lie closer together than a wait that doubles allows. not_applicable where nobody asked for anything.
ConductResult check_requests_bounded(const history::RunRecord& record);

/// fail: a request failed for longer than three of the healer's polls, and meanwhile no controller wrote an event or counted an error; or an event
/// told of a machine whose only order had failed, and which never became a node.
ConductResult check_trouble_told(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType machine_requests_bounded, trouble_told;
}

}  // namespace skidpad::check
