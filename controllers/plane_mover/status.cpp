#include "controllers/plane_mover/status.hpp"

#include "controllers/common/scale_rule.hpp"

namespace skidpad::controllers::plane_mover {
namespace {

/// In the order of Action.
constexpr std::array<ActionWords, 7> action_words{{{"AddingMachine", "MachineAdded"},
                                                   {"AddingMember", "MemberPromoted"},
                                                   {"RepointingServer", "ServerRepointed"},
                                                   {"RemovingMember", "MemberRemoved"},
                                                   {"MovingWorkload", "WorkloadMoved"},
                                                   {"SpreadingControllers", "ControllersSpread"},
                                                   {"RemovingMachine", "MachineRemoved"}}};

std::pair<std::string, std::string> phase_and_message(const Json& spec, const Status& status, const std::string& waits_for) {
  if (const auto goal = client::topology_goal(spec); !goal) return {"Refused", goal.error().message};
  if (status.is_settled) return {"Settled", ""};
  if (status.step) {
    return {"Moving", words_of(status.step->action).begun + (" " + status.step->slot.name) + (waits_for.empty() ? "" : ": " + waits_for)};
  }
  if (runtime::bool_at(spec, {"paused"})) return {"Paused", "spec.paused is true"};
  return {waits_for.empty() ? "Moving" : "Waiting", waits_for};
}

}  // namespace

ActionWords words_of(Action action) { return action_words.at(static_cast<std::size_t>(action)); }

void Status::put(const Slot& slot) {
  const auto known = std::ranges::find(slots, slot.name, &Slot::name);
  (known == slots.end() ? slots.emplace_back() : *known) = slot;
}

Result<Status> status_of(const Json& object) {
  const Json& json = runtime::find(object, {"status"});
  Status status{.accepted = runtime::find(json, {"accepted"}),
                .is_settled = runtime::bool_at(json, {"reached"}),
                .slots = client::topology_slots(object),
                .steps_begun = runtime::integer_at(json, {"stepsBegun"}),
                .controllers_spread_for = runtime::integer_at(json, {"controllersSpreadFor"})};
  for (const auto& [role, number] : runtime::find(json, {"lastNumber"}).items()) status.last_number[role] = runtime::integer_at(number, {});
  const Json& step = runtime::find(json, {"step"});
  if (step.is_null()) return status;
  const auto words = std::ranges::find(action_words, runtime::text_at(step, {"action"}), &ActionWords::begun);
  if (words == action_words.end()) return runtime::Error(runtime::ErrorCode::corrupt, "status.step.action is unknown");
  status.step = Step{static_cast<Action>(words - action_words.begin()), client::topology_slot_from(runtime::find(step, {"seat"})),
                     runtime::text_at(step, {"etcdServers"})};
  return status;
}

Json status_json(const Json& object, const Status& status, const std::string& waits_for, runtime::WallTime now) {
  const auto [phase, message] = phase_and_message(runtime::find(object, {"spec"}), status, waits_for);
  Json json = {{"phase", phase},
               {"message", message},
               {"observedGeneration", runtime::integer_at(object, {"metadata", "generation"})},
               {"etcd", status.members()},
               {"controlPlane", status.count("control-plane")},
               {"accepted", status.accepted},
               {"reached", status.is_settled},
               {"stepsBegun", status.steps_begun},
               {"lastNumber", status.last_number},
               {"controllersSpreadFor", status.controllers_spread_for}};
  for (const Slot& slot : status.slots) json["seats"].push_back(to_json(slot));
  if (status.step) {
    json["step"] = {
        {"action", words_of(status.step->action).begun}, {"seat", to_json(status.step->slot)}, {"etcdServers", status.step->etcd_servers}};
  }
  Json& conditions = json["conditions"] = Json::array();
  for (const Json& known : runtime::list_at(object, {"status", "conditions"})) {
    if (known.is_object()) conditions.push_back(known);
  }
  client::set_condition(conditions, "Settled", phase == "Settled" ? "True" : "False", phase, message, now);
  const auto goal = client::topology_goal(status.accepted);
  if (goal && goal.value().lacks_etcd_hosts) {
    client::set_condition(conditions, "ScaleLocked", "True", reason_text(ScaleReason::no_eligible_host),
                          "etcd grows further when it has more hosts", now);
  } else {
    client::set_condition(conditions, "ScaleLocked", "False", "EnoughHosts", "", now);
  }
  // `kubectl wait` ignores a condition whose observedGeneration is outdated.
  for (Json& condition : conditions) condition["observedGeneration"] = json["observedGeneration"];
  return json;
}

}  // namespace skidpad::controllers::plane_mover
