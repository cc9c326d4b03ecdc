/// @file host_room.hpp
/// How many local clusters this host can run at once. Clusters mostly wait, so the number is higher than the number of processors.
#pragma once

#include <chrono>
#include <cstdint>

namespace skidpad::runtime {

class HostRoom {
 public:
  static constexpr std::size_t runs_max = 64;

  HostRoom();
  /// True at most twice a second for each processor, because a cluster is busiest when it starts.
  bool takes_another(std::size_t running);

 private:
  void sample();

  std::size_t processors_;
  std::chrono::steady_clock::time_point sampled_at_;
  std::int64_t idle_ticks_ = 0, all_ticks_ = 0;
  double idle_share_ = 1;  ///< over the last seconds
};

}  // namespace skidpad::runtime
