/// @file steady_objects.hpp
/// The objects of a run's steady state: its checks, what it installs and applies, and the Deployments of its own controllers.
/// They are recorded as the layer `objects`, so that the recovery time includes them.
#pragma once

#include "harness/scenario/objects/object_watch.hpp"
#include "harness/scenario/running/watcher.hpp"

namespace skidpad::scenario {

class SteadyObjects {
 public:
  SteadyObjects(RunContext& run, ObjectWatch& watch) : run_(run), watch_(watch) {}

  enum class Job {
    must_complete,
    must_not_fail
  };

  /// From now on the object must exist and be ready. @param object  only its apiVersion, kind, name and namespace are used
  runtime::Task<void> join(Json object, Job job = Job::must_complete);
  /// The object is being deleted on purpose. The objects of a Namespace or a CustomResourceDefinition leave with it.
  void leave(const Json& object);

  /// Makes a check of the ObjectWatch a member of the steady state.
  void include(std::size_t id);
  /// Takes the current result of a check, if it is a member.
  void update(std::size_t id);
  /// Records the layer now, and from now on whenever a member breaks or recovers.
  void record();
  void add_condition(std::vector<Condition>& conditions) const;
  /// Called at the end of the run, when it is unknown whether the unfinished Jobs would have failed.
  void record_unfinished_jobs() const;
  std::vector<Culprit> culprits() const;

 private:
  struct Joined {
    std::size_t id;
    std::string namespace_name, definition;  ///< the name of its CustomResourceDefinition, if it has one
    std::string subject;
  };

  RunContext& run_;
  ObjectWatch& watch_;
  std::set<std::size_t> members_;
  std::map<std::string, Joined> joined_;       ///< by API group and title
  std::map<std::size_t, Holding> broken_;      ///< as last seen
  std::map<std::size_t, std::string> unread_;  ///< members that cannot be read, and why
  std::map<std::size_t, std::string> by_status_;  ///< subjects that have no pods, and are judged by their status
  std::set<std::size_t> with_readiness_;  ///< those in by_status_ that have had a Ready or Available condition
  std::string unwatched_;                      ///< why an object could not join
  bool is_recording_ = false;
};

}  // namespace skidpad::scenario
