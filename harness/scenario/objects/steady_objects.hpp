/// @file steady_objects.hpp
/// The objects of a run's steady state: its checks, what it installs and applies, and the Deployments of its own controllers.
/// They are recorded as the layer `objects`, so that the recovery time includes them.
#pragma once

#include "harness/scenario/objects/object_watch.hpp"
#include "harness/scenario/watcher.hpp"

namespace skidpad::scenario {

class SteadyObjects {
 public:
  SteadyObjects(RunContext& run, ObjectWatch& watch) : run_(run), watch_(watch) {}

  enum class Job {
    must_complete,
    must_not_fail
  };

  /// From now on it must be there and ready. @param object  its apiVersion, kind, name and namespace count
  runtime::Task<void> join(Json object, Job job = Job::must_complete);
  /// It is deleted on purpose. A Namespace or a CustomResourceDefinition takes its objects along.
  void leave(const Json& object);

  /// A check of the watch becomes a member.
  void include(std::size_t id);
  /// Takes the news of a check, if it is a member.
  void update(std::size_t id);
  /// Now, and from now on whenever a member breaks or comes back.
  void record();
  void add_condition(std::vector<Condition>& conditions) const;
  /// At the end: nobody knows whether they would have failed.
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
  std::map<std::size_t, std::string> unread_;  ///< why
  std::map<std::size_t, std::string> by_status_;  ///< subjects that have no pods to go by
  std::set<std::size_t> with_readiness_;  ///< of these, those that have had a condition Ready or Available
  std::string unwatched_;                      ///< why an object could not join
  bool is_recording_ = false;
};

}  // namespace skidpad::scenario
