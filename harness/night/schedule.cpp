#include "harness/night/schedule.hpp"

#include <algorithm>
#include <utility>

#include "harness/runtime/assert.hpp"

namespace skidpad::night {
namespace {

bool is_simulated(const Cell& cell) { return cell.driver == "sim"; }

}  // namespace

Schedule::Schedule(std::vector<Cell> cells, ScheduleOptions options) : options_(options) {
  std::map<Cell, std::size_t> groups;
  for (Cell& cell : cells) {
    const std::size_t group = groups.emplace(without_seed(cell), groups.size()).first->second;
    const bool is_new = index_.emplace(cell, cells_.size()).second;
    ASSERT(is_new);
    cells_.push_back(State{std::move(cell), group});
  }
  groups_.resize(groups.size());
}

std::optional<Schedule::Next> Schedule::begin_next(bool simulated) {
  std::size_t& first = first_open_[simulated ? 1 : 0];
  bool all_before = true;
  for (std::size_t i = first; i < cells_.size(); ++i) {
    State& state = cells_[i];
    const bool is_closed = is_simulated(state.cell) != simulated || state.is_done || is_spared(i);
    if (all_before && is_closed) first = i + 1;
    if (is_closed) continue;
    all_before = false;
    if (state.is_running) continue;
    state.is_running = true;
    return Next{i, state.attempts + 1};
  }
  return std::nullopt;
}

bool Schedule::settles(const State& state, const RunResult& result) const {
  if (result.verdict == check::Verdict::pass || result.verdict == check::Verdict::not_applicable) return true;
  const bool was_judged = result.run_seconds.has_value();
  return (is_simulated(state.cell) && was_judged) || state.attempts > options_.retries;
}

void Schedule::add(const RunResult& result) {
  const auto found = index_.find(result.cell);
  if (found == index_.end()) return;
  State& state = cells_[found->second];
  state.is_running = false;
  state.attempts = std::max(state.attempts, result.attempt);
  const bool was_done = std::exchange(state.is_done, state.is_done || settles(state, result));
  Group& group = groups_[state.group];
  const bool was_decided = group.is_decided();
  (result.verdict == check::Verdict::not_applicable ? group.has_not_applied : group.has_applied) = true;
  group.has_failed = group.has_failed || (!was_done && state.is_done && result.verdict == check::Verdict::fail);
  if (was_decided && !group.is_decided()) first_open_[0] = first_open_[1] = 0;  // the skipped cells are needed again
}

void Schedule::take_back(Next next) { cells_[next.cell].is_running = false; }

bool Schedule::is_done(std::size_t cell) const { return cells_[cell].is_done || is_spared(cell); }

/// A run that has started is allowed to finish.
bool Schedule::is_spared(std::size_t cell) const {
  const State& state = cells_[cell];
  return !state.is_done && !state.is_running && options_.stop_early && groups_[state.group].is_decided();
}

std::size_t Schedule::done_count() const {
  std::size_t count = 0;
  for (std::size_t i = 0; i < cells_.size(); ++i) count += is_done(i);
  return count;
}

std::size_t Schedule::spared_count() const {
  std::size_t count = 0;
  for (std::size_t i = 0; i < cells_.size(); ++i) count += is_spared(i);
  return count;
}

std::vector<std::size_t> Schedule::open_cells() const {
  std::vector<std::size_t> open;
  for (std::size_t i = 0; i < cells_.size(); ++i) {
    if (!is_done(i)) open.push_back(i);
  }
  return open;
}

}  // namespace skidpad::night
