/// @file container_runtime.hpp
/// Emulates a stopped container runtime. This kubelet runs containers itself, but acts as if its runtime had stopped while a marker file
/// exists in its root directory.
/// Promise: during that time, containers keep running and none is started or stopped, no pod status is reported, and the Lease is renewed.
/// After three node status periods, 30 s by default, the node reports Ready=False. When the runtime is back, the postponed work runs in
/// order.
#pragma once

#include <deque>
#include <functional>
#include <optional>

#include "fakes/kubelet/options.hpp"
#include "harness/runtime/runtime.hpp"
#include "harness/runtime/sync.hpp"

namespace skidpad::fakes::kubelet {

inline constexpr char runtime_stopped_file[] = "runtime-stopped";
/// Served on the kubelet's health port. Answers 503 while the kubelet knows that the runtime has stopped.
inline constexpr char runtime_health_path[] = "/debug/runtime";

class ContainerRuntime {
 public:
  ContainerRuntime(runtime::Runtime& runtime, const KubeletOptions& options);

  /// Call this about once a second.
  /// @return why the node is not Ready, or "" when it is Ready again; none if nothing has changed
  std::optional<std::string> look();
  bool is_up() const { return up_.is_set(); }
  runtime::Event::Waiter wait_until_up() { return up_.wait(); }
  /// Runs the action once the runtime is up; at once if it already is.
  void when_up(std::function<void()> action);

 private:
  runtime::Runtime& runtime_;
  std::string file_;
  runtime::Duration status_period_;
  runtime::Instant last_up_;
  bool has_told_ = false;
  runtime::Event up_;
  std::deque<std::function<void()>> put_off_;
};

}  // namespace skidpad::fakes::kubelet
