/// @file election.hpp
/// Which pod of a controller held its Lease when, and who wrote without it, from the calls alone.
/// Limits: two processes in one pod are one candidate. If the pods compete for several Leases, any of them will do.
#pragma once

#include "harness/check/conduct/call_record.hpp"

namespace skidpad::check {

struct LeaseTerm {
  std::string pod, lease;
  Interval time;  ///< until the Lease expired, was released or was taken
  Duration renewed{}, duration{};
  std::string taken_from;              ///< a pod whose Lease was far from expiring
  std::optional<Duration> noticed_by;  ///< when a correct leader knows of the end at the latest; none if it has no time for that
};

/// Those of one pod, between two of its terms.
struct WritesWithoutLease {
  const ControllerCall* first = nullptr;
  const ControllerCall* last = nullptr;
  std::size_t count = 0;
  std::optional<Duration> noticed_by;  ///< of the term before

  /// So far they fit a correct leader. Only a record that goes on beyond this time shows whether they end.
  Duration in_doubt_until() const {
    return noticed_by && last->sent() <= *noticed_by ? *noticed_by + std::chrono::seconds(3) : Duration::zero();
  }
};

struct Election {
  std::set<std::string> leases;  ///< NAMESPACE/NAME; empty if it elects no leader
  std::vector<LeaseTerm> terms;  ///< by their beginning
  std::vector<WritesWithoutLease> unleased;
  std::map<std::string, Duration> first_ballots;  ///< by pod: when it first asked for the Lease
  /// By pod: the first write before that, of those that changed nothing or had no leader beside them.
  std::map<std::string, const ControllerCall*> early_writes;
  std::vector<const ControllerCall*> certificate_writes;  ///< without the Lease

  /// "" for nobody.
  std::string leader_at(Duration time) const;
};

Election election_of(const CallRecord& controller);

/// Whether only the leader may make this call. Every replica may write Events and Leases. Webhooks' certificates have a rule of their own.
bool needs_lease(const CallRecord& controller, const ControllerCall& call);

}  // namespace skidpad::check
