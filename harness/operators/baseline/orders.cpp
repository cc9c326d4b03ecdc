#include "harness/operators/baseline/orders.hpp"

#include "harness/check/short_digest.hpp"
#include "harness/operators/baseline/ignored_fields.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::operators {
namespace {

using Sequences = std::map<std::string, std::vector<std::string>>;

/// The order of the values that do not vary, by path. Named items are matched by name, so their order is ignored, except for init
/// containers, which run in order.
Sequences steady_sequences(const PlainObjects& like, const LearnedObjects& learned) {
  std::map<std::string, std::vector<std::string>> steady;
  Sequences all;
  for (const auto& [path, value] : like.in_order) {
    if (path.starts_with("status.") || path.starts_with("metadata.") || !learned.paths.contains(path)) continue;
    if (!steady.contains(path)) steady[path] = with_items_sorted(learned.paths.at(path).values);
    if (!std::ranges::binary_search(steady.at(path), with_items_sorted({value}).front())) continue;
    const std::size_t list_end = path.rfind('[');
    all[path.ends_with("].name") && path.substr(0, list_end).ends_with("initContainers") ? path.substr(0, list_end) : path].push_back(
        value);
  }
  return all;
}

std::string digest_of_sequence(const std::vector<std::string>& values) { return check::short_digest_of(runtime::joined(values, "\n")); }

}  // namespace

void learn_orders(const std::string& object, const std::vector<PlainObjects*>& runs, std::span<const std::string> ignored,
                  LearnedObjects& learned) {
  const std::string resource = object.substr(0, object.find(' '));
  if (runs.size() < 2 || learned.most != 1 || !runs.front()->is_written || resource.starts_with("endpoint")) return;
  std::vector<Sequences> all;
  std::ranges::transform(runs, std::back_inserter(all), [&learned](const PlainObjects* like) { return steady_sequences(*like, learned); });
  for (const auto& entry : all.front()) {
    const std::vector<std::string>& values = entry.second;
    const auto agrees = [&entry](const Sequences& other) { return other.contains(entry.first) && other.at(entry.first) == entry.second; };
    const bool has_order = values.size() > 1 || values.front().find_first_of(",;[") != std::string::npos;
    if (has_order && std::ranges::all_of(all, agrees) && !is_ignored_field(resource + " " + entry.first + "(order)", ignored)) {
      learned.orders[entry.first] = digest_of_sequence(values);
    }
  }
}

void add_wrong_orders(std::vector<Difference>& found, const std::string& object, const LearnedObjects& expected, const PlainObjects& like) {
  constexpr std::size_t size_max = 160;
  if (!like.is_written || expected.orders.empty()) return;
  Sequences own = steady_sequences(like, expected);
  for (const auto& [path, digest] : expected.orders) {
    const bool has_all = !expected.paths.contains(path) || own[path].size() == expected.paths.at(path).values.size();
    if (has_all && digest_of_sequence(own[path]) != digest) {
      found.push_back({object, path + "(order)", "another order", '"' + runtime::joined(own[path], " | ").substr(0, size_max) + '"'});
    }
  }
}

}  // namespace skidpad::operators
