#include "harness/driver/proxy/passing_call.hpp"

#include "fakes/kube_apiserver/server/request_info.hpp"
#include "harness/calls/effect.hpp"
#include "harness/calls/responders.hpp"

namespace skidpad::driver::proxy {

Task<std::optional<runtime::HttpResponse>> PassingCall::ask(const runtime::HttpRequest& question, Answered answered) const {
  ASSERT(!is_stream);
  if (!answered) answered = [](int, std::string_view) {};
  calls::KeepingResponder keeper(responder);
  co_await relay(question, keeper, answered);
  co_return std::move(keeper.kept);
}

Task<void> PassingCall::answer(runtime::HttpResponse response) const {
  report(response.status, "");
  (void)co_await responder.send(std::move(response));
}

std::string PassingCall::parameter(std::string_view name) const {
  return fakes::kube_apiserver::query_value(runtime::parse_query(request.query()), name);
}

runtime::HttpRequest PassingCall::with_parameters(const std::map<std::string, std::string>& changes) const {
  auto parameters = runtime::parse_query(request.query());
  std::erase_if(parameters, [&changes](const auto& each) { return changes.contains(each.first); });
  std::ranges::copy_if(changes, std::back_inserter(parameters), [](const auto& each) { return !each.second.empty(); });
  std::string query;
  for (const auto& [key, value] : parameters) {
    query += (query.empty() ? "?" : "&") + runtime::percent_encode(key) + "=" + runtime::percent_encode(value);
  }
  runtime::HttpRequest changed = request;
  changed.target = std::string(request.path()) + query;
  return changed;
}

runtime::HttpResponse no_streaming_lists() {
  return calls::failure(422, "Invalid", "sendInitialEvents is forbidden for watch unless the WatchList feature gate is enabled");
}

}  // namespace skidpad::driver::proxy
