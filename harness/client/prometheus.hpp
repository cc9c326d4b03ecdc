/// @file prometheus.hpp
/// Asks a Prometheus which alerts fire, by its HTTP API.
/// Promise: reads only. Any server that answers at /api/v1/alerts as Prometheus does will do (Thanos Ruler, VictoriaMetrics' vmalert).
#pragma once

#include "harness/client/stop_conditions.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::client {

/// The firing alerts that `source` selects, such as "etcdNoLeader (instance 10.0.0.1:2379)". Reads the token file on each call, because
/// some tokens are renewed on disk.
runtime::Task<runtime::Result<std::vector<std::string>>> firing_alerts(runtime::Runtime& runtime, AlertSource source);

/// Like firing_alerts(), from a response body.
runtime::Result<std::vector<std::string>> firing_alerts_in(std::string_view body, const AlertSource& source);

}  // namespace skidpad::client
