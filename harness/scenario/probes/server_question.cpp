// Probes of one server, which is a Service or outside the cluster: http, promql and tcp.
#include "harness/client/url.hpp"
#include "harness/scenario/probes/probe_checks.hpp"
#include "harness/scenario/probes/requester.hpp"
#include "harness/scenario/probes/service_way.hpp"
#include "harness/workload/promql_answer.hpp"

namespace skidpad::scenario::probes {
namespace {

std::string namespace_of_service(const Setting& setting) {
  const RunContext& run = setting.run;
  if (setting.probe.namespace_name) return *setting.probe.namespace_name;
  if (asks_workload(run.plan.scenario, setting.probe)) return run.plan.workload_namespace;
  std::set<std::string> found;
  for (const Manifest& manifest : run.installed) {
    if (runtime::text_at(manifest.object, {"kind"}) == "Service" && client::name_of(manifest.object) == setting.probe.service) {
      found.insert(client::namespace_of(manifest.object));
    }
  }
  if (found.size() > 1) {
    run.refuse(probe_key(setting.index) + ".service",
               "is installed in " + *found.begin() + " and in " + *found.rbegin() + "; expected a `namespace`");
  }
  return found.empty() ? run.plan.workload_namespace : *found.begin();
}

/// @param base  path and query of Prometheus' URL
std::string promql_target(const std::string& base, const std::string& query) {
  const std::size_t mark = base.find('?');
  std::string path = base.substr(0, mark);
  while (path.ends_with('/')) path.pop_back();
  if (!path.ends_with("/api/v1/query")) path += "/api/v1/query";
  return path + (mark == std::string::npos ? "?" : base.substr(mark) + "&") + "query=" + runtime::percent_encode(query);
}

class ServerQuestion final : public Question {
 public:
  explicit ServerQuestion(Setting setting) : setting_(setting), probe_(setting.probe), requester_(setting) {
    if (probe_.service) {
      way_.emplace(setting, client::NamespacedName{namespace_of_service(setting), *probe_.service}, probe_.port.value_or(""));
    }
  }

  std::string subject() const override {
    if (probe_.query) return *probe_.query;
    if (probe_.url) return *probe_.url;
    return (way_ ? way_->host() : *probe_.host) + (probe_.port ? ":" + *probe_.port : "") +
           (probe_.kind == ProbeKind::http ? probe_.path : "") + (probe_.from == Origin::pod ? ", from a pod" : "");
  }

  Task<Result<void>> ask() override {
    if (probe_.kind == ProbeKind::tcp) co_return co_await connect();
    CO_TRY(Destination to, co_await destination());
    if (probe_.query) to.target = promql_target(to.target, *probe_.query);
    CO_TRY(const runtime::HttpResponse response, co_await requester_.send(std::move(to)));
    if (way_) way_->confirm();
    co_return check(response);
  }

  Task<Result<void>> ask_each_endpoint(Duration patience) override {
    if (!way_ || probe_.query) co_return runtime::success();
    const std::map<std::string, Route> routes = way_->to_each_pod();
    for (const auto& [pod, route] : routes) {
      auto asking = ask_at(route);
      const auto answer = co_await runtime::with_timeout<void>(setting_.run.runtime, patience, std::move(asking));
      if (!answer) co_return wrap(answer.error(), "pod " + pod);
    }
    co_return runtime::success();
  }

 private:
  Task<Result<void>> ask_at(Route route) {
    if (probe_.kind == ProbeKind::tcp) co_return co_await knock(setting_, route);
    CO_TRY(const runtime::HttpResponse response, co_await requester_.send(service_at(route)));
    co_return check(response);
  }

  /// Not through a node: skidpad's own kube-proxy accepts a connection before the endpoint has.
  Task<Result<void>> connect() {
    const Result<Route> route = way_ ? way_->to_endpoint() : route_to_host(setting_.run, {*probe_.host, probe_port_number(probe_)});
    if (!route) co_return route.error();
    co_return co_await knock(setting_, route.value());
  }

  Task<Result<Route>> route_to_service() {
    if (probe_.from == Origin::pod) co_return way_->from_pod();
    co_return co_await way_->through_node();
  }

  Task<Result<Destination>> destination() {
    if (probe_.url) {
      CO_TRY(const client::Url url, client::parse_url(*probe_.url));
      co_return Destination{.route = route_to_host(setting_.run, url.at),
                            .host = url.host,
                            .server_name = url.at.address,
                            .is_tls = url.tls,
                            .namespace_name = "",
                            .target = url.target};
    }
    CO_TRY(const Route route, co_await route_to_service());
    co_return service_at(route);
  }

  Destination service_at(const Route& route) const {
    return {.route = route,
            .host = way_->host(),
            .server_name = way_->host(),
            .is_tls = probe_.tls.has_value(),
            .namespace_name = way_->service().namespace_name,
            .target = probe_.path};
  }

  /// Secrets are hidden before the text is cut.
  std::string start_of(std::string_view body) const {
    constexpr std::size_t shown_max = 100;
    std::string text = setting_.secrets.redact(body.substr(0, body.find_last_not_of(" \r\n") + 1));
    if (text.size() > shown_max) text = text.substr(0, shown_max) + "...";
    return text.empty() ? "" : ": " + text;
  }

  Result<void> check(const runtime::HttpResponse& response) const {
    if (!probe_.query) {
      auto checked = check_status(probe_, response.status);
      if (checked) checked = check_match(probe_, "the body of " + std::to_string(response.body.size()) + " bytes", response.body);
      if (!checked) checked.error().message += start_of(response.body);
      return checked;
    }
    auto holds = workload::check_promql_answer(*probe_.query, response.status, response.body);
    if (!holds && holds.error().code == ErrorCode::invalid) return setting_.blame(ErrorCode::invalid, "query", holds.error().message);
    return holds;
  }

  Setting setting_;
  const Probe& probe_;
  Requester requester_;
  std::optional<ServiceWay> way_;
};

}  // namespace

std::unique_ptr<Question> make_server_question(Setting setting) { return std::make_unique<ServerQuestion>(setting); }

}  // namespace skidpad::scenario::probes
