#include "harness/night/cell.hpp"

#include "harness/language/values.hpp"
#include "harness/night/night_format.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::night {
namespace {

std::string text_of(const Json& object, const char* key) {
  const auto found = object.find(key);
  if (found == object.end() || found->is_null()) return "";
  if (!found->is_string()) throw UsageError(std::string(key) + ": is no text; expected text or null");
  return found->get<std::string>();
}

Json text_or_null(const std::string& text) { return text.empty() ? Json() : Json(text); }

}  // namespace

Cell without_seed(Cell cell) {
  cell.seed = 0;
  return cell;
}

std::string folder_name(const Cell& cell, unsigned attempt) {
  std::string name = cell.scenario;
  for (const std::string* part : {&cell.release, &cell.topology, &cell.driver, &cell.profile}) {
    if (!part->empty()) name += "_" + *part;
  }
  name += "_seed-" + std::to_string(cell.seed);
  return attempt > 1 ? name + "_attempt-" + std::to_string(attempt) : name;
}

std::string describe(const Cell& cell) {
  std::string text = cell.scenario;
  for (const std::string* part : {&cell.release, &cell.topology, &cell.driver, &cell.profile}) {
    if (!part->empty()) text += " " + *part;
  }
  return text + " seed " + std::to_string(cell.seed);
}

Json to_json(const Cell& cell) {
  return {{"scenario", cell.scenario},
          {"driver", cell.driver},
          {"release", text_or_null(cell.release)},
          {"topology", text_or_null(cell.topology)},
          {"profile", text_or_null(cell.profile)},
          {"seed", cell.seed}};
}

Cell cell_from(const Json& object) {
  if (!object.is_object()) throw UsageError("is not an object; expected a cell");
  Cell cell{text_of(object, "scenario"), text_of(object, "driver"),  text_of(object, "release"),
            text_of(object, "topology"), text_of(object, "profile"), 0};
  if (cell.scenario.empty()) throw UsageError("scenario: is missing; expected a name");
  if (cell.driver.empty()) throw UsageError("driver: is missing; expected a driver");
  const auto seed = object.find("seed");
  if (seed == object.end() || !seed->is_number_unsigned()) throw UsageError("seed: is missing or no whole number; expected one from 0 on");
  cell.seed = seed->get<std::uint64_t>();
  return cell;
}

bool Shard::has(const Cell& cell) const { return shard_of(cell, count).index == index; }

Shard shard_of(const Cell& cell, std::uint32_t count) {
  if (count == 1) return {};
  std::string key;
  for (const std::string* part : {&cell.scenario, &cell.driver, &cell.release, &cell.topology, &cell.profile}) key += *part + '\n';
  const runtime::Sha256 digest = runtime::sha256(key + std::to_string(cell.seed));
  std::uint64_t number = 0;
  for (std::size_t i = 0; i < 8; ++i) number = number << 8 | digest[i];
  return {static_cast<std::uint32_t>(number % count) + 1, count};
}

Shard parse_shard(std::string_view text) {
  const std::size_t slash = text.find('/');
  if (slash != std::string_view::npos) {
    const auto index = language::parse_count(text.substr(0, slash)), count = language::parse_count(text.substr(slash + 1));
    if (index.value && count.value && *index.value >= 1 && *index.value <= *count.value && *count.value <= shards_max) {
      return {*index.value, *count.value};
    }
  }
  throw UsageError("--shard: " + language::in_quotes(text) + " is not a shard; expected one such as 2/8, from 1/8 to 8/8");
}

}  // namespace skidpad::night
