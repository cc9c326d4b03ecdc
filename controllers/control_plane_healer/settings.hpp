/// @file settings.hpp
/// The flags of the control-plane healer.
#pragma once

#include "harness/client/controller_host.hpp"
#include "harness/runtime/flags.hpp"

namespace skidpad::controllers::control_plane_healer {

using runtime::Duration;
using runtime::Result;
using runtime::Runtime;
using runtime::Task;
using runtime::WallTime;

inline constexpr const char* program_name = "control-plane-healer";

struct Policy {
  Duration unhealthy_after = std::chrono::minutes(5);
  Duration never_joined_after = std::chrono::minutes(10);
  Duration monitor_grace = std::chrono::seconds(50);
  Duration drain_timeout = std::chrono::minutes(10);
  Duration handover_timeout = std::chrono::minutes(1);
  Duration healthy_min = std::chrono::hours(1);
  Duration retry_period = std::chrono::minutes(1);
  std::int64_t retry_count_max = 5;
  bool paused = false;
};

struct Settings {
  std::string provider;
  std::string provider_token_file;
  std::string templates_file;
  bool follows_topology = false;
  std::string etcd_ca_file;
  std::string etcd_certificate_file;
  std::string etcd_key_file;
  Duration poll_interval = std::chrono::seconds(10);
  Policy policy;
  client::ControllerHostOptions host;

  void add_to(runtime::Flags& flags);
  Result<void> validate() const;
};

}  // namespace skidpad::controllers::control_plane_healer
