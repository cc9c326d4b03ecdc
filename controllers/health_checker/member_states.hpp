/// @file member_states.hpp
/// Who reports on each member, and which state follows from the reports (behaviours H2, H4, H9 and H11). Pure.
/// Promise: a member becomes unhealthy only by the reports of agents, never by their silence.
#pragma once

#include "controllers/health_checker/service.hpp"

namespace skidpad::controllers::health_checker {

inline constexpr std::size_t reporters_max = 3;

/// Brings the members of the status in line with the subjects, and counts them.
void update_members(Service& service, const Hosts& hosts, Moment& moment);

/// Whether a member counts for the quorum: it is healthy, it runs, and a reporter's latest check of it has succeeded.
bool is_surely_healthy(const Member& member, const Subject& subject);
/// Whether the current reporters find the member down. Its state does not show that: an unhealthy member stays unhealthy while its
/// reporters change or are gone.
bool is_surely_down(const Member& member, const Subject& subject, const health::Spec& spec, Moment& moment);
bool is_host_lost(const Hosts& hosts, const std::string& node);
std::string_view to_text(HostState state);
/// How long a reporter may take to reach a threshold.
Duration verdict_time(const health::Spec& spec);

}  // namespace skidpad::controllers::health_checker
