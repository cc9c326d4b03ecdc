/// @file sim_driver.hpp
/// A whole cluster in one thread and in virtual time: the same programs as everywhere, on simulated machines.
#pragma once

#include "harness/driver/driver.hpp"
#include "harness/driver/following_runtime.hpp"
#include "harness/driver/sim/sim_backend.hpp"
#include "harness/machines/machine_provider.hpp"

namespace skidpad::driver::sim {

struct SimDriverOptions {
  runtime::sim::WorldOptions world;
  Duration provisioning_delay{};
  /// Programs in place of the bundled ones, or beside them: a planted bug, a controller of another build.
  std::map<std::string, runtime::sim::SimProgram> programs;
  /// Asked between events: true stops what run() runs, as a signal does elsewhere.
  std::function<bool()> stop_requested = [] { return false; };
  /// The process ends with the run: no time is spent on freeing what was torn down.
  bool ends_at_once = false;
};

class SimDriver final : public Driver {
 public:
  explicit SimDriver(SimDriverOptions options);
  ~SimDriver() override;
  std::string name() const override { return "sim"; }
  static Prospect prospect(Capability capability);
  std::string lacks(Capability capability) const override { return prospect(capability).why; }
  runtime::Runtime& runtime() override { return *following_; }
  void redirect(const std::string& alias, const std::string& address) override { following_->follow_replacement(alias, address); }
  void follow(const std::string& planned_address, const std::string& address_now) override { following_->follow(planned_address, address_now); }
  MachineProviderClient& machines() override { return *client_; }
  void prepare(cluster::ClusterSpec& spec) const override;
  void run(Task<void> task) override;
  Task<Leftovers> tear_down() override;
  runtime::sim::World* simulated_world() override { return &world_; }
  runtime::sim::World& world() { return world_; }

 private:
  Task<int> serve_provider(runtime::Runtime& runtime);
  SimDriverOptions options_;
  runtime::sim::World world_;
  SimBackend backend_;
  std::string user_token_;
  std::string admin_token_;
  runtime::sim::SimProcess* harness_ = nullptr;
  std::unique_ptr<FollowingRuntime> following_;  ///< over it
  std::unique_ptr<MachineProviderClient> client_;
};

/// The programs that clusters are made of, controllers among them, under their real names.
std::map<std::string, runtime::sim::SimProgram> bundled_programs();

}  // namespace skidpad::driver::sim
