/// @file data_account.hpp
/// What happened to the writes to the user's store: which were acknowledged, and what each replica had at the end. It reports no
/// violations.
/// Cost: sorting the writes once for each replica.
#pragma once

#include "harness/check/observed.hpp"
#include "harness/history/data_events.hpp"

namespace skidpad::check {

struct LostWrite {
  std::int64_t value = 0;
  Duration acknowledged{};
  std::string client;
};

/// Each list is sorted.
struct ReplicaValues {
  std::string replica;
  std::vector<std::int64_t> missing;     ///< another replica has them
  std::vector<std::int64_t> unexpected;  ///< no client added them, or its request had no effect
  std::vector<std::int64_t> duplicated;
};

struct DataAccount {
  history::DataBegan began;
  std::optional<Duration> ended;
  std::size_t attempted = 0, acknowledged = 0;  ///< writes
  std::vector<Interval> gaps;                   ///< without an acknowledged write, beyond the clients' usual pace
  bool is_last_gap_open = false;

  // The following fields apply to a set.
  std::vector<ReplicaValues> replicas;                       ///< the replicas that were read at the end
  std::vector<std::pair<std::string, std::string>> unread;  ///< the others, each with the error
  std::vector<LostWrite> lost;                               ///< none of `replicas` has them; in order of time
  std::vector<std::int64_t> lost_from_before;  ///< the store had them before the run, and none of `replicas` has them now
  std::string output_of_lost;                                ///< the output of a lost write, if no kept write had similar output

  /// "764 writes acknowledged, 185 lost"
  std::string tally() const;
};

/// An `add`, a `put`, or a `cas` unless its comparison is known to have failed.
bool is_data_write(const history::Operation& operation);
/// When each acknowledged write returned, in order.
std::vector<Duration> data_acknowledgements(const Observed& run);

/// None if no client began. Throws history::BadEvent.
std::optional<DataAccount> data_account_of(const Observed& run);

}  // namespace skidpad::check
