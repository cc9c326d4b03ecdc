/// @file stop_conditions.hpp
/// The conditions under which a run ends early and reverts its faults. The cluster's administrator sets them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/runtime/time.hpp"

namespace skidpad::client {

/// A Prometheus, and which of its alerts count.
struct AlertSource {
  std::string url;                  ///< "http://prometheus.lab:9090", perhaps with a path before /api/v1
  std::vector<std::string> alerts;  ///< alert names; empty = all alerts with the severity below
  std::string severity = "critical";
  std::string token_file;           ///< "" = no token
  std::string ca_file;              ///< "" = the authorities that this machine trusts
};

struct StopConditions {
  std::optional<runtime::Duration> api_down;       ///< no API server has been ready for so long
  std::optional<std::size_t> nodes_ready_below;
  std::optional<std::size_t> etcd_healthy_below;
  std::optional<std::size_t> pods_ready_below;     ///< of the run's workload
  std::optional<AlertSource> alerts;

  bool any() const { return api_down || nodes_ready_below || etcd_healthy_below || pods_ready_below || alerts; }
};

}  // namespace skidpad::client
