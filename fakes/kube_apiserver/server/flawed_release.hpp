/// @file flawed_release.hpp
/// A deliberately broken release, for testing upgrades. Its image names the flaw in $SKIDPAD_FLAW. The real server has no such variable.
/// - never_ready: /readyz never succeeds.
/// - errors_later: once error_free_time has passed since the start, every response is an error.
/// - half_speed: each response is delayed by `slowness`.
/// - breaks_older_kubelets: kubelets of earlier releases get errors.
/// - leaks_memory: memory use grows until the server exits as if it had been OOM-killed.
#pragma once

#include "fakes/kube_apiserver/server/api_server.hpp"

namespace skidpad::fakes::kube_apiserver {

class FlawedRelease {
 public:
  static constexpr runtime::Duration error_free_time = std::chrono::seconds(20);
  static constexpr runtime::Duration slowness = std::chrono::milliseconds(20);
  static constexpr runtime::Duration leak_lifetime = std::chrono::seconds(20);
  static constexpr std::size_t leak_bytes_per_second = 12 << 20;  ///< three servers must not exhaust one host's memory
  static constexpr int killed_for_memory = 137;                  ///< 128 + SIGKILL

  FlawedRelease(runtime::Runtime& runtime, ApiServer& server);
  /// Whether a request is to be handled here and not by the server itself.
  bool concerns(const runtime::HttpRequest& request) const;
  Task<void> handle(const runtime::HttpRequest& request, runtime::HttpResponder& responder);
  /// Returns true when the flaw requires the server to exit at once, and false if the flaw is not fatal.
  Task<bool> wear_out();

 private:
  enum class Flaw {
    none,
    never_ready,
    errors_later,
    half_speed,
    breaks_older_kubelets,
    leaks_memory
  };
  bool is_older_kubelet(const runtime::HttpRequest& request) const;

  runtime::Runtime& runtime_;
  ApiServer& server_;
  Flaw flaw_ = Flaw::none;
  runtime::Instant sound_until_;
  std::vector<std::string> leaked_;
};

}  // namespace skidpad::fakes::kube_apiserver
