/// @file disk_trouble.hpp
/// Makes the disk of a machine full or slow for the etcd on it, or for a pod: strace alters what the kernel answers to a live process.
/// Full: writes at an offset (pwrite) and fallocate get ENOSPC; so etcd writes its database and lengthens its log.
/// Slow: each fsync and fdatasync comes later; and each write to etcd's log, if that is asked for.
/// Promise: etcd's ancestors on the machine are held, too, so that one started again meets the same disk; nothing on the disk is
/// touched. strace ends with the last process it holds, thus with the machine, and carries the run's tag for a sweep.
/// Not reached: programs that only append, such as the kubelet with its logs.
#pragma once

#include "harness/client/machines/machine.hpp"
#include "harness/driver/process/process_table.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::driver::process {

/// strace's path; "" if it is not on PATH.
std::string find_tracer();

/// etcd, and what stands between it and the machine's first process.
std::vector<HostProcess> etcd_and_its_ancestors(std::int64_t init_host_pid);

/// Also if it is gone.
bool is_traced(const HostProcess& process);

class DiskTrouble {
 public:
  /// @param tag  see process_table.hpp
  /// @param log  gets a line for each call that is altered
  DiskTrouble(runtime::Runtime& runtime, std::string tag, std::function<std::vector<HostProcess>()> processes, std::string log = "/dev/null")
      : runtime_(runtime), tag_(std::move(tag)), processes_(std::move(processes)), log_(std::move(log)) {}
  /// One at a time. Returns when every process is held, or let go again.
  runtime::Task<Result<void>> change(client::machines::DiskChange change);
  bool has_ended() const { return !tracer_ || tracer_->exit_status().has_value(); }

 private:
  runtime::Task<Result<void>> let_go();
  runtime::Task<Result<void>> hold();
  runtime::Runtime& runtime_;
  std::string tag_;
  std::function<std::vector<HostProcess>()> processes_;
  std::string log_;
  bool full_ = false;
  runtime::Duration sync_delay_{};
  runtime::Duration write_delay_{};
  std::unique_ptr<runtime::Process> tracer_;
};

}  // namespace skidpad::driver::process
