/// @file upkeep_steps.hpp
/// The routine steps for a cluster: create, grow, shrink, replace members, upgrade and defragment.
///
/// Members are defragmented --defragment-pause apart. Each has a minute and 10 s per 100 MB before that counts as a failure.
/// Limit: a step that took effect although its call to etcd timed out has no Event.
#pragma once

#include "controllers/etcd_operator/observer.hpp"
#include "controllers/etcd_operator/step_tools.hpp"

namespace skidpad::controllers::etcd_operator {

class UpkeepSteps {
 public:
  UpkeepSteps(StepTools tools, Observer& observer) : tools_(tools), seen_(tools.seen), memory_(tools.memory), observer_(observer) {}
  /// False if nothing was changed after all.
  Task<Result<bool>> carry_out(Action action);

 private:
  Task<Result<void>> create_seed(ObservedHost host);
  Task<Result<void>> start_pod(std::string member);
  Task<Result<void>> add_member(ObservedHost host);
  void tell_added(const std::string& member, const std::string& host, const std::string& why);
  Task<Result<void>> promote(std::string member, std::string why);
  Task<Result<void>> remove_member(std::string name);
  Task<Result<void>> move_leader(std::string from, std::string to);
  Task<Result<void>> defragment(std::string member);
  Task<Result<void>> disarm_alarm(std::string why);
  /// A client for membership changes. Checks the operator's Lease first, because etcd knows nothing of it (O2).
  /// @param leaving  an address to avoid: a member that removes itself may stop before it answers.
  Result<client::EtcdClient*> membership_client(const std::string& leaving = "");

  StepTools tools_;
  const Observation& seen_;
  ClusterMemory& memory_;
  Observer& observer_;
};

}  // namespace skidpad::controllers::etcd_operator
