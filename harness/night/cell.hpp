/// @file cell.hpp
/// One run that a night asks for, with its folder name, its shard and its sort order.
/// Promise: names and shards depend only on the cell, so they are the same on every machine and in every release of skidpad.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "harness/runtime/json.hpp"

namespace skidpad::night {

struct Cell {
  std::string scenario;
  std::string driver;
  std::string release;   ///< of Kubernetes; "" where the cluster has its own
  std::string topology;
  std::string profile;   ///< of timers; "" where the cluster has its own
  std::uint64_t seed = 1;
  friend auto operator<=>(const Cell&, const Cell&) = default;
};

/// The cell without its seed: what a row and a column of the report are about.
Cell without_seed(Cell cell);

/// "node-loss_v1.32.13_overlapping-planes_sim_kubernetes_seed-7", and "..._attempt-2".
std::string folder_name(const Cell& cell, unsigned attempt);
/// "node-loss v1.32.13 overlapping-planes sim kubernetes seed 7"
std::string describe(const Cell& cell);

Json to_json(const Cell& cell);
/// Throws UsageError, which says what is wrong but not where.
Cell cell_from(const Json& object);

/// A part of a night: the I-th of N, both from 1.
struct Shard {
  std::uint32_t index = 1;
  std::uint32_t count = 1;
  friend auto operator<=>(const Shard&, const Shard&) = default;

  bool has(const Cell& cell) const;
  std::string text() const { return std::to_string(index) + "/" + std::to_string(count); }
};
/// Which of `count` shards has the cell.
Shard shard_of(const Cell& cell, std::uint32_t count);
/// "2/8". Throws UsageError.
Shard parse_shard(std::string_view text);

}  // namespace skidpad::night
