#include "harness/workload/scraper.hpp"

#include "harness/workload/metrics_text.hpp"

namespace skidpad::workload {
namespace {

using runtime::Result;

Task<Result<std::vector<MetricLine>>> read_metrics(Runtime& runtime, ScrapeTarget target, Duration timeout, std::string token = "") {
  runtime::HttpClientOptions options;
  if (target.tls) options.tls = {.insecure = true};  // controllers sign these certificates themselves
  options.servers.push_back(target.at);
  options.connect_timeout = options.request_timeout = timeout;
  runtime::HttpClient client(runtime, std::move(options));
  runtime::HttpRequest request;
  request.target = target.path;
  if (target.tls && !token.empty()) request.headers.add("Authorization", "Bearer " + token);
  auto response = co_await client.request(std::move(request));
  if (!response) co_return response.error();
  if (response.value().status != 200) {
    co_return runtime::Error(runtime::ErrorCode::unavailable, "/metrics answered " + std::to_string(response.value().status));
  }
  co_return parse_metrics(response.value().body, runtime::to_text(target.at) + "/metrics");
}

Task<Result<std::vector<MetricLine>>> read_metrics_through(client::KubernetesClient& api, ScrapeTarget target, Duration timeout) {
  const std::string path = client::types::pods.path(target.namespace_name) + (target.tls ? "/https:" : "/") + target.pod + ":" + std::to_string(target.at.port) + "/proxy" + target.path;
  CO_TRY(const std::string text, co_await runtime::with_timeout(api.runtime(), timeout, api.raw("GET", path)));
  co_return parse_metrics(text, path);
}

/// What one instance says, or that it is not up.
Task<void> ask(Runtime& runtime, history::Recorder& recorder, Instant start, const ScraperOptions& options, ScrapeTarget target) {
  auto reading = options.proxy != nullptr && !target.pod.empty() ? read_metrics_through(*options.proxy, target, options.timeout) : read_metrics(runtime, target, options.timeout, options.token);
  auto metrics = co_await std::move(reading);
  if (!metrics && !target.node_address.empty() && options.node_ports.contains(target.job)) {
    ScrapeTarget on_node;
    on_node.at = runtime::Endpoint{target.node_address, options.node_ports.at(target.job)};
    metrics = co_await read_metrics(runtime, on_node, options.timeout);
  }
  history::MetricSample sample;
  sample.time = runtime.now() - start;
  sample.target = runtime::to_text(target.at);
  sample.metric = "up";
  sample.labels = {{"job", target.job}};
  if (!target.pod.empty()) sample.labels["pod"] = target.pod;
  sample.value = metrics ? 1 : 0;
  recorder.sample(sample);
  if (!metrics) co_return;
  for (MetricLine& line : metrics.value()) {
    const bool kept = std::any_of(options.prefixes.begin(), options.prefixes.end(), [&](const std::string& prefix) { return line.name.starts_with(prefix); });
    if (!kept || (options.skips && options.skips(line.name))) continue;
    sample.metric = std::move(line.name);
    sample.labels = std::move(line.labels);
    sample.labels.emplace("job", target.job);
    sample.value = line.value;
    recorder.sample(sample);
  }
}

}  // namespace

Task<void> scrape_once(Runtime& runtime, history::Recorder& recorder, Instant start, const ScraperOptions& options) {
  // Side by side: one that is gone must not keep the others from being heard.
  runtime::TaskGroup asking(co_await runtime::CurrentStop());
  const std::vector<ScrapeTarget> targets = options.targets();
  for (ScrapeTarget target : targets) {
    const auto shares_port = [&target](const ScrapeTarget& other) { return other.job == target.job && other.node_address == target.node_address; };
    if (std::ranges::count_if(targets, shares_port) > 1) target.node_address.clear();  // either of them might answer
    asking.spawn("scrape", ask(runtime, recorder, start, options, std::move(target)));
  }
  co_await asking.join();
}

Task<void> scrape(Runtime& runtime, history::Recorder& recorder, Instant start, ScraperOptions options) {
  for (;;) {
    const Instant begun = runtime.now();
    co_await scrape_once(runtime, recorder, start, options);
    co_await runtime.sleep_until(std::max(begun + options.interval, runtime.now()));
  }
}

}  // namespace skidpad::workload
