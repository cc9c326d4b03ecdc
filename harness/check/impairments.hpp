/// @file impairments.hpp
/// The impairments that any cluster can have, and the parts from which suites build those of their controllers.
/// Promise: a fault impairs only what its effects say. One without effects impairs nothing.
#pragma once

#include <functional>

#include "harness/check/judged_run.hpp"

namespace skidpad::check {

using FaultFilter = std::function<bool(const FaultInterval&)>;

/// One impairment for each matching fault, from its injection until it was healed. For a fault that nobody heals, until it was witnessed.
Impairments during(const JudgedRun& run, const FaultFilter& counts);
Impairments during(const JudgedRun& run, Effects any_of);
/// Like during(), but each impairment lasts to the end of the run. For faults that destroy something.
Impairments from_then_on(const JudgedRun& run, Effects any_of);
/// Cluster-wide impairments that the harness observed.
Impairments seen_as(std::string_view cause, const std::vector<Interval>& times);
/// Turns a scenario's "kube_scheduler" into the name of its pods, Lease and metrics job: "kube-scheduler".
std::string program_of(std::string_view process);
/// Whether it stems from a fault with this effect.
bool is_caused_by(const JudgedRun& run, const Impairment& impairment, Effect effect);
/// Whether a fault only slows its target or makes it unreliable. The member or server keeps running, and loses at most an election or some
/// requests.
bool is_mild(const FaultInterval& fault);
/// Whether it hits a machine of the control plane, or a process without which the API cannot answer.
bool hits_api(const JudgedRun& run, const FaultInterval& fault);
/// For the few cases where finding one impairment depends on another.
bool touches_any(const Impairments& impairments, Interval time);
/// When at least `count` of the nodes are impaired at once.
Impairments at_once(const Impairments& hits, std::int64_t count);
/// The same times, for other subjects.
Impairments applied_to(Impairments impairments, const std::vector<std::string>& subjects);
Impairments operator+(Impairments some, const Impairments& others);

/// Faults that end or freeze a process, delete its pods, fail its calls or move its clock. Each lasts until an instance has taken over, if
/// one did so soon.
/// @param process  as a scenario names it: "kube_scheduler"
Impairments process_hits(const JudgedRun& run, std::string_view process, const FaultFilter& counts = nullptr);
/// The times when a controller cannot rely on anything, because a fault hits it or the control plane.
Impairments hindrances_of(const JudgedRun& run, std::string_view process);
/// The end of each outage of the API, in which real servers start, for the API's probes. An outage counts only if it touches one of the
/// causes, or the time `lingers` after it: an outage never excuses itself.
Impairments starts_of_real_api_servers(const JudgedRun& run, const Impairments& causes, Duration lingers);

namespace impairment {
extern const ImpairmentKind api_hit, api_stopped, api_outage, api_impaired, control_plane_impaired, node_unreachable, node_lost,
    packets_spoiled, time_skipped;
}

}  // namespace skidpad::check
