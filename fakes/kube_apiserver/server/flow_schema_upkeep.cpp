#include "fakes/kube_apiserver/server/flow_schema_upkeep.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::text_at;
using namespace std::chrono_literals;

constexpr const char* manager = "api-priority-and-fairness-config-consumer-v1";

/// The server applies its condition, and so owns it.
void own_condition(Json& schema, const std::string& now) {
  Json& entries = schema["metadata"]["managedFields"];
  if (!entries.is_array()) entries = Json::array();
  for (Json& entry : entries) {
    if (text_at(entry, {"manager"}) != manager) continue;
    entry["time"] = now;
    return;
  }
  Json fields = {{".", Json::object()}};
  for (const char* field : {"lastTransitionTime", "message", "reason", "status", "type"}) {
    fields[std::string("f:") + field] = Json::object();
  }
  Json entry = {{"manager", manager}, {"operation", "Apply"},     {"apiVersion", "flowcontrol.apiserver.k8s.io/v1"},
                {"time", now},        {"fieldsType", "FieldsV1"}, {"subresource", "status"}};
  entry["fieldsV1"]["f:status"]["f:conditions"]["k:{\"type\":\"Dangling\"}"] = std::move(fields);
  entries.insert(entries.begin(), std::move(entry));
}

}  // namespace

bool say_whether_dangling(Json& schema, bool level_exists, const std::string& now) {
  const std::string level = text_at(schema, {"spec", "priorityLevelConfiguration", "name"});
  const std::string message = "This FlowSchema references the PriorityLevelConfiguration object named " + in_quotes(level) +
                              (level_exists ? " and it exists" : " but there is no such object");
  const Json& conditions = runtime::list_at(schema, {"status", "conditions"});
  if (!conditions.empty() && text_at(conditions[0], {"message"}) == message) return false;
  Json condition = {{"type", "Dangling"},
                    {"status", level_exists ? "False" : "True"},
                    {"lastTransitionTime", now},
                    {"reason", level_exists ? "Found" : "NotFound"},
                    {"message", message}};
  schema["status"]["conditions"] = Json::array({std::move(condition)});
  own_condition(schema, now);
  return true;
}

Task<void> FlowSchemaUpkeep::keep() {
  const std::string schemas = "/registry/flowschemas/";
  EventStream& events = context_.store.stream(schemas);
  for (;;) {
    const std::uint64_t position = events.end_position();
    bool failed = false;
    for (const ObjectPtr& schema : context_.store.cached_list(schemas)) {
      const std::string now = context_.now_text();
      const bool exists = context_.store.cached("/registry/prioritylevelconfigurations/" +
                                                text_at(schema->value(), {"spec", "priorityLevelConfiguration", "name"})) != nullptr;
      Json wanted = schema->value();
      if (!runtime::find(wanted, {"metadata", "deletionTimestamp"}).is_null() || !say_whether_dangling(wanted, exists, now)) continue;
      Mutation mutation = [&](const ObjectPtr& present) -> Change {
        if (!present) throw not_found(*find_built_in("flowcontrol.apiserver.k8s.io", "v1", "flowschemas"), std::string(schema->name()));
        Json next = present->value();
        (void)say_whether_dangling(next, exists, now);
        return Change(std::move(next));
      };
      WriteExtras extras;
      try {
        (void)co_await context_.store.update(schema->key(), std::move(mutation), std::move(extras));
      } catch (const ApiError&) {  // gone, or no etcd at the moment
        failed = true;
      }
    }
    if (failed) {
      co_await context_.runtime.sleep_for(1s);
    } else if (events.end_position() == position) {
      co_await events.changed().wait();
    }
  }
}

}  // namespace skidpad::fakes::kube_apiserver
