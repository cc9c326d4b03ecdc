/// @file calls.hpp
/// Calls of a user's controller, for records that tests write by hand.
#pragma once

#include "harness/check/conduct/call_record.hpp"

namespace skidpad::check::call_samples {

inline ControllerCall patch(const std::string& pod, bool changed = true) {
  return {.pod = pod,
          .verb = "patch",
          .group = "example.com",
          .resource = "databases",
          .subresource = "status",
          .namespace_name = "shop",
          .name = "orders",
          .status = 200,
          .changed = changed};
}
inline ControllerCall lease_read(const std::string& pod, const std::string& holder) {
  return {.pod = pod,
          .verb = "get",
          .group = "coordination.k8s.io",
          .resource = "leases",
          .namespace_name = "ops",
          .name = "lock",
          .status = 200,
          .holder = holder,
          .lease_seconds = 15};
}
inline ControllerCall renewal(const std::string& pod) {
  ControllerCall call = lease_read(pod, pod);
  call.verb = "update";
  return call;
}
inline ControllerCall secrets_listed(const std::string& pod, bool is_allowed) {
  return {.pod = pod,
          .verb = "list",
          .resource = "secrets",
          .status = is_allowed ? 200 : 403,
          .denied = is_allowed ? "" : "it cannot list secrets"};
}

/// Records everything about the controller "op" except its calls. `record` has add(time, subject, event).
void frame_calls(auto& record, Interval idle, const history::ConductAsked& asked = {}, std::int64_t replicas = 2) {
  record.add(Duration(1), "op", asked);
  record.add(Duration(1), "op", history::CallsBegan{.namespace_name = "ops", .deployment = "op", .replicas = replicas});
  record.add(idle.end, "run", history::ControllersIdle{.watched = idle.length()});
  record.add(idle.end, "run", history::MachineActions{});
  record.add(idle.end, "op", history::CallsEnded{});
}

void repeat_call(auto& record, Interval time, Duration every, const ControllerCall& call) {
  for (Duration at = time.begin; at <= time.end; at += every) record.add(at, "op", call);
}

}  // namespace skidpad::check::call_samples
