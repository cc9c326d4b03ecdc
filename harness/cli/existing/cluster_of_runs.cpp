#include "harness/cli/existing/cluster_of_runs.hpp"

#include <iostream>

#include "harness/cli/kind/kind_tools.hpp"
#include "harness/cluster/managed_etcd.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {

ClusterOfRuns::ClusterOfRuns(const Installation& installation, const RunCommand& command)
    : installation_(installation), command_(command), is_kinds_(command.driver == scenario::DriverName::kind) {
  if (is_kinds_ && !command.adopt.inventory.empty()) {
    throw UsageError("--inventory: is for --driver=remote; expected --cluster=NAME for one of kind's that is there, or none for a new one");
  }
  if (command.profile && !is_made()) {
    throw UsageError("--profile: the cluster has timers of its own, which are read from it; expected no --profile");
  }
  if (!is_kinds_ && !command.assets.release.empty()) throw UsageError("--release: the cluster has its own; expected no --release");
  if (is_kinds_ && !command.dry_run) find_kind();
  if (!is_made() && !command.dry_run && !command.adopt.created) guard_.emplace(installation);
}

driver::adopted::AdoptedDriver& ClusterOfRuns::driver(const KindShape& shape) {
  if (shape != shape_) discard();
  shape_ = shape;
  if (is_made() && is_used_) adopt_again();
  if (is_kinds_ && !kind_) {
    kind_.emplace(installation_, KindOptions{command_.adopt.kind_cluster, shape, command_.adopt.workload_image, command_.dry_run});
  }
  if (!driver_) {
    const ClusterToAdopt wanted = to_adopt();
    inventory_ = wanted.inventory;
    driver_ = adopt_cluster(installation_, wanted);
  }
  return *driver_;
}

void ClusterOfRuns::adopt_again() {
  is_used_ = false;
  try {
    driver_ = adopt_cluster(installation_, to_adopt());
  } catch (const std::runtime_error& error) {
    runtime::print_line(std::cerr, std::string("the cluster cannot be used again: ") + error.what());
    discard();
  }
}

void ClusterOfRuns::make_for_upgrade(const KindShape& shape, const scenario::RunPlan& plan) {
  discard();
  pull_node_images(plan);
  shape_ = shape;
  kind_.emplace(installation_, KindOptions{"", shape, command_.adopt.workload_image});
  for (const StagedRelease& release : releases_to_stage(plan)) kind_->stage(release);
}

void ClusterOfRuns::load_images(const scenario::Scenario& scenario) const {
  if (!kind_) return;
  kind_->forget_images_of_scenario();
  for (const auto& [pattern, source] : scenario.images) {
    if (source.archive) kind_->load_archive(*source.archive);
  }
  if (scenario.controllers.have(cluster::Duty::manages_etcd)) {
    kind_->preload_image(cluster::managed_etcd_images + cluster::managed_etcd_version(cluster::ClusterSpec()));
  }
  if (!scenario.controllers.have(cluster::Duty::upgrades_cluster)) kind_->prepare_new_nodes();
}

std::unique_ptr<driver::Driver> ClusterOfRuns::take() {
  is_used_ = true;
  if (guard_) guard_->run_begins(inventory_, driver_->existing()->run_namespace);
  return std::move(driver_);
}

void ClusterOfRuns::run_ended() {
  if (guard_) guard_->run_ended();
}

void ClusterOfRuns::discard() {
  if (!is_made()) return;
  is_used_ = false;
  driver_.reset();
  kind_.reset();
}

ClusterToAdopt ClusterOfRuns::to_adopt() const {
  ClusterToAdopt wanted;
  if (kind_) {  // naming it on the command line allows faults on it
    wanted.driver = "kind";
    wanted.inventory = kind_->inventory();
    wanted.allowed = {wanted.inventory.cluster, wanted.inventory.context};
    if (is_made()) wanted.made = {kind_->directory(), kind_timers(shape_.profile)};
  } else {
    wanted = cluster_to_adopt(command_.adopt);
  }
  wanted.seed = command_.seed;
  wanted.dry_run = command_.dry_run;
  return wanted;
}

}  // namespace skidpad::cli
