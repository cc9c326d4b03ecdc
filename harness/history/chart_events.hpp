/// @file chart_events.hpp
/// What a run records about the charts that it installs. A `file` is a template's path in its chart, and may be empty.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::history {

/// An object of a chart.
struct ChartObject {
  std::string id;  ///< Kind/namespace/name, or Kind/name
  std::string file;
  void fields(EventFields& f) { f.required("id", id), f.sparse("file", file); }
};

/// A Helm command has finished. Subject: the entry of `install`, or the step.
struct HelmRan : TypedEvent {
  static constexpr std::string_view kind = "helm_ran";
  static constexpr std::string_view immutable_field = "immutable_field", repeated_hook = "repeated_hook";
  std::string verb;
  std::string chart;  ///< "shop 1.4.0"
  Duration took{};
  bool exited = false;    ///< otherwise it never started, or hung
  bool repeated = false;  ///< another attempt follows
  std::string why;        ///< why it failed; "" if it did not
  std::string reason;     ///< immutable_field, repeated_hook or ""
  std::vector<ChartObject> named, hooks_not_run;

  void fields(EventFields& f) {
    f.required("verb", verb), f.required("chart", chart), f.milliseconds("took_ms", took), f.required("exited", exited);
    f.sparse("repeated", repeated), f.sparse("why", why), f.sparse("reason", reason);
    f.sparse("named", named), f.sparse("hooks_not_run", hooks_not_run);
  }
};

/// Something that a release had before a step, and what became of it.
struct ChartFate {
  ChartObject object;
  std::string key;   ///< of a value
  std::string fate;  ///< kept, changed or deleted; for a claim also unused
  void fields(EventFields& f) { f.required("object", object), f.sparse("key", key), f.required("fate", fate); }
};

/// The values that the chart generates, after an upgrade. The values themselves are not recorded. Subject: the step.
struct PasswordsCompared : TypedEvent {
  static constexpr std::string_view kind = "passwords_compared";
  std::vector<ChartFate> values;
  void fields(EventFields& f) { f.required("values", values); }
};

/// The claims that the release used, after an upgrade or a rollback. Subject: the step.
struct ClaimsCompared : TypedEvent {
  static constexpr std::string_view kind = "claims_compared";
  std::vector<ChartFate> claims;
  void fields(EventFields& f) { f.required("claims", claims); }
};

/// What remains of a release. Subject: the step that uninstalled it.
struct ReleaseLeft : TypedEvent {
  static constexpr std::string_view kind = "release_left";
  std::vector<ChartObject> objects;
  std::vector<ChartObject> kept;  ///< on purpose
  bool is_going = false;          ///< one of `objects` is being deleted
  void fields(EventFields& f) { f.required("objects", objects), f.sparse("kept", kept), f.sparse("being_deleted", is_going); }
};

/// Missing objects that installed objects refer to. Subject: the step before or during which this was checked, or "after".
struct ReferencesSeen : TypedEvent {
  static constexpr std::string_view kind = "references_seen";
  struct Missing {
    ChartObject object;
    std::string needs;  ///< the ID of the other object
    std::string part;   ///< what the other object lacks, such as "key url"; "" if that object does not exist
    void fields(EventFields& f) { f.required("object", object), f.required("needs", needs), f.sparse("part", part); }
  };
  std::vector<Missing> missing;
  void fields(EventFields& f) { f.required("missing", missing); }
};

/// The installed disruption budgets in the steady state.
struct BudgetsSeen : TypedEvent {
  static constexpr std::string_view kind = "budgets_seen";
  struct Budget {
    ChartObject object;
    std::int64_t pods = 0;     ///< that a drain would evict
    std::int64_t allowed = 0;  ///< disruptions
    std::string overlaps;      ///< another budget that covers one of those pods
    void fields(EventFields& f) {
      f.required("object", object), f.required("pods", pods), f.required("allowed", allowed), f.sparse("overlaps", overlaps);
    }
    bool blocks_drains() const { return pods > 0 && (allowed == 0 || !overlaps.empty()); }
  };
  std::vector<Budget> budgets;
  void fields(EventFields& f) { f.required("budgets", budgets); }
};

/// Where the Ready pods of the installed workloads are in the steady state.
struct ReplicasSeen : TypedEvent {
  static constexpr std::string_view kind = "replicas_seen";
  struct Workload {
    ChartObject object;
    std::vector<std::string> nodes;  ///< one for each pod
    void fields(EventFields& f) { f.required("object", object), f.required("nodes", nodes); }
  };
  std::int64_t workers = 0;
  std::vector<Workload> workloads;
  void fields(EventFields& f) { f.required("workers", workers), f.required("workloads", workloads); }
};

}  // namespace skidpad::history
