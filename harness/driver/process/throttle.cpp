#include "harness/driver/process/throttle.hpp"

#include <csignal>

namespace skidpad::driver::process {
namespace {

constexpr std::chrono::milliseconds throttle_period{100};
constexpr std::uint64_t throttle_percent_max = 90;

}  // namespace

Result<std::unique_ptr<Throttle>> Throttle::begin(const Cgroup& machine, const std::vector<HostProcess>& processes, runtime::Ratio load) {
  ASSERT(!processes.empty());
  TRY(Cgroup own, machine.create_below("throttled-" + std::to_string(processes.front().host_pid)));
  std::unique_ptr<Throttle> throttle(new Throttle(machine, std::move(own)));
  TRY(throttle->own_.add(processes.front().host_pid));
  throttle->add(processes);
  const auto percent = std::clamp<std::uint64_t>(100 * load.numerator / load.denominator, 1, throttle_percent_max);
  const auto frozen = throttle_period * static_cast<int>(percent) / 100;
  throttle->thread_ = std::thread([self = throttle.get(), frozen] { self->run(frozen); });
  return throttle;
}

void Throttle::add(const std::vector<HostProcess>& processes) const {
  for (const HostProcess& process : processes) (void)own_.add(process.host_pid);
}

void Throttle::run(std::chrono::milliseconds frozen) {
  sigset_t all;
  ::sigfillset(&all);
  ::pthread_sigmask(SIG_BLOCK, &all, nullptr);
  while (!is_ending_) {
    (void)own_.set_frozen(true);
    std::this_thread::sleep_for(frozen);
    if (own_.is_frozen()) ++periods_frozen_;
    (void)own_.set_frozen(false);
    std::this_thread::sleep_for(throttle_period - frozen);
  }
}

Throttle::~Throttle() {
  is_ending_ = true;
  if (thread_.joinable()) thread_.join();
  own_.move_processes_to(machine_);
  (void)own_.remove();
}

}  // namespace skidpad::driver::process
