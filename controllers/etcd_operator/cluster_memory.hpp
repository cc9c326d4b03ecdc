/// @file cluster_memory.hpp
/// What the operator remembers of one cluster: the status of its EtcdCluster.
/// Promise: whatever is needed to resume a step is written before the step is taken (E2, E10, K8), so any leader can continue it.
///
/// Without a status, members are learned from their pods, and the ConfigMap NAME-identity says which of them had data. An EtcdRestore whose
/// own status could not be written finds its restore in status.lastRestore, or among up to 16 in status.overtakenRestores. It runs twice
/// only if those are lost too.
#pragma once

#include "controllers/etcd_operator/surroundings.hpp"

namespace skidpad::controllers::etcd_operator {

class ClusterMemory {
 public:
  ClusterMemory(Surroundings& surroundings, std::string namespace_name, std::string name)
      : around_(surroundings), namespace_(std::move(namespace_name)), name_(std::move(name)) {}

  /// False if there is no such cluster any more.
  Task<Result<bool>> read();
  /// Writes the status if it has changed.
  Task<Result<void>> save();

  /// As last read or written.
  const Json& object() const { return object_; }
  std::string key() const { return namespace_ + "/" + name_; }
  ClusterStatus status;
  /// Set if a former member's Secret could not be deleted, and at first, since another leader may have left one.
  bool may_have_secrets_left = true;

  const MemberRecord* record(const std::string& member) const { return record_of(status, member); }
  /// Adds a member under a name that was never used.
  MemberRecord add_member(const ObservedHost& host, bool seed);
  void drop_member(const std::string& member);
  /// Records an Event about the cluster.
  void tell(client::EventType type, const std::string& reason, const std::string& message);

 private:
  Surroundings& around_;
  std::string namespace_;
  std::string name_;
  Json object_;
};

}  // namespace skidpad::controllers::etcd_operator
