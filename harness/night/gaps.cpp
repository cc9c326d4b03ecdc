#include "harness/night/gaps.hpp"

#include <algorithm>

namespace skidpad::night {
namespace {

/// Earlier releases merged parts without recording which ones. If nothing is excluded, the matrix still shows how many cells there must be.
std::size_t least_cell_count(const Json& matrix) {
  if (!runtime::find(matrix, {"exclude"}).empty()) return 0;
  const auto size_of = [&matrix](const char* key) { return std::max<std::size_t>(1, runtime::find(matrix, {key}).size()); };
  const Json& topologies = runtime::list_at(matrix, {"topologies"});
  // A scenario's own topology may equal one of the named ones.
  const auto named =
      std::count_if(topologies.begin(), topologies.end(), [](const Json& one) { return runtime::text_at(one, {"type"}) != "own"; });
  return runtime::find(matrix, {"scenario_sha256"}).size() * size_of("releases") * size_of("drivers") * size_of("profiles") *
         size_of("seeds") * std::max<std::size_t>(1, named);
}

/// A night may have been sharded in two ways. Returns the missing parts of the sharding that lacks the fewest.
std::vector<Shard> missing_parts(const std::set<Shard>& parts) {
  std::set<std::uint32_t> counts;
  for (const Shard& part : parts) counts.insert(part.count);
  std::optional<std::vector<Shard>> fewest;
  for (const std::uint32_t count : counts) {
    std::vector<Shard> missing;
    for (std::uint32_t index = 1; index <= count; ++index) {
      if (!parts.contains({index, count})) missing.push_back({index, count});
    }
    if (!fewest || missing.size() < fewest->size()) fewest = std::move(missing);
  }
  return fewest.value_or(std::vector<Shard>());
}

}  // namespace

bool is_undivided(const NightHeader& header) {
  return !header.shard && header.parts.empty() && header.cells.size() >= least_cell_count(header.matrix);
}

std::vector<std::string> gaps_of(const NightHeader& header, const std::vector<Cell>& not_run) {
  if (header.shard) return {};
  std::vector<std::string> gaps;
  for (const Shard& part : missing_parts(header.parts)) gaps.push_back("part " + part.text() + " is missing");
  if (const std::size_t least = least_cell_count(header.matrix); gaps.empty() && header.cells.size() < least) {
    gaps.push_back("a part is missing: the night lists " + std::to_string(header.cells.size()) + " runs, and its matrix has at least " +
                   std::to_string(least));
  }
  std::set<std::uint32_t> counts;
  for (const Shard& part : header.parts) counts.insert(part.count);
  std::set<Shard> unfinished;
  for (const Cell& cell : not_run) {
    for (const std::uint32_t count : counts) unfinished.insert(shard_of(cell, count));
  }
  for (const Shard& part : unfinished) {
    if (part.count > 1 && header.parts.contains(part)) gaps.push_back("part " + part.text() + " has not ended");
  }
  return gaps;
}

}  // namespace skidpad::night
