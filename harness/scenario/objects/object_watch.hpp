/// @file object_watch.hpp
/// Follows whether checks on objects hold. Checks on the same kind, namespace and selector share one watch.
/// Promise: while the objects cannot be listed, no check on them holds. They are listed again whenever etcd or an API server comes or goes.
#pragma once

#include <deque>

#include "harness/scenario/objects/kinds.hpp"
#include "harness/scenario/objects/live_objects.hpp"
#include "harness/scenario/objects/rule_tally.hpp"

namespace skidpad::scenario {

struct RunContext;

class ObjectWatch {
 public:
  /// The run's cluster must exist.
  explicit ObjectWatch(RunContext& run);

  /// Called when holding() may have changed, even before add() has returned that id. Must not wait.
  std::function<void(std::size_t id)> on_change;

  /// Returns the check's id, after the first list. See is_bad_kind() for errors.
  /// @param patience  for a kind that is not served yet
  runtime::Task<runtime::Result<std::size_t>> add(ObjectCheck check, runtime::Duration patience = runtime::Duration::zero());
  runtime::Task<runtime::Result<std::size_t>> add(CompiledCheck check, runtime::Duration patience);
  const client::ResourceType& first_type(std::size_t id) const { return checks_.at(id).rules.front().first.type(); }
  Holding holding(std::size_t id) const;
  /// See RuleTally. These two use the first rule of a check.
  std::string why_unbound(std::size_t id) const {
    return checks_.at(id).rules.empty() ? "" : checks_.at(id).rules.front().first.why_unbound();
  }
  client::ObjectPointer first(std::size_t id) const { return checks_.at(id).rules.front().first.first(); }
  /// Follows a check a second time, on pods and workloads as `correct` returns them; none if it is about neither. Returns the new id.
  std::optional<std::size_t> add_corrected(std::size_t id, const std::function<std::optional<Json>(const Json&)>& correct);
  /// Call this when `correct` would return something different.
  void test_again(std::size_t id);
  /// Lists everything again.
  runtime::Task<void> confirm();

 private:
  struct Source {
    std::unique_ptr<LiveObjects> objects;
    /// With their checks, by the object name that they select, or "".
    std::multimap<std::string, std::pair<std::size_t, RuleTally*>> readers;
  };
  struct Followed {
    std::deque<std::pair<RuleTally, LiveObjects*>> rules;
    decltype(CompiledCheck::across_rules) across_rules;
  };
  LiveObjects& subscribe(std::size_t id, RuleTally& tally, const client::ResourceType& type);
  void tell(const Source& source, const std::vector<std::string>& keys, bool after_list) const;
  runtime::Task<void> keep_fresh();

  RunContext& run_;
  KindResolver kinds_;
  std::map<std::string, Source> sources_;
  std::deque<Followed> checks_;
  runtime::TaskGroup tasks_;
};

}  // namespace skidpad::scenario
