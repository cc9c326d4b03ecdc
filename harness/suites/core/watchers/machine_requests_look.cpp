#include "harness/suites/core/watchers/machine_requests_look.hpp"

#include "harness/fault/provider_fault.hpp"
#include "harness/suites/core/events.hpp"

namespace skidpad::scenario {

runtime::Task<Json> ask_provider_for_requests(runtime::Runtime& runtime, client::machines::MachineProviderClientOptions provider,
                                              std::string query) {
  runtime::HttpClientOptions options;
  options.servers.push_back(provider.server);
  runtime::HttpClient http(runtime, std::move(options));
  runtime::HttpRequest question;
  question.target = "/v1/requests" + query;
  question.headers.set("Authorization", "Bearer " + provider.token);
  const auto answer = co_await http.request(std::move(question));
  const auto told = answer && answer.value().status == 200 ? runtime::parse_json(answer.value().body) : runtime::Result<Json>(Json());
  co_return told ? told.value() : Json();
}

runtime::Task<void> look_at_machine_requests(runtime::Runtime& runtime, client::machines::MachineProviderClientOptions provider,
                                             history::Recorder& recorder, runtime::Instant start) {
  if (provider.server.port == 0) co_return;
  const Json told = co_await ask_provider_for_requests(runtime, std::move(provider), "");
  using runtime::text_at;
  const double now = runtime::seconds(runtime.now() - start);
  const auto moment = [now](const Json& object, const char* ago) {
    return object.contains(ago) ? std::optional(now - object[ago].get<double>()) : std::nullopt;
  };
  suites::core::MachineRequests seen;
  for (const Json& request : runtime::list_at(told, {"requests"})) {
    if (text_at(request, {"machine"}) == fault::trial_machine) continue;
    seen.requests.push_back({text_at(request, {"machine"}), text_at(request, {"verb"}), runtime::integer_at(request, {"tries"}),
                             runtime::integer_at(request, {"failures"}), moment(request, "failing_since").value_or(0),
                             moment(request, "failing_until").value_or(0)});
  }
  for (const Json& exchange : runtime::list_at(told, {"exchanges"})) {
    seen.exchanges.push_back({text_at(exchange, {"machine"}), text_at(exchange, {"program"}), text_at(exchange, {"image"}),
                              moment(exchange, "asked_ago").value_or(0), moment(exchange, "done_ago")});
  }
  if (!seen.requests.empty()) recorder.event(runtime.now() - start, "after", std::move(seen));
}

}  // namespace skidpad::scenario
