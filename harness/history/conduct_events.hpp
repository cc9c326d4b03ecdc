/// @file conduct_events.hpp
/// What a run records, in addition to their calls, in order to judge users' controllers.
#pragma once

#include "harness/history/controller_calls.hpp"

namespace skidpad::history {

/// Subject: a user's controller. The fields hold only what the scenario says; the methods supply the defaults.
struct ConductAsked : TypedEvent {
  static constexpr std::string_view kind = "conduct_asked";
  std::optional<std::int64_t> writes_per_second, rests_within_ms, rests_for_ms, steps_down_within_ms;
  std::vector<std::string> without_lease, periodic, may_be_forbidden;
  bool heals_nodes = false;
  std::optional<std::int64_t> unhealthy_after_ms, max_unhealthy, at_once;

  void fields(EventFields& f) {
    f.sparse("writes_per_second", writes_per_second), f.sparse("rests_within_ms", rests_within_ms), f.sparse("rests_for_ms", rests_for_ms),
        f.sparse("steps_down_within_ms", steps_down_within_ms);
    f.sparse("without_lease", without_lease), f.sparse("periodic", periodic), f.sparse("may_be_forbidden", may_be_forbidden);
    f.sparse("heals_nodes", heals_nodes), f.sparse("unhealthy_after_ms", unhealthy_after_ms), f.sparse("max_unhealthy", max_unhealthy),
        f.sparse("at_once", at_once);
  }

  /// Bounded, so that sums of times from a damaged record cannot overflow.
  static Duration span(std::int64_t milliseconds) {
    return std::chrono::milliseconds(std::clamp<std::int64_t>(milliseconds, 0, 10'000'000'000));
  }
  std::int64_t writes_per_second_max() const { return std::clamp<std::int64_t>(writes_per_second.value_or(4), 1, 10'000); }
  Duration rests_within() const { return span(rests_within_ms.value_or(30'000)); }
  Duration rests_for() const { return span(rests_for_ms.value_or(10'000)); }
};

/// The run has not disturbed users' controllers since the recovery. `watched` is the time since then.
struct ControllersIdle : TypedEvent {
  static constexpr std::string_view kind = "controllers_idle";
  Duration watched{};
  void fields(EventFields& f) { f.milliseconds("watched_ms", watched); }
};

/// A node's marks, recorded when they change. Subject: the node.
struct NodeMarks : TypedEvent {
  static constexpr std::string_view kind = "node_marks";
  std::vector<std::string> marks;  ///< as in ControllerCall
  void fields(EventFields& f) { f.required("marks", marks); }
};

/// What controllers asked the machine provider to do to machines, in order.
struct MachineActions : TypedEvent {
  static constexpr std::string_view kind = "machine_actions";
  struct Action {
    std::string machine, what;
    std::int64_t at_ms = 0;
    void fields(EventFields& f) { f.required("machine", machine), f.required("what", what), f.required("at_ms", at_ms); }
  };
  std::vector<Action> actions;
  bool shared = false;  ///< bundled controllers use the provider, too, and it cannot tell the callers apart
  void fields(EventFields& f) { f.required("actions", actions), f.sparse("shared", shared); }
};

}  // namespace skidpad::history
