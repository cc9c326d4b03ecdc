#include "fakes/kube_apiserver/server/flawed_release.hpp"

#include "harness/runtime/release.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::fakes::kube_apiserver {

FlawedRelease::FlawedRelease(runtime::Runtime& runtime, ApiServer& server)
    : runtime_(runtime), server_(server), sound_until_(runtime.now() + error_free_time) {
  const std::string word = runtime.environment(runtime::flaw_variable);
  if (word == "never_ready") flaw_ = Flaw::never_ready;
  if (word == "errors_later") flaw_ = Flaw::errors_later;
  if (word == "half_speed") flaw_ = Flaw::half_speed;
  if (word == "breaks_older_kubelets") flaw_ = Flaw::breaks_older_kubelets;
  if (word == "leaks_memory") flaw_ = Flaw::leaks_memory;
}

bool FlawedRelease::concerns(const runtime::HttpRequest& request) const {
  switch (flaw_) {
    case Flaw::none: return false;
    case Flaw::never_ready: return request.path().starts_with("/readyz");
    case Flaw::errors_later: return runtime_.now() >= sound_until_;
    case Flaw::half_speed: return true;
    case Flaw::breaks_older_kubelets: return is_older_kubelet(request);
    case Flaw::leaks_memory: return false;
  }
  return false;
}

/// Judged by the User-Agent: "kubelet/v1.32.13 (linux/amd64) ...".
bool FlawedRelease::is_older_kubelet(const runtime::HttpRequest& request) const {
  constexpr std::string_view program = "kubelet/";
  const std::string_view agent = request.headers.get("User-Agent");
  if (!agent.starts_with(program)) return false;
  const auto kubelet = runtime::parse_version(agent.substr(program.size(), agent.find(' ') - program.size()));
  const auto own = runtime::parse_version(runtime::release_of(runtime_));
  return kubelet && own && compare(kubelet.value(), own.value()) < 0;
}

Task<bool> FlawedRelease::wear_out() {
  if (flaw_ != Flaw::leaks_memory) co_return false;
  const runtime::Instant end = runtime_.now() + leak_lifetime;
  // Simulated programs share the memory of one real process, so they must not really leak.
  const bool has_memory = runtime_.disk().exists("/proc/self/statm");
  while (runtime_.now() < end) {
    if (has_memory) leaked_.emplace_back(leak_bytes_per_second, 'x');
    co_await runtime_.sleep_for(std::chrono::seconds(1));
  }
  co_return true;
}

Task<void> FlawedRelease::handle(const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
  if (flaw_ == Flaw::half_speed) {
    co_await runtime_.sleep_for(slowness);
    co_await server_.handle(request, responder);
    co_return;
  }
  runtime::HttpResponse response;
  response.status = 500;
  response.headers.add("Content-Type", "text/plain; charset=utf-8");
  response.body = "this release is flawed on purpose\n";
  (void)co_await responder.send(std::move(response));
}

}  // namespace skidpad::fakes::kube_apiserver
