/// @file aimer.hpp
/// Resolves the target of a fault to the nodes and pods that it selects now. Selectors are looked up in the API.
/// Promise: a random choice depends only on the seed and on the names that match. A selector never selects a node outside the blast radius
/// or the inventory.
#pragma once

#include "harness/scenario/planning/run_plan.hpp"
#include "harness/scenario/running/targets.hpp"

namespace skidpad::scenario {

struct Aim {
  std::vector<fault::TargetMachine> nodes;
  std::vector<client::ObjectPointer> pods;  ///< the pods through which the nodes were selected
};

/// Errors: `invalid` where the scenario asks for what is not there or not allowed, with a message that ends "; expected ...".
class Aimer {
 public:
  /// The arguments must outlive this object. @param existing  null for a cluster that the run has created
  Aimer(client::KubernetesClient& api, const RunPlan& plan, const cluster::ClusterPlan& nodes, const cluster::ExistingCluster* existing);

  runtime::Task<runtime::Result<Aim>> aim(const Fault& fault, Situation situation, runtime::Random& random);
  /// Resolves the fault's `from`. Pods on other nodes than the target's are chosen first.
  runtime::Task<runtime::Result<Aim>> other_end(const Fault& fault, const Aim& target, Situation situation, runtime::Random& random);
  /// Whether these nodes, together with those that were hit so far, stay within the blast radius.
  runtime::Result<void> check_radius(const std::vector<fault::TargetMachine>& nodes) const;
  void note_hit(const std::string& fault_id, const Aim& aim);

  /// Lists objects, and retries for a minute while the API is down.
  /// @param namespaces  empty means all or, on a cluster that outlives the run, only the run's own
  runtime::Task<runtime::Result<std::vector<client::ObjectPointer>>> list(client::ResourceType type, std::set<std::string> namespaces,
                                                                          std::string selector);
  /// Adds a namespace that the run has created.
  void add_own_namespace(const std::string& name) { own_namespaces_.insert(name); }
  bool is_own_namespace(const std::string& name) const { return own_namespaces_.contains(name); }
  bool cluster_outlives_run() const { return existing_ != nullptr && !existing_->is_disposable; }

 private:
  struct Match {
    fault::TargetMachine node;
    client::ObjectPointer pod;  ///< null where nodes are selected
  };
  runtime::Task<runtime::Result<std::vector<Match>>> matches(Selection selection);
  runtime::Task<runtime::Result<void>> check_names(Selection selection);
  runtime::Task<runtime::Result<Aim>> select(const Fault& fault, Selection selection, runtime::Random& random);
  runtime::Result<Aim> first_of(std::vector<Match> matches, const Selection& selection, std::size_t count,
                                std::string_view condition) const;
  std::optional<Selection> pods_of_process(const Fault& fault) const;
  const cluster::NodePlan* planned_as(const std::string& node) const;
  std::string why_outside(const std::string& node) const;

  client::KubernetesClient& api_;
  const RunPlan& plan_;
  const cluster::ClusterPlan& nodes_;
  const cluster::ExistingCluster* existing_;
  std::set<std::string> own_namespaces_;
  std::set<std::string> touched_;                            ///< nodes, by their names in the plan
  std::map<std::string, std::vector<client::ObjectPointer>> pods_hit_;  ///< by fault
};

/// What the record calls the process of these pods: "etcd" or "cluster_dns" if all are that component's, else "workload".
std::string process_of_pods(const std::vector<client::ObjectPointer>& pods);

/// "pods shop/db-0, shop/db-1"; of many, the first ones.
std::string pods_in_words(const std::vector<client::ObjectPointer>& pods);

/// Traffic within a node crosses no link. @return  a sentence about two pods, one from each end, that share a node; "" if there are none
std::string pods_without_link(const Aim& target, const Aim& from);

}  // namespace skidpad::scenario
