/// @file flawed_release.hpp
/// For tests of those who upgrade: a release that is bad on purpose, as its image says in $SKIDPAD_FLAW. never_ready: /readyz never says
/// so. errors_later: every answer is an error from error_free_time after the start on. half_speed: each answer takes slowness longer.
/// breaks_older_kubelets: kubelets of releases before this one get errors. leaks_memory: more and more memory is taken and never given
/// back, until the server ends as one that the kernel kills for it. The real server has no such variable.
#pragma once

#include "fakes/kube_apiserver/server/api_server.hpp"

namespace skidpad::fakes::kube_apiserver {

class FlawedRelease {
 public:
  static constexpr runtime::Duration error_free_time = std::chrono::seconds(20);
  static constexpr runtime::Duration slowness = std::chrono::milliseconds(20);
  static constexpr runtime::Duration leak_lifetime = std::chrono::seconds(20);
  static constexpr std::size_t leak_bytes_per_second = 12 << 20;  ///< three servers on one host must not take its memory away
  static constexpr int killed_for_memory = 137;                  ///< 128 and SIGKILL

  FlawedRelease(runtime::Runtime& runtime, ApiServer& server);
  /// Whether a request is to be handled here and not by the server itself.
  bool concerns(const runtime::HttpRequest& request) const;
  Task<void> handle(const runtime::HttpRequest& request, runtime::HttpResponder& responder);
  /// Ends with true when the server must die of it at once; with false if there is nothing that it could die of.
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
