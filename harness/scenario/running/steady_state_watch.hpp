/// @file steady_state_watch.hpp
/// Checks whether a scenario's steady state holds, and records when that changes.
#pragma once

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

class SteadyStateWatch {
 public:
  explicit SteadyStateWatch(RunContext& run) : run_(run) {}

  /// Waits until the conditions have held without a break for the asked time. False when `due` came first.
  Task<bool> reach(Instant due) { return hold("before", due, {}); }
  /// The same after the faults. It does not succeed before the faults have had time to take effect and `healed` says that none is left to
  /// heal.
  /// @param given_up  after this time, the first check that fails ends the wait
  Task<bool> regain(Instant due, std::function<bool()> healed, Instant given_up);
  /// The same for the final recovery. The steady state must be back by `due`, and the watch continues beyond `due` for as long as it takes
  /// to confirm that.
  Task<bool> regain_for_good(Instant due, std::function<bool()> healed, Instant given_up);
  /// Records the state after a fault while the next fault waits. Runs until it is stopped.
  Task<void> look_on();
  /// What does not hold now, for people; "" if everything does.
  std::string missing() const;
  /// The observed values of the probe conditions that do not hold now.
  std::map<std::string, std::string> failing_probes() const;
  Duration felt_within() const;

 private:
  static bool all_hold(const std::vector<Condition>& conditions);
  static void require(std::vector<Condition>& conditions, const char* name, const std::optional<Amount>& wanted, Health health,
                      std::size_t given_up = 0);
  std::vector<Condition> look() const;
  Condition look_at_probes(Ratio least) const;
  Task<void> require_fresh_view(std::vector<Condition>& conditions);
  Json status() const;
  void tell(const char* stage, const std::vector<Condition>& conditions);
  Task<bool> hold(const char* stage, Instant due, std::function<bool()> enough, Instant given_up = Instant::max());
  void watch_for_outage();

  RunContext& run_;
  std::size_t nodes_given_up_ = 0;  ///< none before the faults
  std::size_t api_servers_ = 0;  ///< how many were ready at the last check
  Instant api_seen_at_{};  ///< the last check at which an API server was ready
  Instant api_back_at_{};  ///< since when an API server has been ready
  Instant confirmed_by_{};  ///< until then a steady state that holds is watched beyond its due time
  Instant noticed_from_{};  ///< since when the control plane has been able to notice a silent node
};

}  // namespace skidpad::scenario
