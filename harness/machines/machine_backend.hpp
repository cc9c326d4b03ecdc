/// @file machine_backend.hpp
/// The interface that implements machines: as operating-system processes (harness/driver/process), as simulated ones (harness/driver/sim),
/// or as the nodes of an existing cluster (node_backend.hpp). The first two are in the folder of the driver whose parts they use. The
/// provider calls one operation at a time per machine, in a sensible order: install before power_on.
#pragma once

#include "harness/client/machines/link_rule.hpp"
#include "harness/client/machines/machine.hpp"
#include "harness/client/machines/member_step.hpp"
#include "harness/client/machines/pod_trouble.hpp"
#include "harness/client/machines/shortage.hpp"
#include "harness/runtime/task.hpp"

namespace skidpad::machines {

using namespace client::machines;  // the API's own types

using runtime::Task;

/// Every error is a problem of the machine itself (no TAP device, disk full), never an invalid request. Operations that heal or remove
/// continue after a failure and report the first error.
class MachineBackend {
 public:
  virtual ~MachineBackend() = default;
  /// The directory of the machine's disk as its processes see it, for ${ROOT}.
  virtual std::string root(const std::string& machine_name) const = 0;
  /// Addresses are <prefix>.<1..254>.<1..254>; prefix is two bytes like "10.240".
  virtual std::string address_prefix() const = 0;
  /// If the backend chooses addresses instead of the provider: the machine's address, or "" until it is installed.
  virtual std::optional<std::string> chosen_address(const std::string& /*machine_name*/) const { return std::nullopt; }
  /// Empties the disk and writes the files (expanded, absolute paths). The machine is off.
  virtual Task<Result<void>> install(const Machine& machine, std::vector<MachineFile> files) = 0;
  /// Boots the machine; returns when it answers on its address. `machine.spec.units` are expanded.
  virtual Task<Result<void>> power_on(const Machine& machine) = 0;
  /// Every process of the machine ends at once. Unsynced data is lost, if the backend supports that. The disk is kept.
  virtual Task<Result<void>> power_off(const std::string& machine_name) = 0;
  /// Powers the machine off, and removes its disk, address and links.
  virtual Task<Result<void>> destroy(const std::string& machine_name) = 0;
  /// Whether it is powered on and its first process is running.
  virtual bool alive(const std::string& machine_name) const = 0;

  // A backend may have to ask a remote machine, so none of these calls blocks the rest of the program. A change is carried out completely
  // or not at all, even if the task that waits for it is stopped.
  virtual Task<Result<std::string>> read_file(std::string machine_name, std::string path) = 0;
  /// All files below a directory, in path order, without their contents; none if it is not there.
  virtual Task<Result<std::vector<MachineFile>>> list_files(std::string machine_name, std::string directory) = 0;
  virtual Task<Result<void>> write_file(std::string machine_name, MachineFile file) = 0;
  virtual Task<Result<void>> remove_file(std::string machine_name, std::string path) = 0;
  /// Like write_file(), but for repairs: it is not a fault, and is never undone.
  virtual Task<Result<void>> store_file(std::string machine_name, MachineFile file) {
    return write_file(std::move(machine_name), std::move(file));
  }
  /// Renames a file or directory, and is never undone. not_found if there is nothing at `from`.
  virtual Task<Result<void>> move_path(std::string machine_name, std::string /*from*/, std::string /*to*/) {
    co_return runtime::Error(runtime::ErrorCode::unsupported, "machine " + machine_name + ": its files cannot be moved");
  }

  virtual Task<Result<std::vector<MachineProcess>>> processes(std::string machine_name) = 0;
  /// start_time 0 matches any. not_found if there is no such process now.
  virtual Task<Result<void>> signal_process(std::string machine_name, std::int64_t pid, std::uint64_t start_time, int signal) = 0;
  /// Stops (or resumes) every process of the machine, as a hypervisor pauses a guest.
  virtual Task<Result<void>> set_paused(std::string machine_name, bool paused) = 0;

  /// The machine may be on or off; if it is off, there is nothing to change.
  virtual Task<Result<void>> change_disk(const std::string& machine_name, DiskChange change) = 0;
  virtual Task<Result<void>> set_clock(std::string machine_name, Duration offset) = 0;
  virtual Task<Result<void>> set_clock_of_program(std::string /*machine_name*/, std::string /*program*/, Duration /*offset*/) {
    co_return runtime::Error(runtime::ErrorCode::unsupported, "all programs of a machine have the same clock");
  }

  /// Programs on the machine are short of something until the shortage is ended. A backend without shortages has nothing to end.
  virtual Task<Result<void>> begin_shortage(std::string machine_name, Shortage shortage) {
    co_return no_shortage(machine_name, shortage.of);
  }
  virtual Task<Result<void>> end_shortage(std::string /*machine_name*/, Supply /*of*/) { co_return runtime::success(); }
  virtual Task<Result<ObservedShortage>> look_at_shortage(std::string machine_name, Shortage shortage) {
    co_return no_shortage(machine_name, shortage.of);
  }

  /// The result is the observation made by PodTroubleStep::look.
  virtual Task<Result<ObservedShortage>> trouble_pod(std::string /*machine_name*/, PodTroubleRequest /*request*/) {
    co_return runtime::Error(runtime::ErrorCode::unsupported, "simulated pods have no network, volumes or processes of their own");
  }

  /// See MachineProviderClient::change_member().
  virtual Task<Result<std::string>> change_member(std::string machine_name, MemberChange /*change*/) {
    co_return runtime::Error(runtime::ErrorCode::unsupported,
                             "machine " + machine_name + ": its etcd is not restored by a distribution's procedure");
  }

  /// Applies all changes at the same moment, or none.
  virtual Task<Result<void>> change_links(std::vector<LinkChange> changes) = 0;
  /// Changes no link. If change_links() takes time, this does the part that can be done in advance.
  virtual Task<Result<void>> prepare_links(std::vector<LinkChange> /*changes*/) { co_return runtime::success(); }
  virtual Task<Result<void>> heal_all_links() = 0;
  /// Links that carried a frame or have a rule, in name order.
  virtual Task<Result<std::vector<LinkStatus>>> links() = 0;

 protected:
  static runtime::Error no_shortage(const std::string& machine_name, Supply of) {
    return runtime::Error(runtime::ErrorCode::unsupported,
                          "machine " + machine_name + ": a shortage of " + std::string(word_of(of)) + " cannot be made there");
  }
};

}  // namespace skidpad::machines
