#include "harness/client/machines/shortage.hpp"

#include <algorithm>

#include "harness/client/machines/json_reader.hpp"
#include "harness/client/machines/link_rule.hpp"

namespace skidpad::client::machines {

namespace {

constexpr std::pair<Supply, std::string_view> supply_words[] = {
    {Supply::names, "names"},
    {Supply::processors, "processors"},
    {Supply::memory, "memory"},
    {Supply::registry, "registry"},
    {Supply::container_runtime, "container_runtime"},
};

}  // namespace

std::string_view word_of(Supply supply) {
  for (const auto& [value, word] : supply_words) {
    if (value == supply) return word;
  }
  return "";
}

bool is_host(std::string_view text) {
  const auto is_good = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '.';
  };
  return !text.empty() && text.size() <= 253 && text.front() != '-' && text.front() != '.' && text.back() != '.' &&
         std::all_of(text.begin(), text.end(), is_good);
}

Json to_json(const Shortage& shortage) {
  Json json{{"of", word_of(shortage.of)},
            {"share", std::to_string(shortage.share.numerator) + "/" + std::to_string(shortage.share.denominator)}};
  if (!shortage.registry.empty()) json["registry"] = shortage.registry;
  return json;
}

runtime::Result<Shortage> shortage_from_json(const Json& json) {
  JsonReader reader(json, "");
  Shortage shortage;
  const std::string of = reader.text("of", true);
  const auto* found = std::find_if(std::begin(supply_words), std::end(supply_words), [&of](const auto& word) { return word.second == of; });
  if (found == std::end(supply_words)) reader.refuse("of", "names, processors, memory, registry or container_runtime");
  else shortage.of = found->first;
  if (const std::string share = reader.text("share"); !share.empty()) {
    const auto parsed = parse_ratio(share);
    if (!parsed || parsed.value().numerator == 0) reader.refuse("share", "a share such as \"9/10\"");
    else shortage.share = parsed.value();
  }
  shortage.registry = reader.text("registry");
  if (shortage.of == Supply::registry && !is_host(shortage.registry)) reader.refuse("registry", "a host name or an IPv4 address");
  TRY(reader.finish());
  return shortage;
}

Json to_json(const ObservedShortage& observation) { return {{"felt", observation.felt}, {"evidence", observation.evidence}}; }

runtime::Result<ObservedShortage> observed_shortage_from_json(const Json& json) {
  JsonReader reader(json, "");
  ObservedShortage observation;
  observation.felt = reader.boolean("felt", false);
  observation.evidence = reader.text("evidence");
  TRY(reader.finish());
  return observation;
}

}  // namespace skidpad::client::machines
