/// @file command_site.hpp
/// Where the user's commands run on this machine: in the scenario's folder, with a kubeconfig of the run's cluster alone.
#pragma once

#include "harness/driver/adopted/private_kubeconfig.hpp"
#include "harness/runtime/real/host_command.hpp"
#include "harness/scenario/probes/question.hpp"

namespace skidpad::scenario::probes {

class CommandSite {
 public:
  /// @param secrets  learns the kubeconfig's secrets; may be null
  explicit CommandSite(RunContext& run, Redactor* secrets = nullptr) : run_(run), secrets_(secrets) {}

  /// A spec whose `words` are still empty. Its kubeconfig lasts until the next call.
  Task<Result<runtime::HostCommandSpec>> spec();

 private:
  RunContext& run_;
  Redactor* secrets_;
  std::unique_ptr<driver::adopted::PrivateKubeconfig> kubeconfig_;
  std::string kubeconfig_text_;
};

}  // namespace skidpad::scenario::probes
