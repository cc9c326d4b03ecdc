#include "harness/check/etcd_looks.hpp"

#include <algorithm>

namespace skidpad::check {

using history::Event;
using runtime::bool_at;
using runtime::list_at;
using runtime::text_at;

SeenMembers members_of(const Event& look) {
  SeenMembers members;
  for (const Json& one : list_at(look.fields, {"members"})) {
    members[text_at(one, {"id"})] = SeenMember{text_at(one, {"name"}), text_at(one, {"node"}), bool_at(one, {"voter"}), bool_at(one, {"healthy"}), std::nullopt, bool_at(one, {"leader"}), bool_at(one, {"unlearned"}), one.contains("version")};
  }
  return members;
}

std::size_t voter_count(const SeenMembers& members) {
  return static_cast<std::size_t>(std::count_if(members.begin(), members.end(), [](const auto& member) { return member.second.voter; }));
}

bool is_recovery_step(const Event& event, const std::string& step) {
  return event.kind == history::event_kind::kubernetes_event && text_at(event.fields, {"reason"}) == "RecoveryStep" && text_at(event.fields, {"message"}).ends_with(": " + step);
}

bool was_held_up(const Event& look, const std::vector<history::FaultInterval>& faults, history::Effects by, Duration within) {
  return std::any_of(faults.begin(), faults.end(), [&](const history::FaultInterval& fault) { return fault.effects.has_any(by) && fault.injected <= look.time && look.time - fault.injected <= within; });
}

bool steps_are_seen(const history::Timers& timers) { return timers.healer_poll_interval / 10 > std::chrono::milliseconds(500); }

ConductResult concluded_of_members(ConductResult result, bool watched, bool served, std::string good) {
  if (!watched) return {Verdict::not_applicable, "no etcd operator's members were watched"};
  if (result.evidence.empty() && !served) return {Verdict::unknown, "no member ever answered"};
  return concluded(std::move(result.evidence), true, std::move(good));
}

}  // namespace skidpad::check
