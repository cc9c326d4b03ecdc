#include "harness/operators/baseline/combinations.hpp"

#include "harness/check/describe.hpp"
#include "harness/check/short_digest.hpp"

namespace skidpad::operators {
namespace {

using Combination = std::multiset<std::pair<std::string, std::string>>;

bool is_steady_path(const LearnedObjects& learned, const std::string& path) {
  return learned.paths.contains(path) && learned.paths.at(path).most == 0 && !path.ends_with(".observedGeneration");
}

std::vector<Combination> combinations_in(const PlainObjects& like, const std::string& group, const LearnedObjects& learned) {
  std::vector<Combination> all;
  if (!like.members.contains(group)) return all;
  for (const auto& [begin, end] : like.members.at(group)) {
    Combination& one = all.emplace_back();
    for (const auto& [path, value] : std::span(like.in_order).subspan(begin, end - begin)) {
      if (is_steady_path(learned, path)) one.emplace(path, with_items_sorted({value}).front());
    }
  }
  std::erase(all, Combination());
  return all;
}

std::string digest_of_combination(const Combination& one) {
  return check::short_digest_of(Json(one).dump(-1, ' ', false, Json::error_handler_t::replace));
}

std::vector<std::string> sorted_digests(const std::vector<Combination>& all) {
  std::vector<std::string> digests;
  std::ranges::transform(all, std::back_inserter(digests), digest_of_combination);
  std::ranges::sort(digests);
  return digests;
}

/// Describes a combination that undisturbed runs lack, by the values that distinguish it from the other combinations.
std::string unusual_combination(const std::vector<Combination>& all, const std::vector<std::string>& expected, const std::string& group) {
  constexpr std::size_t value_size_max = 40;
  const std::vector<std::string> digests = sorted_digests(all);
  std::vector<std::string> further, values;
  std::ranges::set_difference(digests, expected, std::back_inserter(further));
  if (further.empty()) return "fewer";
  for (const auto& entry : *std::ranges::find(all, further.front(), digest_of_combination)) {
    const auto has_it = [&entry](const Combination& other) { return other.contains(entry); };
    const std::string name = entry.first.starts_with(group + ".") ? entry.first.substr(group.size() + 1) : entry.first;
    if (!std::ranges::all_of(all, has_it)) values.push_back(name + "=" + entry.second.substr(0, value_size_max));
  }
  return check::listed(values, 4);
}

}  // namespace

void learn_combinations(const std::vector<PlainObjects*>& runs, LearnedObjects& learned) {
  if (runs.size() < 2) return;
  for (const auto& entry : runs.front()->members) {
    if (entry.second.size() < 2) continue;
    const auto digests_in = [&](const PlainObjects* like) { return sorted_digests(combinations_in(*like, entry.first, learned)); };
    const std::vector<std::string> digests = digests_in(runs.front());
    if (digests.empty() || digests.front() == digests.back()) continue;
    if (std::ranges::all_of(runs, [&](const PlainObjects* like) { return digests_in(like) == digests; })) {
      learned.combinations[entry.first] = digests;
    }
  }
}

void add_swapped_values(std::vector<Difference>& found, const std::string& object, const LearnedObjects& expected,
                        const PlainObjects& like) {
  const auto has_its_values = [&](const auto& entry) {
    return !is_steady_path(expected, entry.first) ||
           (like.paths.contains(entry.first) && with_items_sorted(like.paths.at(entry.first)) == with_items_sorted(entry.second.values));
  };
  if (!like.is_written || expected.combinations.empty() || !std::ranges::all_of(expected.paths, has_its_values)) return;
  // The innermost list first.
  for (auto group = expected.combinations.rbegin(); group != expected.combinations.rend(); ++group) {
    const std::vector<Combination> all = combinations_in(like, group->first, expected);
    if (sorted_digests(all) == group->second) continue;
    found.push_back({object, group->first.empty() ? "(values)" : group->first, "never so combined",
                     "one with " + unusual_combination(all, group->second, group->first)});
    return;
  }
}

}  // namespace skidpad::operators
