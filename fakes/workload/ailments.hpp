/// @file ailments.hpp
/// How the workload misbehaves on request: it hangs, refuses or answers 500, always or in turns, and for everybody or only for some.
/// Promise: ailments overlap, and each ends by itself.
#pragma once

#include <map>

#include "harness/runtime/http/http.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::fakes::workload {

class Ailments {
 public:
  /// @param wanted  {"symptom": "hang|refuse|error", "except": "kubelet|own_host|other_hosts", "other_hosts": [ADDRESS], "down_ms",
  /// "up_ms", "survives_restart"}
  /// @return        false if that is not what it is, or there are too many
  bool add(const std::string& name, const Json& wanted, runtime::Instant now);
  void remove(const std::string& name) { all_.erase(name); }
  bool empty() const { return all_.empty(); }

  /// "" if the request is served as usual.
  std::string symptom_for(const runtime::HttpRequest& request, runtime::Instant now) const;
  /// The `except` of one that shows; "" if none has any.
  std::string still_served(runtime::Instant now) const;
  bool refuses_everybody(runtime::Instant now) const;
  /// Until one that flaps comes or goes.
  runtime::Duration time_to_next_turn(runtime::Instant now) const;
  /// Those for the next container, by name.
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
