/// @file scraper.hpp
/// Collects the controllers' own metrics while a run lasts, as Prometheus would: samples, and `up` for each attempt.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/history/recorder.hpp"
#include "harness/runtime/http/http_client.hpp"

namespace skidpad::workload {

using runtime::Duration;
using runtime::Instant;
using runtime::Runtime;
using runtime::Task;

struct ScrapeTarget {
  std::string job;                       ///< "node-healer"
  runtime::Endpoint at;
  std::string pod;                       ///< its name, which its Lease has for a holder; "" if it is no pod
  std::string node_address;
  std::string namespace_name = "kube-system";  ///< of the pod
  std::string path = "/metrics";
  bool tls = false;
  friend auto operator<=>(const ScrapeTarget&, const ScrapeTarget&) = default;
};

struct ScraperOptions {
  Duration interval{};
  Duration timeout{};
  std::vector<std::string> prefixes;     ///< of the metrics that are kept
  /// The instances there are at the moment.
  std::function<std::vector<ScrapeTarget>()> targets;
  client::KubernetesClient* proxy = nullptr;  ///< if set, pods are asked through this API
  std::map<std::string, std::uint16_t> node_ports;  ///< by job: where a pod is asked if the API does not reach it
  std::function<bool(std::string_view metric)> skips{};  ///< in spite of its prefix; may be null
  std::string token{};                                   ///< for targets with TLS, unless they are asked through the API
};

/// One sample of each. Run time is counted from `start`.
Task<void> scrape_once(Runtime& runtime, history::Recorder& recorder, Instant start, const ScraperOptions& options);
/// Until stopped.
Task<void> scrape(Runtime& runtime, history::Recorder& recorder, Instant start, ScraperOptions options);

}  // namespace skidpad::workload
