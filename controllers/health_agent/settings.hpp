/// @file settings.hpp
/// The flags of the health agent.
#pragma once

#include "controllers/common/health/protocol.hpp"

namespace skidpad::controllers::health_agent {

using health::AgentReport;
using health::AssignedCheck;
using health::AssignedTarget;
using health::ProbeStatus;
using health::TargetKey;
using runtime::Duration;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Instant;
using runtime::Result;
using runtime::Runtime;
using runtime::Task;

struct Settings {
  std::string kubeconfig;
  std::string node_name;
  std::string node_address;
  std::string state_directory = "/var/lib/health-agent";
  std::string kubelet_directory;  ///< of skidpad's own kubelet; "" under a container runtime
  std::string container_log_directory = "/var/log/containers";
};

}  // namespace skidpad::controllers::health_agent
