#include "harness/fault/chosen_calls.hpp"

#include <algorithm>

namespace skidpad::fault {
namespace {

constexpr std::uint32_t count_max = 1'000'000;
constexpr std::string_view verbs[] = {"get", "list", "watch", "create", "update", "patch", "delete", "deletecollection"};

/// "patch nodes, create pods/eviction" -> both
std::vector<std::string_view> calls_in(std::string_view text) {
  std::vector<std::string_view> calls;
  for (std::size_t comma = text.find(','); comma != std::string_view::npos; comma = text.find(',')) {
    calls.push_back(text.substr(0, comma));
    text.remove_prefix(std::min(text.find_first_not_of(' ', comma + 1), text.size()));
  }
  calls.push_back(text);
  return calls;
}

bool is_name(std::string_view text) {
  return !text.empty() && text.find_first_not_of("-.abcdefghijklmnopqrstuvwxyz0123456789") == std::string_view::npos;
}

bool is_call(std::string_view call) {
  const std::size_t space = call.find(' '), slash = call.find('/');
  if (space == std::string_view::npos || std::ranges::find(verbs, call.substr(0, space)) == std::end(verbs)) return false;
  if (slash == std::string_view::npos) return is_name(call.substr(space + 1));
  return is_name(call.substr(space + 1, slash - space - 1)) && is_name(call.substr(slash + 1));
}

language::TextRule calls_rule() {
  return {"^(?:(?:get|list|watch|create|update|patch|delete|deletecollection) [-.a-z0-9]+(?:/[-.a-z0-9]+)?(?:, *(?!$)|$))+$",
          [](std::string_view text) { return std::ranges::all_of(calls_in(text), is_call); },
          "verbs of the API with their resources, in lower case, such as \"patch nodes, create pods/eviction\""};
}

}  // namespace

std::vector<Key> with_keys_to_choose_calls(std::vector<Key> keys) {
  keys.push_back({calls_key, Need::optional,
                  "only these calls are affected, given as verb and resource: `patch nodes, create pods/eviction, update "
                  "databases.example.com/status`. The group is optional. A resource that the cluster does not serve is refused",
                  calls_rule()});
  keys.push_back(
      {skip_key, Need::optional, "number of matching calls that pass before the first is affected", language::CountRule{1, count_max}});
  keys.push_back({times_key, Need::optional,
                  "maximum number of affected calls. API servers share their counts once a second, so it can be exceeded",
                  language::CountRule{1, count_max}});
  return keys;
}

std::string_view first_choice_of_calls(const language::Settings& settings) {
  for (const std::string_view key : {calls_key, skip_key, times_key}) {
    if (settings.has(key)) return key;
  }
  return "";
}

std::vector<std::string> called_resources(const language::Settings& settings) {
  std::vector<std::string> resources;
  if (const std::string text = settings.text(calls_key); !text.empty()) {
    for (const std::string_view call : calls_in(text)) resources.emplace_back(call.substr(call.find(' ') + 1));
  }
  return resources;
}

Json with_chosen_calls(Json order, const language::Settings& settings) {
  if (const std::string text = settings.text(calls_key); !text.empty()) {
    for (const std::string_view call : calls_in(text)) order["calls"].push_back(std::string(call));
  }
  if (const auto skip = settings.count(skip_key)) order["skip"] = *skip;
  if (const auto times = settings.count(times_key)) order["times"] = *times;
  return order;
}

}  // namespace skidpad::fault
