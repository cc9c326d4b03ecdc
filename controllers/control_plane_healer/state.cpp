#include "controllers/control_plane_healer/state.hpp"

#include "harness/client/machines/json_reader.hpp"

namespace skidpad::controllers::control_plane_healer {
namespace {

using client::machines::JsonReader;

constexpr std::int64_t stored_count_max = 1'000'000'000;

void write_time(Json& object, const char* key, std::optional<WallTime> time) {
  if (time) object[key] = runtime::format_rfc3339_micro(*time);
}

std::optional<WallTime> read_time(JsonReader& reader, const char* key) {
  const std::string text = reader.text(key);
  if (text.empty()) return std::nullopt;
  WallTime time{};
  if (!runtime::parse_rfc3339(text, time)) reader.refuse(reader.path_of(key), "an RFC 3339 time");
  return time;
}

Json write_slot(const std::string& name, const SlotRecord& slot) {
  Json json = {
      {"name", name}, {"machine", slot.machine}, {"address", slot.address}, {"generation", slot.generation}, {"labels", slot.labels}};
  json.update({{"hadNode", slot.had_node}, {"ready", slot.was_ready}, {"skip", slot.skip}, {"attempts", slot.attempts}});
  write_time(json, "unhealthySince", slot.unhealthy_since);
  write_time(json, "attemptEnded", slot.attempt_ended);
  if (!slot.refusal) return json;
  json["condition"] = {{"reason", slot.refusal->reason}, {"message", slot.refusal->message}};
  write_time(json["condition"], "lastTransitionTime", slot.refused_since);
  return json;
}

SlotRecord read_slot(JsonReader& reader) {
  SlotRecord slot{.machine = reader.text("machine", true),
                  .address = reader.text("address"),
                  .generation = reader.integer("generation", 0, 0, stored_count_max),
                  .labels = reader.text_map("labels"),
                  .had_node = reader.boolean("hadNode", false),
                  .was_ready = reader.boolean("ready", false),
                  .skip = reader.boolean("skip", false),
                  .unhealthy_since = read_time(reader, "unhealthySince"),
                  .attempts = reader.integer("attempts", 0, 0, stored_count_max),
                  .attempt_ended = read_time(reader, "attemptEnded")};
  if (const Json& json = reader.value("condition"); !json.is_null()) {
    JsonReader condition(json, reader.path_of("condition"));
    slot.refusal = Refusal{condition.text("reason"), condition.text("message")};
    slot.refused_since = read_time(condition, "lastTransitionTime");
    condition.finish_within(reader);
  }
  return slot;
}

Json write_replacement(const Replacement& open) {
  Json json = {{"seat", open.slot},
               {"oldMachine", open.old_machine},
               {"newMachine", open.new_machine},
               {"cause", open.cause},
               {"failure", open.failure}};
  write_time(json, "started", open.started);
  write_time(json, "handoverBegan", open.handover_began);
  write_time(json, "created", open.created);
  return json;
}

Replacement read_replacement(JsonReader& reader) {
  return {.slot = reader.text("seat", true),
          .old_machine = reader.text("oldMachine", true),
          .new_machine = reader.text("newMachine", true),
          .cause = reader.text("cause"),
          .started = read_time(reader, "started").value_or(WallTime{}),
          .handover_began = read_time(reader, "handoverBegan"),
          .created = read_time(reader, "created"),
          .failure = reader.text("failure")};
}

}  // namespace

Json to_json(const State& state) {
  Json json = {{"seats", Json::array()}};
  for (const auto& [name, slot] : state.slots) json["seats"].push_back(write_slot(name, slot));
  if (state.open) json["replacement"] = write_replacement(*state.open);
  return json;
}

Result<State> state_from_json(const Json& json) {
  JsonReader reader(json, "state");
  State state;
  for (const Json& item : reader.list("seats")) {
    JsonReader slot(item, "state.seats[" + std::to_string(state.slots.size()) + "]");
    state.slots[slot.text("name", true)] = read_slot(slot);
    slot.finish_within(reader);
  }
  if (const Json& item = reader.value("replacement"); !item.is_null()) {
    JsonReader open(item, "state.replacement");
    state.open = read_replacement(open);
    open.finish_within(reader);
  }
  TRY(reader.finish());
  return state;
}

void limit_times(State& state, WallTime now) {
  const auto limit = [now](std::optional<WallTime>& time) {
    if (time > now) time = now;
  };
  for (auto& [name, slot] : state.slots) {
    limit(slot.unhealthy_since);
    limit(slot.attempt_ended);
  }
  if (!state.open) return;
  state.open->started = std::min(state.open->started, now);
  limit(state.open->handover_began);
  limit(state.open->created);
}

}  // namespace skidpad::controllers::control_plane_healer
