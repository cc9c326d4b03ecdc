/// @file decision.hpp
/// What the healer does next: a pure function of one survey and of what it remembers (behaviours N4 to N7, N11 and N12).
/// Promise: the gates are checked again before every step, until the old member has lost its vote.
#pragma once

#include "controllers/control_plane_healer/survey.hpp"

namespace skidpad::controllers::control_plane_healer {

struct Situation {
  const Policy& policy;
  const Survey& seen;
  const State& state;  ///< after remember()
  WallTime now;
  WallTime watching_since;  ///< without an outage, a change of leader, or a node that came back
};

enum class Action {
  wait,
  begin,
  withdraw,
  move_leader,
  remove_member,   ///< of another seat, whose machine waits for its turn
  remove_machine,  ///< its member first, and its Node last
  create_machine,
  abandon,  ///< the new machine has failed
  close,
};

struct Decision {
  Action action = Action::wait;
  std::string seat{};
  std::string why{};
  client::MemberId successor{};               ///< of move_leader
  std::map<std::string, Refusal> refusals{};  ///< by seat
};

/// Whether a silent node reports again. Others that fell silent with it may be about to follow. Ask before remember().
bool has_node_returned(const State& state, const Survey& seen);
/// Brings the records of the seats up to date.
void remember(State& state, const Survey& seen, WallTime now);
Decision decide(const Situation& it);
/// The attempts that one more replacement would follow: 0 unless that is a retry.
std::int64_t attempts_before(const Policy& policy, const SeatRecord& seat, WallTime now);

}  // namespace skidpad::controllers::control_plane_healer
