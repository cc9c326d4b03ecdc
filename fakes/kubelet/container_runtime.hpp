/// @file container_runtime.hpp
/// This kubelet runs containers by itself. While a file of a certain name lies in its root directory, it behaves like a kubelet whose
/// container runtime has stopped. Promise: meanwhile containers keep running and none is started or ended, no pod's status is reported, and
/// the Lease is renewed. After three periods of the node's status, 30 s by default, the node says Ready=False. What was put off is then
/// done in its order.
#pragma once

#include <deque>
#include <functional>
#include <optional>

#include "fakes/kubelet/options.hpp"
#include "harness/runtime/runtime.hpp"
#include "harness/runtime/sync.hpp"

namespace skidpad::fakes::kubelet {

inline constexpr char runtime_stopped_file[] = "runtime-stopped";
/// On the kubelet's port for health: 503 while it knows that the runtime has stopped.
inline constexpr char runtime_health_path[] = "/debug/runtime";

class ContainerRuntime {
 public:
  ContainerRuntime(runtime::Runtime& runtime, const KubeletOptions& options);

  /// To be called about once a second.
  /// @return only when it changes: why the node is not Ready; "" when it is again
  std::optional<std::string> look();
  bool is_up() const { return up_.is_set(); }
  runtime::Event::Waiter wait_until_up() { return up_.wait(); }
  /// At once if it is.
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
