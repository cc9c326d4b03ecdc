/// @file throttle.hpp
/// Freezes some processes for a share of every 100 ms, as the kernel throttles a container whose CPU quota another program uses up.
/// A busy program in the container would slow down every machine of this host instead.
#pragma once

#include <atomic>
#include <memory>
#include <thread>

#include "harness/driver/process/cgroup.hpp"
#include "harness/driver/process/process_table.hpp"
#include "harness/runtime/random.hpp"

namespace skidpad::driver::process {

class Throttle {
 public:
  /// @param machine  the cgroup that the processes are in, and return to
  /// @param load  more than 90% counts as 90%
  static Result<std::unique_ptr<Throttle>> begin(const Cgroup& machine, const std::vector<HostProcess>& processes, runtime::Ratio load);
  Throttle(const Throttle&) = delete;
  Throttle& operator=(const Throttle&) = delete;
  ~Throttle();

  /// Skips processes that have ended.
  void add(const std::vector<HostProcess>& processes) const;
  /// How often the kernel has reported them frozen.
  int periods_frozen() const { return periods_frozen_; }

 private:
  Throttle(Cgroup machine, Cgroup own) : machine_(std::move(machine)), own_(std::move(own)) {}
  void run(std::chrono::milliseconds frozen);

  Cgroup machine_, own_;
  std::atomic<bool> is_ending_ = false;
  std::atomic<int> periods_frozen_ = 0;
  std::thread thread_;
};

}  // namespace skidpad::driver::process
