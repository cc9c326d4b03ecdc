/// @file schedule.hpp
/// Decides what a night runs next, given the results so far. Pure: it starts nothing and reads no clock.
/// Promise: the same results lead to the same next run, whether they are new or were read from a night that was killed.
/// A cell is done when an attempt passed or does not apply, or when its retries are used up. On `sim` a verdict is final: the same seed
/// gives the same run. Cells that differ only in their seed share one verdict. Once one of them has finally failed, or all so far are not
/// applicable, no other is started.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "harness/night/run_result.hpp"

namespace skidpad::night {

struct ScheduleOptions {
  std::uint32_t retries = 0;
  bool stop_early = true;
};

class Schedule {
 public:
  /// @param cells  distinct, in the order in which they are to run
  Schedule(std::vector<Cell> cells, ScheduleOptions options);

  struct Next {
    std::size_t cell = 0;  ///< its index
    unsigned attempt = 1;
  };
  /// The next cell among those on `sim`, or among the others. None: nothing is left, or the rest waits for runs in progress.
  std::optional<Next> begin_next(bool simulated);
  /// A run has ended. Results of cells that are not wanted are ignored.
  void add(const RunResult& result);
  /// The run was started, but its result will never be known.
  void take_back(Next next);

  bool is_done(std::size_t cell) const;
  /// Not run, since another seed decided the verdict.
  bool is_spared(std::size_t cell) const;
  std::size_t done_count() const;     ///< spared ones included
  std::size_t spared_count() const;
  /// The cells that are not done, whether started or not.
  std::vector<std::size_t> open_cells() const;
  const Cell& cell(std::size_t index) const { return cells_[index].cell; }
  std::size_t size() const { return cells_.size(); }

 private:
  struct State {
    Cell cell;
    std::size_t group = 0;   ///< the group of cells that differ only in their seed
    unsigned attempts = 0;   ///< finished attempts
    bool is_running = false;
    bool is_done = false;
  };
  struct Group {
    bool has_failed = false;
    bool has_applied = false;
    bool has_not_applied = false;
    /// A seed that is not applicable does not decide the group if another seed was applicable.
    bool is_decided() const { return has_failed || (has_not_applied && !has_applied); }
  };
  bool settles(const State& state, const RunResult& result) const;

  ScheduleOptions options_;
  std::vector<State> cells_;
  std::map<Cell, std::size_t> index_;
  std::vector<Group> groups_;
  std::size_t first_open_[2] = {0, 0};  ///< all cells before this index are done or running; indexed by `simulated`
};

}  // namespace skidpad::night
