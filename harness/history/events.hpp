/// @file events.hpp
/// The events that every run records, as types. Events about a single topic are defined in that topic's suite. docs/reference/formats.md
/// describes them all.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::history {

/// Subject: Kind/name or Kind/namespace/name.
struct ObjectSeen : TypedEvent {
  static constexpr std::string_view kind = event_kind::object;
  std::string change;  ///< added, modified or deleted
  std::string layer;
  std::optional<bool> healthy;  ///< none for objects that have no health, such as a Lease
  bool deleting = false;
  std::string reason;  ///< why it is not healthy
  // For a Node.
  std::string ready;  ///< the condition's status
  bool unschedulable = false, worker = false;
  std::string created, zone;
  std::string wish;  ///< the administrator's request: leave_alone or replace
  // For a pod or an etcd member.
  std::string node, phase;
  // For a Lease.
  std::string holder;
  Duration held{};  ///< how long it had already been held, if the change was seen late

  void fields(EventFields& f) {
    f.required("change", change), f.field("layer", layer), f.sparse("healthy", healthy), f.sparse("deleting", deleting),
        f.sparse("reason", reason);
    f.sparse("ready", ready), f.sparse("unschedulable", unschedulable), f.sparse("worker", worker), f.sparse("created", created),
        f.sparse("zone", zone), f.sparse("wish", wish);
    f.sparse("node", node), f.sparse("phase", phase), f.sparse("holder", holder), f.milliseconds("held_ms", held);
  }
  std::string name() const { return subject.substr(subject.rfind('/') + 1); }
  bool is_deleted() const { return change == "deleted"; }
  bool is_healthy() const { return !is_deleted() && healthy.value_or(false); }
  bool has_finished() const { return phase == "Failed" || phase == "Succeeded"; }
};

/// Subject: Kind/name of the involved object.
struct KubernetesEvent : TypedEvent {
  static constexpr std::string_view kind = event_kind::kubernetes_event;
  std::string reason, message, source;
  bool warning = false;
  void fields(EventFields& f) {
    f.required("reason", reason), f.field("message", message), f.field("source", source), f.sparse("warning", warning);
  }
};

/// Subject: a layer whose members the harness asks directly, etcd or api.
struct Level : TypedEvent {
  static constexpr std::string_view kind = event_kind::level;
  std::int64_t healthy = 0, wanted = 0;
  std::map<std::string, std::string> unhealthy;  ///< the reason, by node or address
  void fields(EventFields& f) { f.required("healthy", healthy), f.required("wanted", wanted), f.sparse("unhealthy", unhealthy); }
  /// How many members the layer needs in order to serve.
  std::int64_t needed() const { return subject == "etcd" ? wanted / 2 + 1 : 1; }
  bool serves() const { return wanted == 0 || healthy >= needed(); }
};

/// Subject: a node.
struct RemediationStep : TypedEvent {
  static constexpr std::string_view kind = event_kind::remediation;
  std::string state;  ///< started, finished, failed or restricted
  std::string reason;
  void fields(EventFields& f) { f.required("state", state), f.field("reason", reason); }
};

/// Subject: before or after the faults.
struct SteadyStateLook : TypedEvent {
  static constexpr std::string_view kind = event_kind::steady_state;
  struct Condition {
    std::string name;
    bool ok = false;
    std::string observed, expected;
    void fields(EventFields& f) {
      f.required("name", name), f.required("ok", ok), f.field("observed", observed), f.field("expected", expected);
    }
  };
  bool ok = false;
  std::vector<Condition> conditions;
  void fields(EventFields& f) { f.required("ok", ok), f.field("conditions", conditions); }
};

/// Subject: the phase that begins.
struct PhaseBegan : TypedEvent {
  static constexpr std::string_view kind = event_kind::phase;
  void fields(EventFields&) {}
};

/// Subject: a layer.
struct MilestoneSeen : TypedEvent {
  static constexpr std::string_view kind = event_kind::milestone;
  std::string phase, evidence;
  void fields(EventFields& f) { f.required("phase", phase), f.field("evidence", evidence); }
};

struct RunEnded : TypedEvent {
  static constexpr std::string_view kind = event_kind::run_ended;
  std::string outcome;  ///< completed, interrupted, not_applicable or error
  std::string reason;
  std::int64_t operations = 0, samples = 0;  ///< how many had been recorded
  void fields(EventFields& f) {
    f.required("outcome", outcome), f.field("reason", reason), f.sparse("operations", operations), f.sparse("samples", samples);
  }
};

/// Subject: the fault's ID. fault_intervals() joins this event with the fault's later events.
struct FaultInjected : TypedEvent {
  static constexpr std::string_view kind = event_kind::fault_injected;
  struct Trigger {
    std::string when, seen;
    std::int64_t sequence = 0;
    void fields(EventFields& f) { f.field("when", when), f.field("seen", seen), f.field("sequence", sequence); }
  };
  std::string fault_kind, process, layer;
  std::vector<std::string> effects, targets, blast_radius;
  Duration lingers{};
  std::optional<Trigger> trigger;
  void fields(EventFields& f) {
    f.field("fault_kind", fault_kind), f.field("process", process), f.sparse("layer", layer), f.field("effects", effects),
        f.field("targets", targets), f.field("blast_radius", blast_radius);
    f.milliseconds("lingers_ms", lingers), f.sparse("trigger", trigger);
  }
};

/// Subject: the fault's ID.
struct FaultWitnessed : TypedEvent {
  static constexpr std::string_view kind = event_kind::fault_witness;
  std::string witness, evidence;
  bool independent = false, confirmed = false;
  void fields(EventFields& f) {
    f.field("witness", witness), f.field("independent", independent), f.field("confirmed", confirmed), f.field("evidence", evidence);
  }
};

struct CleanupDone : TypedEvent {
  static constexpr std::string_view kind = event_kind::cleanup;
  bool checked = false;
  std::map<std::string, std::vector<std::string>> left;  ///< leftovers, by what was checked
  void fields(EventFields& f) { f.required("checked", checked), f.field("left", left); }
};

/// Subject: a fault's ID.
template <const std::string_view& of_kind>
struct FaultTrouble : TypedEvent {
  static constexpr std::string_view kind = of_kind;
  std::string reason;
  void fields(EventFields& f) { f.field("reason", reason); }
};
using FaultNotMade = FaultTrouble<event_kind::fault_not_made>;
using FaultNotHealed = FaultTrouble<event_kind::fault_not_healed>;

/// Subject: the ID of a fault that picks calls one by one.
struct CallsHit : TypedEvent {
  static constexpr std::string_view kind = event_kind::calls_hit;
  std::map<std::string, std::int64_t> calls;  ///< counts by verb and resource, such as "patch nodes"
  void fields(EventFields& f) { f.required("calls", calls); }
};

/// What was stuck when a run gave up. Subject: Kind/namespace/name, or a component.
struct Diagnosis : TypedEvent {
  static constexpr std::string_view kind = "diagnosis";
  std::string why;
  void fields(EventFields& f) { f.required("why", why); }
};

}  // namespace skidpad::history
