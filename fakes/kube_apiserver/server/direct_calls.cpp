#include "fakes/kube_apiserver/server/direct_calls.hpp"

namespace skidpad::fakes::kube_apiserver {

void DirectCalls::note(const User& user, const runtime::HttpRequest& request, runtime::WallTime now) {
  constexpr std::string_view account_prefix = "system:serviceaccount:";
  constexpr std::size_t pods_max = 10'000, path_bytes_max = 200;
  if (!user.name.starts_with(account_prefix) || request.headers.get("Via") == proxy_mark) return;
  const auto pod = user.extra.find("authentication.kubernetes.io/pod-name");
  if (pod == user.extra.end() || pod->second.empty()) return;
  const std::string key = user.name.substr(account_prefix.size(), user.name.rfind(':') - account_prefix.size()) + "/" + pod->second.front();
  if (last_.size() >= pods_max && !last_.contains(key)) {
    last_.erase(std::ranges::min_element(last_, {}, [](const auto& entry) { return entry.second.at; }));
  }
  last_[key] = {request.method + " " + std::string(request.path().substr(0, path_bytes_max)), now};
}

runtime::Task<void> DirectCalls::tell(runtime::HttpResponder& responder) const {
  Json all = Json::object();
  for (const auto& [pod, last] : last_) all[pod] = {{"call", last.call}, {"at", runtime::format_rfc3339_micro(last.at)}};
  runtime::HttpResponse response{200, {{"Content-Type", "application/json"}}, all.dump(-1, ' ', false, Json::error_handler_t::replace)};
  (void)co_await responder.send(std::move(response));
}

}  // namespace skidpad::fakes::kube_apiserver
