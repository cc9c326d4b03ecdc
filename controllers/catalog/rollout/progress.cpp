#include "controllers/catalog/rollout/progress.hpp"

namespace skidpad::controllers::catalog {
namespace {

std::set<std::string> names_in_list(const Json& list) {
  std::set<std::string> names;
  for (const Json& name : list) {
    if (name.is_string()) names.insert(name.get<std::string>());
  }
  return names;
}

}  // namespace

RolloutProgress progress_from_json(const Json& json) {
  const auto count = [&json](const char* key) { return static_cast<std::size_t>(runtime::integer_at(json, {"batch", key})); };
  return {.goal = runtime::text_at(json, {"goal"}),
          .step = runtime::text_at(json, {"step"}),
          .batch = {count("number"), names_in_list(runtime::list_at(json, {"batch", "nodes"})), count("passed")},
          .touched = names_in_list(runtime::list_at(json, {"touched"})),
          .topology = runtime::find(json, {"topologyBefore"}),
          .stall = runtime::text_at(json, {"stall"})};
}

Json to_json(const RolloutProgress& progress) {
  Json json = {{"goal", progress.goal}, {"step", progress.step}, {"touched", progress.touched}};
  if (progress.batch.number > 0) {
    json["batch"] = {{"number", progress.batch.number}, {"nodes", progress.batch.nodes}, {"passed", progress.batch.passed}};
  }
  if (!progress.topology.is_null()) json["topologyBefore"] = progress.topology;
  if (!progress.stall.empty()) json["stall"] = progress.stall;
  return json;
}

}  // namespace skidpad::controllers::catalog
