#include "harness/driver/process/signal_pause.hpp"

#include <signal.h>
#include <unistd.h>

#include "harness/driver/process/monotonic_clock.hpp"

namespace skidpad::driver::process {

Result<void> SignalPause::begin(std::int64_t init_host_pid) {
  // A process may start another before its signal arrives.
  for (const auto due = monotonic_now() + std::chrono::seconds(2); monotonic_now() < due; ::usleep(1000)) {
    bool any_runs = false;
    for (const HostProcess& process : processes_in_namespace_of(init_host_pid)) {
      if (process.state == 'T' || process.state == 'Z') continue;
      const bool is_new = stopped_.emplace(process.host_pid, process).second;
      if (is_new) (void)send_signal(process, SIGSTOP);  // it may have ended
      any_runs = any_runs || is_new || process.state == 'R' || process.state == 'S';
    }
    if (!any_runs) return success();
  }
  end();
  return Error(ErrorCode::timeout, "pause a machine: some of its processes do not stop");
}

void SignalPause::end() {
  for (const auto& [pid, process] : std::exchange(stopped_, {})) (void)send_signal(process, SIGCONT);
}

}  // namespace skidpad::driver::process
