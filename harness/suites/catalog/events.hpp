/// @file events.hpp
/// The events recorded about a catalog, the administrator's requests, and the catalog controller's reactions to both.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::suites::catalog {

using history::EventFields;
using history::TypedEvent;
using runtime::Duration;

/// In a scenario each Kubernetes release has one template version: "v1.33.12-1".
inline std::string version_for(const std::string& release) { return release.empty() ? "" : release + "-1"; }

/// The Catalog object has been created. Subject: its name.
struct CatalogServed : TypedEvent {
  static constexpr std::string_view kind = "catalog_served";
  Duration poll{};
  Duration time_of_day{};  ///< the actual time, in UTC
  void fields(EventFields& f) { f.milliseconds("poll_ms", poll), f.milliseconds("time_of_day_ms", time_of_day); }
};

/// From now on the catalog's server serves the version as described here. Subject: the template version.
struct TemplatePublished : TypedEvent {
  static constexpr std::string_view kind = "template_published";
  std::string manager_min, manager_max;
  std::string upgrade_from;  ///< the oldest release that can upgrade to it
  std::string bad_field;     ///< the field that makes the template invalid
  bool withdrawn = false;
  bool no_release = false;  ///< the cluster cannot get its Kubernetes release
  void fields(EventFields& f) {
    f.sparse("manager_min", manager_min), f.sparse("manager_max", manager_max), f.sparse("upgrade_from", upgrade_from),
        f.sparse("bad_field", bad_field);
    f.sparse("withdrawn", withdrawn), f.sparse("no_release", no_release);
  }
};

/// Events of different watches may arrive out of order. Their revisions give the true order.
struct StoredEvent : TypedEvent {
  std::int64_t revision = 0;
};

/// The administrator has changed these fields of the ClusterTemplate. Subject: the ID of the fault.
struct TemplateRequest : StoredEvent {
  static constexpr std::string_view kind = "template_request";
  std::string version, action, manager;
  std::optional<bool> automatic;
  Duration window_start{}, window_length{};  ///< the start counts from midnight; length 0: unchanged
  void fields(EventFields& f) {
    f.field("revision", revision), f.sparse("version", version), f.sparse("action", action), f.sparse("manager", manager),
        f.sparse("automatic", automatic);
    f.milliseconds("window_start_ms", window_start), f.milliseconds("window_length_ms", window_length);
  }
};

/// The ClusterTemplate. Subject: its name.
struct TemplateStatus : StoredEvent {
  static constexpr std::string_view kind = "cluster_template";
  struct Refusal {
    std::string reason, why;
    void fields(EventFields& f) { f.field("reason", reason), f.field("why", why); }
  };
  std::string wanted, action;  ///< spec.version and spec.action, which the controller writes too
  std::string state, version, target, previous;
  std::vector<std::string> offers, failed;
  std::map<std::string, Refusal> refused;  ///< by version
  void fields(EventFields& f) {
    f.field("revision", revision), f.sparse("wanted", wanted), f.sparse("action", action), f.field("state", state),
        f.field("version", version), f.sparse("target", target), f.sparse("previous", previous);
    f.sparse("offers", offers), f.sparse("failed", failed), f.sparse("refused", refused);
  }
};

/// The state of the ClusterVersion. Its versions are Kubernetes releases. Subject: its name.
struct ReleaseOrder : StoredEvent {
  static constexpr std::string_view kind = "release_order";
  std::string desired, running;
  std::string failed;       ///< the last release that the version operator rolled back
  bool by_catalog = false;  ///< the catalog controller wrote `desired`
  bool busy = false;        ///< an upgrade is under way, or the operator has not read `desired` yet
  void fields(EventFields& f) {
    f.field("revision", revision), f.field("desired", desired), f.field("running", running), f.sparse("failed", failed),
        f.sparse("by_catalog", by_catalog), f.sparse("busy", busy);
  }
};

}  // namespace skidpad::suites::catalog
