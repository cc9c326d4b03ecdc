/// @file subject_events.hpp
/// What a run records about its subjects: the workloads, Services and other objects that its verdict is about.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::history {

/// Recorded in the steady state, and at each change. Subject: Kind/namespace/name, or Kind/name.
struct SubjectSeen : TypedEvent {
  static constexpr std::string_view kind = "subject";
  std::int64_t ready = 0;       ///< pods that are Ready and that no fault has stopped; 1 for a healthy object without pods
  std::int64_t wanted = 0;      ///< 0 once it is scaled to zero, or deleted on purpose
  std::int64_t unobserved = 0;  ///< Ready pods whose kubelet cannot report
  std::string why;              ///< what is wrong with the pods that are not ready
  bool required = false;        ///< it must recover. The scenario's `workload` is judged as a layer instead
  bool stand_in = false;
  bool no_status = false;
  bool node_away = false;              ///< the node of one of its pods is cordoned, not Ready or gone
  std::vector<std::string> faults;     ///< the faults that have affected it so far
  std::vector<std::string> probes;     ///< the probes whose requests go to it
  std::vector<std::string> workloads;  ///< for a Service: the workloads that it last selected, or would select if they had replicas

  void fields(EventFields& f) {
    f.required("ready", ready), f.required("wanted", wanted), f.sparse("unobserved", unobserved), f.sparse("why", why);
    f.sparse("required", required), f.sparse("stand_in", stand_in), f.sparse("no_status", no_status), f.sparse("node_away", node_away);
    f.sparse("faults", faults), f.sparse("probes", probes), f.sparse("workloads", workloads);
  }
  bool is_degraded() const { return ready < wanted; }
  bool is_down() const { return is_degraded() && ready == 0; }
};

/// A container that should keep running has exited. Subject: its workload.
struct ContainerEnded : TypedEvent {
  static constexpr std::string_view kind = "container_ended";
  std::string pod, container, reason;
  std::int64_t exit_code = 0;
  std::string fault;  ///< the fault that ended it; "" if none did
  std::string log;    ///< below controller-logs/, if it could be read

  void fields(EventFields& f) {
    f.required("pod", pod), f.required("container", container), f.required("exit_code", exit_code);
    f.sparse("reason", reason), f.sparse("fault", fault), f.sparse("log", log);
  }
};

/// A step has written to the subject, to one of its pods, or to a ConfigMap or Secret that they read. Subject: one of the run's subjects.
struct SubjectWritten : TypedEvent {
  static constexpr std::string_view kind = "subject_written";
  std::string object;
  void fields(EventFields& f) { f.required("object", object); }
};

/// Something failed during the proving period. Subject: a subject, a probe or a controller.
struct Relapse : TypedEvent {
  static constexpr std::string_view kind = "relapse";
  std::string why;
  bool last = false;  ///< the run has given up on it
  void fields(EventFields& f) { f.required("why", why), f.sparse("last", last); }
};

/// A command of `expect.commands` has finished. Subject: its key in the scenario.
struct CommandRan : TypedEvent {
  static constexpr std::string_view kind = "command_ran";
  std::string why;      ///< why it failed; "" if it did not
  bool exited = false;  ///< otherwise it never started, or timed out
  void fields(EventFields& f) { f.sparse("why", why), f.required("exited", exited); }
};

/// A check or a guarantee found nothing to apply to. Subject: the guarantee, which then cannot pass.
struct Unbound : TypedEvent {
  static constexpr std::string_view kind = "unbound";
  std::string why;
  void fields(EventFields& f) { f.required("why", why); }
};

/// An object has less effect here than on a real cluster. Subject: its kind and name.
struct Untested : TypedEvent {
  static constexpr std::string_view kind = "untested";
  std::string why;
  void fields(EventFields& f) { f.required("why", why); }
};

}  // namespace skidpad::history
