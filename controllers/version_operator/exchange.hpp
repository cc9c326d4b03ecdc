/// @file exchange.hpp
/// How the instances of one component are observed and replaced. Decisions see only a Component, so another kind of control plane needs
/// only another Exchange.
/// Promise: every call may be repeated after a crash, by any leader.
#pragma once

#include "controllers/version_operator/observation.hpp"
#include "harness/client/machines/machine.hpp"
#include "harness/runtime/task.hpp"

namespace skidpad::controllers::version_operator {

using client::machines::PodProgram;
using runtime::Task;

/// All Nodes of the cluster, freshly listed.
using Nodes = std::vector<client::ObjectPointer>;

class Exchange {
 public:
  virtual ~Exchange() = default;
  /// The component's name.
  virtual const std::string& name() const = 0;
  /// Reads from the API itself, never from a cache: the next instance is replaced on the evidence that the last one serves.
  virtual Task<Result<Component>> look(Nodes nodes) = 0;
  /// From now on, new instances get this program.
  virtual Task<Result<void>> offer(PodProgram program) = 0;
  /// Called repeatedly until the instance has the program.
  virtual Task<Result<void>> replace(Instance instance, PodProgram program) = 0;
  /// Once all instances are replaced, undoes the changes that were made only for the replacement.
  virtual Task<Result<void>> put_back() = 0;
};

}  // namespace skidpad::controllers::version_operator
