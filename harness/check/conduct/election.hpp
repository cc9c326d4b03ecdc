/// @file election.hpp
/// Derives from a controller's calls which pod held its Lease at what time, and which pods wrote without it.
/// Limits: two processes in one pod count as one candidate. If the pods compete for several Leases, holding any of them counts.
#pragma once

#include "harness/check/conduct/call_record.hpp"

namespace skidpad::check {

struct LeaseTerm {
  std::string pod, lease;
  Interval time;  ///< until the Lease expired, was released or was taken
  Duration renewed{}, duration{};
  std::string taken_from;              ///< the previous holder, if its Lease was far from expiring
  std::optional<Duration> noticed_by;  ///< by when a correct leader notices the term's end; none if it gets no extra time
};

/// One pod's writes between two of its terms.
struct WritesWithoutLease {
  const ControllerCall* first = nullptr;
  const ControllerCall* last = nullptr;
  std::size_t count = 0;
  std::optional<Duration> noticed_by;  ///< of the previous term

  /// If the writes so far fit a correct leader, the time that the record must pass to show whether they stop. Otherwise zero.
  Duration in_doubt_until() const {
    return noticed_by && last->sent() <= *noticed_by ? *noticed_by + std::chrono::seconds(3) : Duration::zero();
  }
};

struct Election {
  std::set<std::string> leases;  ///< NAMESPACE/NAME; empty if it elects no leader
  std::vector<LeaseTerm> terms;  ///< sorted by start
  std::vector<WritesWithoutLease> unleased;
  std::map<std::string, Duration> first_ballots;  ///< by pod: when it first asked for the Lease
  /// By pod: its first write before it asked for the Lease, among those that changed nothing or happened while there was no leader.
  std::map<std::string, const ControllerCall*> early_writes;
  std::vector<const ControllerCall*> certificate_writes;  ///< without the Lease

  /// "" for nobody.
  std::string leader_at(Duration time) const;
};

Election election_of(const CallRecord& controller);

/// Whether only the leader may make this call. Every replica may write Events and Leases. Webhooks' certificates have a rule of their own.
bool needs_lease(const CallRecord& controller, const ControllerCall& call);

}  // namespace skidpad::check
