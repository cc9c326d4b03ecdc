#include "harness/driver/process/container/memory_limit.hpp"

#include <unistd.h>

#include <csignal>
#include <filesystem>

#include "harness/driver/process/process_table.hpp"

namespace skidpad::driver::process {
namespace {

constexpr timespec memory_check_interval{0, 50'000'000};

/// The sum of some fields, in kB each, of one file of each process.
std::int64_t bytes_in(const std::vector<pid_t>& pids, const char* file, std::initializer_list<std::string_view> fields) {
  std::int64_t sum = 0;
  for (const pid_t pid : pids) {
    const auto text = read_text("/proc/" + std::to_string(pid) + file);
    for (const std::string_view field : fields) {
      const std::size_t at = text ? text.value().find(field) : std::string::npos;
      if (at != std::string::npos) sum += 1024 * std::strtoll(text.value().c_str() + at + field.size(), nullptr, 10);
    }
  }
  return sum;
}

}  // namespace

const timespec* MemoryLimit::time_between_checks() const { return bytes_max_ > 0 ? &memory_check_interval : nullptr; }

std::vector<pid_t> MemoryLimit::members_with(pid_t first) {
  constexpr int checks_until_settled = 40;  // a command of `kubectl exec` enters the container only after its start
  const std::string own = mount_namespace_of(first);
  if (own.empty() || own == mount_namespace_of(::getpid())) return {};
  std::vector<pid_t> members;
  std::map<pid_t, int> outside;
  std::error_code error;
  for (std::filesystem::directory_iterator entry("/proc", error), end; !error && entry != end; entry.increment(error)) {
    const auto pid = static_cast<pid_t>(std::strtol(entry->path().filename().c_str(), nullptr, 10));
    if (pid <= 0) continue;
    const int checks = checks_outside_[pid];
    if (checks < checks_until_settled && mount_namespace_of(pid) == own) members.push_back(pid);
    else outside[pid] = std::min(checks + 1, checks_until_settled);
  }
  checks_outside_ = std::move(outside);
  return members;
}

void MemoryLimit::enforce_on(pid_t first) {
  const auto now = std::chrono::steady_clock::now();
  if (bytes_max_ <= 0 || now < next_check_) return;
  next_check_ = now + std::chrono::nanoseconds(memory_check_interval.tv_nsec);
  const std::vector<pid_t> members = members_with(first);
  // The first sum is cheap, but counts a page once for each process that shares it.
  if (bytes_in(members, "/status", {"RssAnon:", "RssShmem:"}) <= bytes_max_) return;
  if (bytes_in(members, "/smaps_rollup", {"Pss_Anon:", "Pss_Shmem:"}) <= bytes_max_) {
    next_check_ += 10 * (std::chrono::steady_clock::now() - now);
    return;
  }
  (void)write_text(mark_, "");
  ::kill(first, SIGKILL);
  for (const pid_t pid : members) ::kill(pid, SIGKILL);
}

}  // namespace skidpad::driver::process
