/// @file rollout_state.hpp
/// The progress of an upgrade to a template. The judges of several suites read it.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::history {

/// The ClusterTemplate. Subject: its name.
struct RolloutState : TypedEvent {
  static constexpr std::string_view kind = "template_rollout";
  std::string state, version, message;
  std::int64_t upgrades_asked = 0, rollbacks_asked = 0;  ///< by the administrator, so far
  void fields(EventFields& f) {
    f.required("state", state), f.required("version", version), f.sparse("message", message), f.sparse("upgrades_asked", upgrades_asked),
        f.sparse("rollbacks_asked", rollbacks_asked);
  }
};

}  // namespace skidpad::history
