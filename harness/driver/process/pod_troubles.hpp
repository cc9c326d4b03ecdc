/// @file pod_troubles.hpp
/// The faults of single pods and volumes that are in force on the machines of this host.
/// Promise: a volume stays full or failing until the last fault that requires it has ended.
#pragma once

#include "harness/client/machines/shortage.hpp"
#include "harness/driver/process/cluster_disks.hpp"
#include "harness/driver/process/disk_trouble.hpp"
#include "harness/driver/process/pod_wire.hpp"
#include "harness/driver/process/throttle.hpp"

namespace skidpad::driver::process {

/// The machine of a pod, as it is now.
struct PodHome {
  std::string machine, directory;
  ClusterDisks* disks = nullptr;
  std::string why_no_disks;
  std::int64_t init = 0;  ///< host PID of the machine's init; 0 if the machine is off
  std::string address{};
  Cgroup cgroup{};
};

class PodTroubles {
 public:
  using Observation = client::machines::ObservedShortage;
  using Trouble = client::machines::PodTrouble;

  /// @param tag  see process_table.hpp
  PodTroubles(runtime::Runtime& runtime, std::string tag) : runtime_(runtime), tag_(std::move(tag)) {}

  runtime::Task<Result<Observation>> carry_out(PodHome home, client::machines::PodTroubleRequest request);
  /// Extends container faults to commands that have entered the container since, such as by `kubectl exec`. Call it a few times a second.
  runtime::Task<void> follow_newcomers();
  /// Call when the machine is powered off. Volume faults stay in force.
  void forget(const std::string& machine);

 private:
  struct Active {
    std::string machine;
    Trouble trouble;
    std::int64_t init = 0;  ///< host PID of the machine's init
    std::string trace{};  ///< the file of its tracers
    std::shared_ptr<PodWire> wire{};  ///< shared by all network faults of the pod
    std::vector<std::shared_ptr<DiskTrouble>> tracers{};
    std::unique_ptr<Throttle> throttle{};
  };

  static Result<void> check(const PodHome& home, const Trouble& trouble);
  runtime::Task<Result<void>> begin(PodHome home, Trouble trouble);
  runtime::Task<Result<void>> end(PodHome home, std::string id);
  /// Adds a tracer for the processes that have none yet.
  runtime::Task<Result<void>> add_tracer(Active& active);
  Result<std::shared_ptr<PodWire>> wire_for(const PodHome& home, const std::string& address);
  Result<void> update_volume(const PodHome& home, const std::string& handle) const;
  Result<Observation> look(const PodHome& home, const std::string& id) const;

  runtime::Runtime& runtime_;
  std::string tag_;
  std::map<std::string, Active> active_;  ///< by ID
  runtime::Mutex changing_;  ///< held while anything but forget() changes active_
};

}  // namespace skidpad::driver::process
