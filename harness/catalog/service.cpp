#include "harness/catalog/service.hpp"

#include <algorithm>
#include <array>

#include "harness/language/values.hpp"

namespace skidpad::catalog {
namespace {

constexpr std::int64_t count_max = 1'000'000, milliseconds_max = 1'000'000'000;
constexpr std::string_view affinity_label = "io.rancher.scheduler.affinity:";

constexpr std::array<std::pair<std::string_view, UnhealthyStrategy>, 3> strategies{
    {{"none", UnhealthyStrategy::none},
     {"recreate", UnhealthyStrategy::recreate},
     {"recreateOnQuorum", UnhealthyStrategy::recreate_on_quorum}}};

std::string_view word_of(UnhealthyStrategy strategy) {
  return std::find_if(strategies.begin(), strategies.end(), [strategy](const auto& known) { return known.second == strategy; })->first;
}

/// Calls `work` with the key, value and maximum of each numeric field of a health check.
template <class Check, class Work>
void for_each_number(Check& check, Work work) {
  work("port", check.port, 65'535);
  work("interval", check.interval, milliseconds_max);
  work("response_timeout", check.response_timeout, milliseconds_max);
  work("unhealthy_threshold", check.unhealthy_threshold, count_max);
  work("healthy_threshold", check.healthy_threshold, count_max);
  work("initializing_timeout", check.initializing_timeout, milliseconds_max);
  work("reinitializing_timeout", check.reinitializing_timeout, milliseconds_max);
}

YamlValue scalar(std::string text) {
  YamlValue value;
  value.kind = YamlValue::Kind::scalar;
  value.text = std::move(text);
  return value;
}

void put_number(YamlValue& map, std::string_view key, const std::optional<std::int64_t>& number) {
  if (number) map.entries.push_back({std::string(key), {}, scalar(std::to_string(*number))});
}

/// A mapping, or a list of "key=value".
std::map<std::string, std::string> read_labels(const YamlValue& value) {
  std::map<std::string, std::string> labels;
  for (const YamlEntry& entry : value.entries) {
    const std::string text = text_of(entry.value).value_or("");
    if (value.is_map()) {
      labels[entry.key] = text;
    } else {
      const std::size_t sign = std::min(text.find('='), text.size());
      labels[text.substr(0, sign)] = text.substr(std::min(sign + 1, text.size()));
    }
  }
  return labels;
}

std::vector<std::string> words_of(std::string_view list) {
  std::vector<std::string> words;
  while (!list.empty()) {
    const std::string_view word = list.substr(0, list.find(','));
    list.remove_prefix(std::min(word.size() + 1, list.size()));
    const std::size_t begin = std::min(word.find_first_not_of(' '), word.size());
    if (begin < word.size()) words.emplace_back(word.substr(begin, word.find_last_not_of(' ') + 1 - begin));
  }
  return words;
}

Affinity read_affinity(std::string_view kind, std::string value) {
  Affinity affinity;
  const auto take = [&kind](std::string_view ending) {
    const bool is_there = kind.ends_with(ending);
    if (is_there) kind.remove_suffix(ending.size());
    return is_there;
  };
  affinity.is_negated = take("_ne");
  affinity.is_soft = take("_soft");
  if (!affinity.is_negated) affinity.is_negated = take("_ne");
  affinity.kind = kind;
  affinity.value = std::move(value);
  return affinity;
}

void read_labels_into(Service& service, const YamlValue& value) {
  for (auto& [label, text] : read_labels(value)) service.labels[label] = text;
  service.affinities.clear();
  for (const auto& [label, text] : service.labels) {
    if (label.starts_with(affinity_label)) {
      service.affinities.push_back(read_affinity(std::string_view(label).substr(affinity_label.size()), text));
    }
    if (label == "io.rancher.sidekicks") service.sidekicks = words_of(text);
    if (label == "io.rancher.scheduler.global") service.is_global = truth_of(text).value_or(false);
    if (label == "io.rancher.container.start_once") service.starts_once = truth_of(text).value_or(false);
  }
}

void read_service(const YamlValue& map, const std::string& file, const std::string& path, Service& service, Problems& problems) {
  // The other keys are Docker's, of which there are many; they are carried along as they are.
  FieldReader fields(map, file, path, problems);
  if (const std::string image = fields.text("image"); !image.empty()) service.image = image;
  if (const auto scale = fields.integer("scale", 0, count_max)) service.scale = scale;
  if (const auto retains = fields.truth("retain_ip")) service.retains_ip = *retains;
  if (const YamlValue* labels = fields.value("labels")) read_labels_into(service, *labels);
  const auto is_given = [](const YamlValue* value) { return value != nullptr && value->kind != YamlValue::Kind::null; };
  if (const YamlValue* policy = fields.value("scale_policy"); is_given(policy)) {
    service.scale_policy = read_scale_policy(*policy, file, fields.path_of("scale_policy"), problems);
  }
  if (const YamlValue* check = fields.value("health_check"); is_given(check)) {
    service.health_check = read_health_check(*check, file, fields.path_of("health_check"), problems);
  }
}

std::string seconds(std::int64_t milliseconds) {
  std::string text = std::to_string(milliseconds / 1000);
  if (milliseconds % 1000 != 0) text += "." + std::to_string(1000 + milliseconds % 1000).substr(1);
  while (text.find('.') != text.npos && text.ends_with('0')) text.pop_back();
  return text + " s";
}

}  // namespace

HealthCheck read_health_check(const YamlValue& map, const std::string& file, const std::string& path, Problems& problems) {
  FieldReader fields(map, file, path, problems);
  HealthCheck check;
  for_each_number(
      check, [&](std::string_view key, std::optional<std::int64_t>& number, std::int64_t most) { number = fields.integer(key, 0, most); });
  check.name = fields.text("name");
  check.request_line = fields.text("request_line");
  if (const std::string word = fields.text("strategy"); !word.empty()) {
    const auto known = std::find_if(strategies.begin(), strategies.end(), [&](const auto& strategy) { return strategy.first == word; });
    if (known == strategies.end()) {
      fields.complain("strategy", language::in_quotes(word) + " is no strategy; expected one of none, recreate, recreateOnQuorum");
    } else {
      check.strategy = known->second;
    }
  }
  if (const YamlValue* options = fields.value("recreate_on_quorum_strategy_config")) {
    FieldReader quorum(*options, file, fields.path_of("recreate_on_quorum_strategy_config"), problems);
    check.quorum = quorum.integer("quorum", 1, count_max);
    quorum.check_keys();
  }
  if (check.strategy == UnhealthyStrategy::recreate_on_quorum && !check.quorum) {
    fields.complain("strategy", "recreateOnQuorum needs recreate_on_quorum_strategy_config with a quorum");
  }
  if (!check.port) fields.complain("port", "is missing; expected the port that is asked");
  fields.check_keys();
  return check;
}

ScalePolicy read_scale_policy(const YamlValue& map, const std::string& file, const std::string& path, Problems& problems) {
  FieldReader fields(map, file, path, problems);
  ScalePolicy policy;
  policy.least = fields.integer("min", 0, count_max);
  policy.most = fields.integer("max", 0, count_max);
  policy.increment = fields.integer("increment", 1, count_max);
  if (policy.least && policy.most && *policy.least > *policy.most) fields.complain("min", "is more than max");
  fields.check_keys();
  return policy;
}

YamlValue to_yaml(const HealthCheck& check) {
  YamlValue map;
  map.kind = YamlValue::Kind::map;
  for_each_number(check,
                  [&](std::string_view key, const std::optional<std::int64_t>& number, std::int64_t) { put_number(map, key, number); });
  if (!check.name.empty()) map.entries.push_back({"name", {}, scalar(check.name)});
  if (!check.request_line.empty()) map.entries.push_back({"request_line", {}, scalar(check.request_line)});
  if (check.strategy) map.entries.push_back({"strategy", {}, scalar(std::string(word_of(*check.strategy)))});
  if (check.quorum) {
    YamlValue options;
    options.kind = YamlValue::Kind::map;
    put_number(options, "quorum", check.quorum);
    map.entries.push_back({"recreate_on_quorum_strategy_config", {}, std::move(options)});
  }
  return map;
}

YamlValue to_yaml(const ScalePolicy& policy) {
  YamlValue map;
  map.kind = YamlValue::Kind::map;
  put_number(map, "increment", policy.increment);
  put_number(map, "max", policy.most);
  put_number(map, "min", policy.least);
  return map;
}

void read_services(const YamlValue& compose, const std::string& file, std::vector<Service>& services, Problems& problems) {
  const YamlValue* version = compose.find_value("version");
  const bool has_sections = version != nullptr && version->is_scalar();
  const YamlValue* map = has_sections ? compose.find_value("services") : &compose;
  if (map == nullptr) return;
  for (const YamlEntry& entry : map->entries) {
    if (!map->is_map() || entry.key == ".catalog" || entry.key == "catalog" || !entry.value.is_map()) continue;
    auto service = std::find_if(services.begin(), services.end(), [&](const Service& each) { return each.name == entry.key; });
    if (service == services.end()) {
      service = services.insert(services.end(), Service());
      service->name = entry.key;
    }
    read_service(entry.value, file, (has_sections ? "services." : "") + entry.key, *service, problems);
  }
}

void check_services(const std::vector<Service>& services, const std::string& file, Problems& problems) {
  for (const Service& service : services) {
    for (const std::string& sidekick : service.sidekicks) {
      const bool is_there = std::any_of(services.begin(), services.end(), [&](const Service& each) { return each.name == sidekick; });
      if (!is_there) {
        problems.push_back({file, 0, service.name + ".labels",
                            "io.rancher.sidekicks names " + language::in_quotes(sidekick) + ", which is no service of this template"});
      }
    }
  }
}

std::string describe(const HealthCheck& check) {
  std::string text = check.request_line.empty() ? "connects to" : check.request_line.substr(0, check.request_line.rfind(" HTTP/")) + " on";
  text += " port " + std::to_string(check.port.value_or(0));
  if (check.interval) text += " every " + seconds(*check.interval);
  if (check.unhealthy_threshold) text += ", unhealthy after " + std::to_string(*check.unhealthy_threshold);
  if (check.strategy == UnhealthyStrategy::none) text += ", then left alone";
  if (check.strategy == UnhealthyStrategy::recreate) text += ", then recreated";
  if (check.strategy == UnhealthyStrategy::recreate_on_quorum) {
    text += ", then recreated while " + std::to_string(check.quorum.value_or(0)) + " are healthy";
  }
  return text;
}

std::string describe_scale(const Service& service) {
  if (service.is_global) return "every host";
  if (!service.scale_policy) return std::to_string(service.scale.value_or(1));
  const ScalePolicy& policy = *service.scale_policy;
  const std::string least = std::to_string(policy.least.value_or(1));
  return least + (policy.most ? " to " + std::to_string(*policy.most) : " or more") + ", " + std::to_string(policy.increment.value_or(1)) +
         " at a time";
}

}  // namespace skidpad::catalog
