#include "harness/suites/catalog/served_catalog.hpp"

#include "harness/suites/catalog/objects.hpp"

namespace skidpad::suites::catalog {

std::unique_ptr<runtime::Listener> listen_for_catalog(scenario::RunContext& run) {
  runtime::ListenOptions options;
  options.at.address = run.provider.server.address;
  auto listener = run.runtime.network().listen(std::move(options));
  if (!listener) run.abort("serving the catalog: " + listener.error().message);
  return std::move(listener.value());
}

runtime::Task<void> send_catalog(runtime::HttpResponder& responder, std::string archive) {
  runtime::HttpResponse response;
  response.body = std::move(archive);
  (void)co_await responder.send(std::move(response));
}

runtime::Task<runtime::Duration> create_catalog(scenario::RunContext& run, runtime::Endpoint server) {
  const auto asked = run.plan.cluster.controllers.at("catalog").span("poll_interval");
  const runtime::Duration poll =
      std::chrono::ceil<std::chrono::milliseconds>(asked ? asked->fixed : 3 * run.plan.timers.healer_poll_interval);
  Json object;
  object["metadata"]["name"] = "scenario";
  object["spec"] = {{"source", "http://" + runtime::to_text(server) + "/catalog.tar.gz"},
                    {"pollInterval", runtime::format_go_duration(poll)}};
  co_await create_when_defined(run, catalogs, std::move(object));
  co_return poll;
}

runtime::Task<void> create_when_defined(scenario::RunContext& run, client::ResourceType type, Json object) {
  object["apiVersion"] = type.api_version();
  object["kind"] = type.kind;
  const runtime::Instant due = run.runtime.now() + run.plan.resolved(run.plan.scenario.steady_state.within);
  for (;;) {
    const auto created = co_await run.admin->create(type, object);
    if (created || created.error().code == runtime::ErrorCode::already_exists) co_return;
    if (run.runtime.now() >= due) run.abort("creating the " + type.kind + " for the catalog controller: " + created.error().message);
    co_await run.runtime.sleep_for(std::chrono::milliseconds(200));
  }
}

}  // namespace skidpad::suites::catalog
