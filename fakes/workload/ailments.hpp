/// @file ailments.hpp
/// Makes the workload misbehave on request. It hangs, refuses or answers 500, constantly or intermittently, for all clients or only some.
/// Promise: ailments can overlap, and each ends independently.
#pragma once

#include <map>

#include "harness/runtime/http/http.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::fakes::workload {

class Ailments {
 public:
  /// @param wanted  {"symptom": "hang|refuse|error", "except": "kubelet|own_host|other_hosts", "other_hosts": [ADDRESS], "down_ms",
  /// "up_ms", "survives_restart"}
  /// @return        false if the symptom is invalid, or there are too many ailments
  bool add(const std::string& name, const Json& wanted, runtime::Instant now);
  void remove(const std::string& name) { all_.erase(name); }
  bool empty() const { return all_.empty(); }

  /// "" if the request is served as usual.
  std::string symptom_for(const runtime::HttpRequest& request, runtime::Instant now) const;
  /// The `except` of the first active ailment that has one; "" if none has.
  std::string still_served(runtime::Instant now) const;
  bool refuses_everybody(runtime::Instant now) const;
  /// The time until a flapping ailment next turns on or off.
  runtime::Duration time_to_next_turn(runtime::Instant now) const;
  /// The ailments that survive a container restart, by name.
  Json surviving() const;

 private:
  struct Ailment {
    Json wanted;
    runtime::Instant began;
    runtime::Duration down{}, up{};
    runtime::Duration phase(runtime::Instant now) const { return (now - began) % (down + up); }
    bool flaps() const { return up > runtime::Duration::zero(); }
    bool shows(runtime::Instant now) const { return !flaps() || phase(now) < down; }
  };
  std::map<std::string, Ailment> all_;
};

}  // namespace skidpad::fakes::workload
