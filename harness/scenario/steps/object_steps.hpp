/// @file object_steps.hpp
/// Carries out the steps apply, patch and delete.
/// Promise: on an existing cluster the undo is written down before each change, and what cannot be undone is refused.
#pragma once

#include "harness/cluster/object_undo.hpp"
#include "harness/scenario/install/object_applier.hpp"
#include "harness/scenario/selectors/aimer.hpp"

namespace skidpad::scenario {

class ObjectSteps {
 public:
  /// Both outlive it.
  ObjectSteps(RunContext& run, Aimer& aimer);

  /// A dry run before the first fault, step after step. It refuses only errors that no earlier fault or step can fix.
  /// @param may_appear  whether objects and kinds that are missing now may exist in time
  Task<void> check(std::size_t index, bool may_appear);
  std::unique_ptr<fault::Fault> prepare(std::size_t index);
  /// Ends the run if the step has just failed for a mistake in the scenario.
  void refuse_bad_input(std::size_t index, const runtime::Error& error) const;

 private:
  class StepFault;
  class Deletions;

  /// One object of a step.
  struct Change {
    client::ResourceType type;
    Json before;  ///< null if it did not exist
    Json after;   ///< null if it is deleted
  };
  using Changes = std::vector<Change>;

  Task<runtime::Result<Changes>> carry_out(Fault fault, ApplyMode mode);
  Task<runtime::Result<Changes>> look_up(StepObjects wanted);
  Task<runtime::Result<Changes>> change_selected(Fault fault, ApplyMode mode);
  Task<runtime::Result<Change>> change_named(Json manifest, bool applies, ApplyMode mode);
  bool is_worth_sending(const std::string& path, ApplyMode mode);
  runtime::Result<void> check_kind(const std::string& kind) const;
  runtime::Result<void> check_nodes(const Changes& changes, ApplyMode mode);
  bool is_foreign(const Change& change) const;
  Task<runtime::Result<void>> apply(Change& change, Json manifest, ApplyMode mode);
  Task<runtime::Result<void>> patch(Change& change, Json body, std::string type, ApplyMode mode);
  Task<runtime::Result<Json>> send_patch(const Change& change, Json body, std::string type, ApplyMode mode);
  Task<runtime::Result<void>> remove(const Change& change, ApplyMode mode);
  cluster::ObjectUndo& undo_of(const Change& change);
  Task<void> join_steady_state(const Changes& changes, bool is_applied);

  RunContext& run_;
  Aimer& aimer_;
  ObjectApplier applier_;
  KindResolver kinds_;
  std::map<std::string, cluster::ObjectUndo> undos_;  ///< by the object's path
  std::set<std::string> checked_;                     ///< paths of the objects that earlier steps will change
  std::optional<Manifest> in_work_;                   ///< the manifest being processed, for the line of an error
  Deletions* deletions_;                              ///< one of the run's watchers
};

}  // namespace skidpad::scenario
