#include "controllers/common/batch_gate.hpp"

#include <algorithm>

#include "harness/client/kubernetes/selector.hpp"
#include "harness/client/machines/template_flags.hpp"

namespace skidpad::controllers {

using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

std::string why_not_healthy(const Json& check, const std::string& name, const std::string& uid, const Json& containers) {
  if (check.is_null()) return "has no HealthCheck yet";
  const std::string by = " by HealthCheck " + client::name_of(check) + " on port " + std::to_string(integer_at(check, {"spec", "port"}));
  const std::string unchecked = "has not been checked" + by;
  if (integer_at(check, {"status", "observedGeneration"}) < integer_at(check, {"metadata", "generation"})) return unchecked;
  for (const Json& member : list_at(check, {"status", "members"})) {
    if (text_at(member, {"name"}) != name || (!uid.empty() && text_at(member, {"uid"}) != uid)) continue;
    if (const std::string state = text_at(member, {"state"}); state != "healthy") return "is " + state + by;
    const auto is_checked = [&member](const Json& container) {
      return text_at(container, {"containerID"}).ends_with(text_at(member, {"instance"}));
    };
    return containers.empty() || std::any_of(containers.begin(), containers.end(), is_checked) ? "" : unchecked;
  }
  return unchecked;
}

TemplateOrder template_order_of(const Json& cluster_version) {
  TemplateOrder order;
  const auto parsed = runtime::parse_json(client::annotation(cluster_version, template_order_annotation));
  if (!parsed) return order;
  order.version = text_at(parsed.value(), {"version"});
  for (const Json& gate : list_at(parsed.value(), {"gates"})) {
    const auto span = [&gate](const char* key) {
      return std::chrono::milliseconds(std::clamp<std::int64_t>(integer_at(gate, {key}), 0, INT32_MAX));
    };
    order.gates[text_at(gate, {"release"})].push_back({text_at(gate, {"component"}), runtime::find(gate, {"nodes"}),
                                                       client::machines::flags_in(list_at(gate, {"flags"})), text_at(gate, {"check"}),
                                                       span("intervalMillis"), span("patienceMillis")});
  }
  for (const auto& [component, scale] : runtime::find(parsed.value(), {"scales"}).items()) {
    if (scale.is_number_integer()) order.scales[component] = scale.get<std::size_t>();
  }
  return order;
}

std::string to_annotation(const TemplateOrder& order) {
  const std::chrono::milliseconds millisecond(1);
  Json json = {{"version", order.version}, {"gates", Json::array()}};
  for (const auto& [release, gates] : order.gates) {
    for (const ComponentGate& gate : gates) {
      json["gates"].push_back({{"release", release},
                               {"component", gate.component},
                               {"nodes", gate.nodes},
                               {"flags", gate.flags},
                               {"check", gate.check},
                               {"intervalMillis", gate.interval / millisecond},
                               {"patienceMillis", gate.patience / millisecond}});
    }
  }
  for (const auto& [component, scale] : order.scales) json["scales"][component] = scale;
  return json.dump();
}

bool selects_labels(const Json& label_selector, const Json& object) {
  const auto selector = client::Selector::from_label_selector(label_selector);
  return selector && selector.value().matches(client::labels_of(object));
}

}  // namespace skidpad::controllers
