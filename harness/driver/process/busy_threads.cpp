#include "harness/driver/process/busy_threads.hpp"

#include <filesystem>
#include <sstream>

#include "harness/driver/process/system_call.hpp"

namespace skidpad::driver::process {

void BusyThreads::add_tree(std::int64_t pid) {
  std::string children;
  std::error_code gone;
  for (std::filesystem::directory_iterator thread("/proc/" + std::to_string(pid) + "/task", gone), end; !gone && thread != end;
       thread.increment(gone)) {
    stat_files_.emplace_back(pid, thread->path() / "stat");
    if (const auto listed = read_text(thread->path() / "children")) children += listed.value();
  }
  std::istringstream each(children);
  for (std::int64_t child = 0; each >> child;) add_tree(child);
}

std::vector<std::int64_t> BusyThreads::processes_below(std::int64_t ancestor) {
  constexpr unsigned looks_per_walk = 4;
  if (looks_++ % looks_per_walk == 0) {
    stat_files_.clear();
    add_tree(ancestor);
  }
  std::vector<std::int64_t> busy;
  for (const auto& [pid, file] : stat_files_) {
    if (!busy.empty() && busy.back() == pid) continue;
    const auto stat = read_text(file);
    const std::string state = stat ? stat.value().substr(stat.value().rfind(')') + 1, 2) : "";
    if (state == " R" || state == " D") busy.push_back(pid);
  }
  return busy;
}

}  // namespace skidpad::driver::process
