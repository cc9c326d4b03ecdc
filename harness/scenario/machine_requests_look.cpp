#include "harness/scenario/machine_requests_look.hpp"

#include "harness/fault/provider_fault.hpp"
#include "harness/suites/core/events.hpp"

namespace skidpad::scenario {

runtime::Task<void> look_at_machine_requests(runtime::Runtime& runtime, client::machines::MachineProviderClientOptions provider, history::Recorder& recorder, runtime::Instant start) {
  if (provider.server.port == 0) co_return;
  runtime::HttpClientOptions options;
  options.servers.push_back(provider.server);
  runtime::HttpClient http(runtime, std::move(options));
  runtime::HttpRequest question;
  question.target = "/v1/requests";
  question.headers.set("Authorization", "Bearer " + provider.token);
  const auto answer = co_await http.request(std::move(question));
  const auto told = answer && answer.value().status == 200 ? runtime::parse_json(answer.value().body) : runtime::Result<Json>(Json());
  if (!told) co_return;
  Json requests = Json::array();
  for (const Json& request : runtime::list_at(told.value(), {"requests"})) {
    if (runtime::text_at(request, {"machine"}) != fault::trial_machine) requests.push_back(request);
  }
  if (requests.empty()) co_return;
  const double now = runtime::seconds(runtime.now() - start);
  for (Json& request : requests) {
    if (!request.contains("failing_since")) continue;
    request["failed_from"] = now - request["failing_since"].get<double>();
    request["failed_until"] = now - request["failing_until"].get<double>();
    request.erase("failing_since");
    request.erase("failing_until");
  }
  Json fields = {{"requests", std::move(requests)}};
  for (Json exchange : runtime::list_at(told.value(), {"exchanges"})) {
    for (const std::string moment : {"asked", "done"}) {
      if (exchange.contains(moment + "_ago")) exchange[moment] = now - exchange[moment + "_ago"].get<double>();
      exchange.erase(moment + "_ago");
    }
    fields["exchanges"].push_back(std::move(exchange));
  }
  recorder.event(runtime.now() - start, suites::core::MachineRequests::kind, "after", std::move(fields));
}

}  // namespace skidpad::scenario
