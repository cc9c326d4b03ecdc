/// @file object_states.hpp
/// What a trial records about its steps, about the objects that can matter, and about the processes of its controllers.
/// Promise: the values of a Secret appear only as short digests, which are equal in all runs of a scenario where the values are.
/// Which objects matter: operators/running/object_log.hpp.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::history {

/// An extra field of a recorded Secret, with the digests of the parts of its values. Release 0.1.0 did not write it.
inline constexpr char secret_parts_key[] = "skidpadParts";

/// The moment at which the cluster is at rest, ready or not.
inline constexpr std::string_view when_at_rest = "at_rest";

/// Step N is the Nth entry of `faults`, and lasts until the next one begins. Step 0 is everything before the first, and has no such event.
struct StepBegan : TypedEvent {
  static constexpr std::string_view kind = "step_began";
  std::int64_t step = 0;
  void fields(EventFields& f) { f.required("step", step); }
};

/// An object was created, marked for deletion or removed, by anybody. Subject: "RESOURCE [NAMESPACE/]NAME".
struct ObjectLife : TypedEvent {
  static constexpr std::string_view kind = "object_life";
  static constexpr const char *created = "created", *marked = "marked", *removed = "removed";
  std::string change;
  std::int64_t step = 0;
  std::string resource;  ///< with its group: "statefulsets.apps", "pods"
  std::string namespace_name, name, generate_name, uid;
  std::string owner_uid;  ///< of its controller, or else of its first owner
  void fields(EventFields& f) {
    f.required("change", change), f.required("step", step), f.required("resource", resource), f.sparse("namespace", namespace_name),
        f.required("name", name);
    f.sparse("generate_name", generate_name), f.required("uid", uid), f.sparse("owner_uid", owner_uid);
  }
};

/// A key of a Secret had a value, and has another one now. Subject: as in ObjectLife.
struct ValueReplaced : TypedEvent {
  static constexpr std::string_view kind = "value_replaced";
  std::int64_t step = 0;
  std::string namespace_name, name, generate_name, key;
  void fields(EventFields& f) {
    f.required("step", step), f.required("namespace", namespace_name), f.required("name", name), f.sparse("generate_name", generate_name),
        f.required("key", key);
  }
};

/// One object at one moment.
struct ObjectState {
  std::string resource;  ///< as in ObjectLife
  std::string namespace_name, name;
  /// The object as JSON, without resourceVersion and managedFields. The values of a Secret and the schemas of a CRD are "digest:HEX".
  std::string text;
  bool written = false;                   ///< a controller under test has written an object of this name
  std::vector<std::string> ticking;       ///< JSON pointers of fields that keep changing, and were ignored when waiting for rest
  std::vector<std::string> owners_gone;   ///< the uids in its ownerReferences that no object of that kind has
  void fields(EventFields& f) {
    f.required("resource", resource), f.sparse("namespace", namespace_name), f.required("name", name), f.required("text", text);
    f.sparse("written", written), f.sparse("ticking", ticking), f.sparse("owners_gone", owners_gone);
  }

  /// Throws BadEvent.
  Json object() const;
};

/// Ordered by resource, namespace and name.
using Snapshot = std::vector<ObjectState>;

/// The kind of the event that makes a run a trial.
inline constexpr std::string_view trial_began_kind = "trial_began";

/// The wait for the cluster to come to rest after a step has ended. A trial waits after step 0, before each step with `when: at_rest` or
/// `when: recovered`, and at its end.
struct Rested : TypedEvent {
  static constexpr std::string_view kind = "rested";
  std::int64_t step = 0;
  bool reached = false;
  /// The trial ends here: after its last step, or earlier if the cluster did not come to rest or its state kept differing from the
  /// undisturbed one.
  bool last = false;
  std::string unrest;        ///< why rest was not reached, for people
  std::string restless;      ///< "RESOURCE [NAMESPACE/]NAME" of the object that kept changing, if that is why
  std::string down;          ///< the controller that does not run or lead, if that is why
  Duration settled_after{};  ///< from the beginning of the step to its last change
  Duration longest_pause{};  ///< between two changes of the step
  Duration quiet{};          ///< since the last change
  Snapshot objects;          ///< only in trials
  std::vector<std::string> gaps;  ///< why objects or their changes may be missing
  std::map<std::string, std::string> failing_probes;  ///< only in trials: what each failing probe condition of the steady state observes
  void fields(EventFields& f) {
    f.required("step", step), f.required("reached", reached), f.sparse("last", last), f.sparse("unrest", unrest),
        f.sparse("restless", restless), f.sparse("down", down);
    f.milliseconds("settled_after_ms", settled_after), f.milliseconds("longest_pause_ms", longest_pause), f.milliseconds("quiet_ms", quiet);
    f.sparse("objects", objects), f.sparse("gaps", gaps), f.sparse("failing_probes", failing_probes);
  }
};

/// A container of a controller has ended, as the status of its pod shows. Subject: the controller.
struct ControllerExited : TypedEvent {
  static constexpr std::string_view kind = "controller_exited";
  std::string pod, container;
  std::int64_t instance = 0;  ///< its restartCount while it ran
  std::int64_t exit_code = 0;
  std::string reason;         ///< the kubelet's, such as OOMKilled
  void fields(EventFields& f) {
    f.required("pod", pod), f.required("container", container), f.required("instance", instance), f.required("exit_code", exit_code),
        f.sparse("reason", reason);
  }
};

/// What one instance of a controller's container printed. Recorded when the trial ends. Subject: the controller.
struct ControllerOutput : TypedEvent {
  static constexpr std::string_view kind = "controller_output";
  struct Line {
    std::int64_t at_ms = 0;  ///< run time
    std::string text;
    void fields(EventFields& f) { f.required("at_ms", at_ms), f.required("text", text); }
  };
  std::string pod, container;
  std::int64_t instance = 0;
  std::vector<Line> lines;
  std::string gap;  ///< why lines are missing
  void fields(EventFields& f) {
    f.required("pod", pod), f.required("container", container), f.required("instance", instance), f.sparse("lines", lines),
        f.sparse("gap", gap);
  }
};

}  // namespace skidpad::history
