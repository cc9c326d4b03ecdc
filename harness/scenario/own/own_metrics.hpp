/// @file own_metrics.hpp
/// Finds where the pod of a user's controller offers metrics, and gets the right to read them.
#pragma once

#include "harness/workload/scraper.hpp"

namespace skidpad::scenario {

/// By the annotations prometheus.io/*, a port whose name has "metrics" in it, or controller-runtime's flag. None if the pod shows none of
/// these.
std::optional<workload::ScrapeTarget> metrics_of_pod(const Json& pod);

/// Creates a ServiceAccount that may get /metrics and nothing else. @return  its token
runtime::Task<runtime::Result<std::string>> make_metrics_reader(client::KubernetesClient& admin);

}  // namespace skidpad::scenario
