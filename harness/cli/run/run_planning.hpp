/// @file run_planning.hpp
/// From the arguments of `skidpad run` to a plan for each scenario.
/// Promise: no cluster is touched and nothing is written; bad input is a UsageError.
#pragma once

#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "harness/cli/catalog/chosen_template.hpp"
#include "harness/cli/run_command.hpp"
#include "harness/cli/gate/signing.hpp"
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/gate/template_files.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::cli {

/// The process driver can start no cluster on this host. The message names the simulator.
class ProcessDriverUnavailable : public std::runtime_error {
 public:
  explicit ProcessDriverUnavailable(const std::string& reason)
      : std::runtime_error("driver process cannot run on this host: " + reason +
                           "; --driver sim runs scenarios in the simulator, on any host"),
        reason_(reason) {}
  const std::string& reason() const { return reason_; }

 private:
  std::string reason_;
};

/// The template that the runs are evidence for, and the key that signs them. Read before the first cluster is touched.
struct Proof {
  std::optional<gate::Template> subject;
  std::optional<gate::Template> origin;  ///< the version from which the cluster upgrades to `subject`
  std::optional<gate::PrivateKey> key;

  history::Purpose purpose_of(const scenario::RunPlan& plan) const;
};

/// Which programs the runs are made with.
struct Binaries {
  Assets assets;
  driver::process::Programs programs;
  std::map<std::string, history::Binary> described;  ///< for the record; none on sim
  std::vector<cluster::KubernetesRelease> releases;  ///< upgrade targets; empty: skidpad's own programs stand in for any release
  std::string why_no_upgrade;                        ///< set if the first release lacks a program, as those of setup-envtest do
  Proof proof;
  std::optional<ChosenTemplate> made_from;           ///< the template that describes the clusters
  std::shared_ptr<const scenario::TemplateUpgrade> template_upgrade;
};

/// The simulator runs none of these binaries. Throws ProcessDriverUnavailable if the host's etcd does not start.
Binaries find_binaries(const Installation& installation, const RunCommand& command);
/// Adds the real releases that upgrades can go to, and checks --to.
void find_upgrades(const RunCommand& command, const std::vector<scenario::FoundScenario>& wanted, Binaries& binaries);
/// @param existing  the cluster of driver kind or remote
scenario::RunPlan plan_of(const Installation& installation, const Binaries& binaries, const RunCommand& command,
                          scenario::FoundScenario wanted, const cluster::ExistingCluster* existing = nullptr);

/// Whether the command names the scenario itself, and not only a group that contains it.
bool is_named_by(const RunCommand& command, const scenario::FoundScenario& found);

}  // namespace skidpad::cli
