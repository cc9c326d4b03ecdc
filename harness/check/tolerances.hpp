/// @file tolerances.hpp
/// What judges allow for errors of measurement. Unlike a waiver, a tolerance depends on no fault. tolerances() has the reason for each.
#pragma once

#include "harness/check/observed.hpp"

namespace skidpad::check {

inline constexpr Duration healer_event_delay = std::chrono::milliseconds(200);
inline constexpr Duration healer_call_delay = std::chrono::milliseconds(300);
inline constexpr Duration healer_last_steps = std::chrono::seconds(30);
inline constexpr Duration node_return_delay = std::chrono::seconds(30);
inline constexpr Duration status_watch_delay = std::chrono::seconds(2);
inline constexpr Duration pod_watch_delay = std::chrono::milliseconds(500);
inline constexpr Duration api_catching_up = std::chrono::seconds(30);
inline constexpr Duration endpoints_delay = std::chrono::seconds(10);
inline constexpr Duration etcd_watch_failover = std::chrono::seconds(15);
inline constexpr Duration event_retry_delay = std::chrono::seconds(12);
inline constexpr Duration defragmentation_poll = std::chrono::milliseconds(1500);
inline constexpr Duration leader_exit_time = std::chrono::seconds(2);
inline constexpr Duration watch_jitter = std::chrono::seconds(1);
inline constexpr Duration data_pace_jitter = std::chrono::seconds(1);
inline constexpr Duration data_write_near = std::chrono::seconds(10);

Duration checkpoint_seen_late(const Observed& run);

struct Tolerance {
  std::string_view name;
  std::string size;
  std::string_view because;
};

/// The tolerances above, and those in patience.hpp and probes.hpp.
std::vector<Tolerance> tolerances();

}  // namespace skidpad::check
