/// @file events.hpp
/// What is recorded of a cluster that was made from a template.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::suites::templates {

/// A component's process, or a running pod of another service.
struct InstanceSeen {
  std::string host;
  std::vector<std::string> flags;  ///< the flags of its command whose names occur in the template
  void fields(history::EventFields& f) { f.required("host", host), f.sparse("flags", flags); }
};

struct ServiceSeen {
  // What the template asks for:
  std::string component;
  std::int64_t scale = 0;
  std::vector<std::string> hosts;  ///< of its plane
  std::vector<std::string> flags;
  std::int64_t port = 0;  ///< of its health check; 0: none runs

  std::vector<InstanceSeen> instances;
  std::map<std::string, std::string> health;  ///< the state of each member of its HealthCheck
  void fields(history::EventFields& f) {
    f.sparse("component", component), f.required("scale", scale), f.required("hosts", hosts), f.sparse("flags", flags),
        f.sparse("port", port);
    f.required("instances", instances), f.sparse("health", health);
  }
};

/// Subject: the template's version.
struct TemplateLook : history::TypedEvent {
  static constexpr std::string_view kind = "template_look";
  bool separated = false;
  std::map<std::string, ServiceSeen> services;
  std::vector<std::string> flaws;
  std::string not_made;  ///< why the cluster did not come up; then only processes were seen
  std::string error;     ///< why nothing was seen
  void fields(history::EventFields& f) {
    f.sparse("separated", separated), f.required("services", services), f.sparse("flaws", flaws), f.sparse("not_made", not_made),
        f.sparse("error", error);
  }
};

}  // namespace skidpad::suites::templates
