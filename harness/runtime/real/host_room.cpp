#include "harness/runtime/real/host_room.hpp"

#include <sched.h>

#include <algorithm>
#include <fstream>
#include <limits>
#include <utility>

#include "harness/runtime/real/child_runs.hpp"

namespace skidpad::runtime {
namespace {

constexpr std::size_t trials_per_processor_min = 3, trials_per_processor_max = 12;
constexpr std::int64_t trial_memory_reserve = std::int64_t{1} << 30;
constexpr double trial_idle_share_min = 0.12;

/// The number after `word`, or the first number if no word is given; 0 if there is none.
std::int64_t number_in_file(const char* file, std::string_view word = "") {
  std::ifstream text(file);
  for (std::string seen; seen != word && text >> seen;) {
  }
  std::int64_t number = 0;
  text >> number;
  return number;
}

/// In a container, /proc reports the memory of the whole host, so this also checks the cgroup's limit.
std::int64_t memory_left() {
  const std::int64_t of_host = number_in_file("/proc/meminfo", "MemAvailable:") * 1024, limit = number_in_file("/sys/fs/cgroup/memory.max");
  if (limit == 0) return of_host;
  return std::min(of_host,
                  limit - number_in_file("/sys/fs/cgroup/memory.stat", "anon") - number_in_file("/sys/fs/cgroup/memory.stat", "shmem"));
}

std::size_t processors_within_quota() {
  std::size_t quota = 0, period = 0;
  std::ifstream("/sys/fs/cgroup/cpu.max") >> quota >> period;
  return period == 0 ? processor_count() : std::clamp<std::size_t>(quota / period, 1, processor_count());
}

}  // namespace

HostRoom::HostRoom() : processors_(processors_within_quota()) {}

void HostRoom::sample() {
  constexpr int columns = 8, idle_column = 3;
  constexpr double weight = 0.2;
  cpu_set_t allowed{};
  ::sched_getaffinity(0, sizeof allowed, &allowed);
  std::ifstream stat("/proc/stat");
  std::int64_t idle = 0, all = 0, ticks = 0;
  for (std::string name; stat >> name && name.starts_with("cpu"); stat.ignore(std::numeric_limits<std::streamsize>::max(), '\n')) {
    if (name == "cpu" || !CPU_ISSET(std::stoul(name.substr(3)), &allowed)) continue;
    for (int column = 0; column < columns && stat >> ticks; ++column) {
      all += ticks;
      if (column == idle_column) idle += ticks;
    }
  }
  if (all == all_ticks_) return;
  const double now =
      static_cast<double>(idle - std::exchange(idle_ticks_, idle)) / static_cast<double>(all - std::exchange(all_ticks_, all));
  idle_share_ = std::min(now, idle_share_ + weight * (now - idle_share_));
}

bool HostRoom::takes_another(std::size_t running) {
  const auto now = std::chrono::steady_clock::now();
  if (running == 0) return true;
  if (now - sampled_at_ < std::chrono::milliseconds(500 / processors_)) return false;
  sampled_at_ = now;
  sample();
  const bool has_idle_time = idle_share_ > trial_idle_share_min && processors_ == processor_count();
  return running < processors_ * (has_idle_time ? trials_per_processor_max : trials_per_processor_min) &&
         memory_left() > trial_memory_reserve;
}

}  // namespace skidpad::runtime
