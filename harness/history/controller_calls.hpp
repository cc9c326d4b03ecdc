/// @file controller_calls.hpp
/// The record of the calls that a user's controller makes to the API server. The subject of each event is the controller's name.
/// Promise: it holds what a proxy saw, and nothing that the controller says about itself. No body and no credential is in it.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::history {

/// From now on the controller's calls go through the proxy.
struct CallsBegan : TypedEvent {
  static constexpr std::string_view kind = "calls_began";
  static constexpr std::string_view no_lease = "none";
  std::string namespace_name, deployment;
  std::int64_t replicas = 1;
  std::string lease;  ///< NAME, NAMESPACE/NAME or no_lease if the scenario says which; otherwise the calls show it
  void fields(EventFields& f) {
    f.field("namespace", namespace_name), f.field("deployment", deployment), f.field("replicas", replicas), f.sparse("lease", lease);
  }
};

/// Recorded when the response arrived, or could no longer arrive. For a watch, that is when the response headers arrived.
struct ControllerCall : TypedEvent {
  static constexpr std::string_view kind = "call";
  std::string pod, node;  ///< of the caller
  std::string verb;       ///< as in RBAC: get, list, watch, create, update, patch, delete or deletecollection
  std::string group, resource, subresource, namespace_name;
  std::string name;      ///< without a resource: the path, such as /version
  std::string selector;  ///< label and field selectors
  bool dry_run = false;
  std::int64_t took_us = 0;  ///< since the request reached the proxy
  std::int64_t status = 0;   ///< the API server's, even if its response was withheld; else the injected one; 0 for none
  std::string injected;      ///< what the proxy did to it, such as "failed" or "killed"
  // Taken from the request and response bodies.
  std::optional<bool> changed;        ///< whether a write changed the object; none if that is not known
  std::string denied;                 ///< the message of a 403 from authorization
  std::optional<std::string> holder;  ///< of a Lease, after the call
  std::int64_t lease_seconds = 0;
  std::string about_node;          ///< the node of an evicted or deleted pod, or the node that the object is named for
  std::vector<std::string> marks;  ///< of a Node, after a write: "cordon" and "taint KEY"
  std::string generate_name;       ///< of a create that lets the server choose the name
  // Only in trials.
  /// Fields that an update or patch changed, such as "spec.replicas" or "status.conditions[Ready].status".
  std::vector<std::string> changed_fields;
  bool conditional = false;                 ///< the write names a resource version, or a delete has a precondition
  bool cached = false;                      ///< the read names a resource version, as those of informers do

  void fields(EventFields& f) {
    f.required("pod", pod), f.sparse("node", node), f.required("verb", verb), f.sparse("group", group), f.sparse("resource", resource),
        f.sparse("subresource", subresource);
    f.sparse("namespace", namespace_name), f.sparse("name", name), f.sparse("selector", selector), f.sparse("dry_run", dry_run);
    f.sparse("took_us", took_us), f.required("status", status), f.sparse("injected", injected), f.sparse("changed", changed),
        f.sparse("denied", denied);
    f.sparse("holder", holder), f.sparse("lease_seconds", lease_seconds), f.sparse("about_node", about_node), f.sparse("marks", marks);
    f.sparse("generate_name", generate_name), f.sparse("changed_fields", changed_fields), f.sparse("conditional", conditional),
        f.sparse("cached", cached);
  }

  Duration sent() const;
  bool succeeded() const { return status >= 200 && status < 300; }
  /// Whether the call is about a Lease. In trials, this includes a ConfigMap or Endpoints that older controllers use instead.
  bool is_of_lease() const { return (resource == "leases" && group == "coordination.k8s.io") || holder; }
  /// A TokenReview, an access review or a request for a token: a POST that stores nothing.
  bool is_review() const;
  /// Whether the call asks to store something. Dry runs, reviews and connections such as `exec` do not.
  bool is_write() const;
  /// A write to anything but Leases and Events.
  bool is_work() const { return is_write() && !is_of_lease() && resource != "events"; }
  /// Work that changed an object, or may have.
  bool is_change() const { return is_work() && succeeded() && changed.value_or(true); }
  /// "patch databases/status shop/orders"
  std::string in_words() const;
};

/// A disturbance of a trial has reached its point. The fault with the same id records what was done, and when it ended.
struct Disturbed : TypedEvent {
  static constexpr std::string_view kind = "disturbed";
  std::string id;  ///< "disturbance-1" is the first of `trial.disturb`
  std::string how;
  std::int64_t step = 0;
  std::string call, pod;  ///< "" if it began with the step
  std::string resource;   ///< set if only the view of this resource lags
  void fields(EventFields& f) {
    f.required("id", id), f.required("how", how), f.field("step", step), f.sparse("call", call), f.sparse("pod", pod),
        f.sparse("resource", resource);
  }
};

/// The record of calls is closed. Without this event it was cut short.
struct CallsEnded : TypedEvent {
  static constexpr std::string_view kind = "calls_ended";
  std::int64_t calls = 0;         ///< that were recorded
  std::vector<std::string> gaps;  ///< why calls may be missing
  void fields(EventFields& f) { f.required("calls", calls), f.sparse("gaps", gaps); }
};

}  // namespace skidpad::history
