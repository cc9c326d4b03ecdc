/// @file chart_watcher.hpp
/// Holds the Helm releases of a run, for the installer and the steps.
#pragma once

#include "harness/scenario/charts/chart_release.hpp"
#include "harness/scenario/install/webhook_certificates.hpp"

namespace skidpad::scenario {

/// Whether Helm installs this entry of `install` in this run.
bool is_installed_by_helm(const RunContext& run, std::size_t entry);

class ChartWatcher final : public Watcher {
 public:
  using Watcher::Watcher;

  /// Ends the run if the release is not ready in time. @param batches  of prepare_install()
  Task<void> install(std::size_t entry, const std::vector<InstallBatch>& batches);
  std::unique_ptr<fault::Fault> prepare_step(std::size_t index);
  /// The workers with a starting or running pod of the user's; none without a release. During an upgrade, there may be no Ready pod at all.
  std::vector<std::string> workers_with_pods() const;
  std::vector<Manifest> hooks() const;

  Task<void> before_install() override;
  void add_conditions(std::vector<Condition>& conditions) const override;
  void begin_in_steady_state() override { was_steady_ = true; }
  Task<void> look_before_faults() override;
  Task<void> audit() override;

 private:
  class StepFault;
  /// Ends the run if a pod that Helm may wait for can never start.
  Task<void> until_idle(const ChartRelease& release);

  std::map<std::size_t, ChartRelease> releases_;  ///< by entry
  std::map<std::size_t, ChartRelease::Version> upgrades_;  ///< by step
  bool was_steady_ = false;
};

}  // namespace skidpad::scenario
