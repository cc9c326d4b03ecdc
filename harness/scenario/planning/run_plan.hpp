/// @file run_plan.hpp
/// From a scenario to everything a run needs to know before it touches anything: timers, cluster, expectations, floor.
#pragma once

#include "harness/check/floor.hpp"
#include "harness/cluster/cluster_plan.hpp"
#include "harness/cluster/etcd_releases.hpp"
#include "harness/cluster/existing_cluster.hpp"
#include "harness/driver/driver.hpp"
#include "harness/history/record.hpp"
#include "harness/scenario/scenario.hpp"
#include "harness/scenario/planning/workload_objects.hpp"

namespace skidpad::operators {
class Baseline;
}

namespace skidpad::scenario {

struct TemplateUpgrade;

struct RunOptions {
  std::uint64_t seed = 1;
  std::optional<ProfileName> profile;   ///< instead of the scenario's or the driver's own
  std::string release;                  ///< of Kubernetes, instead of the scenario's; "" = its own, or runtime::release_default
  std::string upgrade_to;               ///< the release that upgrades go to, instead of the scenario's: a version, next_patch, next_minor, or a flaw that its own has; "" = its own
  bool eased = false;                   ///< real binaries take part: where nobody asks for a profile, not quicker than they can
  std::map<std::string, history::Binary> binaries;
  std::map<std::string, cluster::Component> etcd_releases;  ///< that a cluster can have, by version; `sim` has any
  std::vector<cluster::KubernetesRelease> kubernetes_releases;  ///< that others built; without any, ours stand for every release
  std::shared_ptr<const cluster::ExistingCluster> existing;     ///< that it runs on; null: one is made
  std::shared_ptr<const catalog::Blueprint> blueprint;          ///< of the template that the cluster is made from; null: none
  std::shared_ptr<const TemplateUpgrade> template_upgrade;      ///< the versions that such a cluster goes through; null: those of the scenario, if any
  std::string run_command;              ///< "skidpad run node-loss": to repeat it with, as a shell takes it
  std::string more_flags;               ///< of that command, beginning with a space
  std::string scenario_file;
  std::string scenario_text;            ///< of that file, for the run directory
  std::string skidpad_version;
  std::function<void(const std::string& file, const std::string& text)> keep_log;  ///< of a user's controller; null: logs are not fetched
  std::string skidpad_program;  ///< which Helm runs as its post-renderer
  std::function<void(const std::string& secret)> hide_secret;  ///< told the values of the cluster's Secrets; null: those are not watched
};

struct RunPlan {
  Scenario scenario;
  RunOptions options;
  history::Timers timers;
  cluster::ClusterSpec cluster;       ///< without what the driver adds (Driver::prepare)
  cluster::EtcdUpgrade etcd_upgrade;  ///< where the scenario leaves the versions open
  std::string release;                ///< of Kubernetes, at first
  std::vector<cluster::KubernetesRelease> releases;  ///< offered beside it, if there is a version operator
  history::Header header;
  std::function<Duration(Timer)> timer_value;
  Duration faults_last{};             ///< from the first one: the least until all are taken back and got over
  std::string workload_namespace = "default";
  std::string workload_image = own_workload_image;
  std::int64_t workload_cpu_milli = cluster::pod_cpu_milli;  ///< that each of its pods asks for
  std::vector<std::string> left_out;  ///< what a cluster that was there before is not asked, one line each
  std::uint32_t nodes_given_up = 0;   ///< that such a cluster has to do without after the faults
  std::shared_ptr<const operators::Baseline> undisturbed;  ///< what a trial is compared with; null: nothing
  /// Why this driver cannot run it; "" if it can.
  std::string not_applicable;

  Duration resolved(const TimeSpan& span) const { return resolve(span, timer_value); }
};

/// The profile a driver runs with unless something else is asked for.
ProfileName default_profile(DriverName driver);
history::Timers timers_of(ProfileName profile);
/// By the word for it, which a record holds; `kubernetes` for any other.
ProfileName profile_named(std::string_view word);

/// Throws ScenarioError-like UsageError when the spans contradict each other under these timers.
RunPlan plan_run(Scenario scenario, DriverName driver, RunOptions options);
/// The capabilities that the scenario's faults need and the driver lacks, as a reason; "".
std::string missing_capability(const Scenario& scenario, const driver::Driver& driver);

/// The plan for people, for --dry-run: what would be done to whom, when, and what is expected.
std::string describe(const RunPlan& plan);

}  // namespace skidpad::scenario
