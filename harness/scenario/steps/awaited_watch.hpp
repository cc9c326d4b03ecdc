/// @file awaited_watch.hpp
/// Watches the objects and Events that `when` maps name, and records a note when the awaited one occurs: see awaited_prefix.
/// Promise: an Event counts only if it is seen to occur after look_for().
#pragma once

#include <list>

#include "harness/scenario/objects/object_watch.hpp"
#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

class AwaitedWatch {
 public:
  explicit AwaitedWatch(RunContext& run);

  /// Starts watching for `awaited`, unless it is watched already. Errors: see is_bad_kind().
  /// @param patience  for a kind that is not served yet
  Task<runtime::Result<void>> follow(Awaited awaited, Duration patience = Duration::zero());
  /// Waits for `awaited` from now on, instead of any other. A state that already holds does not count yet, because the previous fault may
  /// be about to end it.
  void look_for(std::optional<Awaited> awaited, std::string fault_id);
  /// Call this once the previous fault has been injected.
  void accept_present_state();

 private:
  struct Followed {
    Awaited awaited;
    std::optional<std::size_t> check{};  ///< in objects_
    std::string kind{};  ///< that an Event is about, as the API spells it
    bool held = false;
  };
  Task<runtime::Result<void>> follow_events();
  void look_at(Followed& followed);
  void saw_event(const Json& event);
  void tell(const std::string& observation);

  RunContext& run_;
  ObjectWatch objects_;
  std::optional<client::Informer> events_;
  std::list<Followed> followed_;
  std::optional<Awaited> wanted_;
  std::string fault_id_;
  bool accepts_present_ = false;
};

}  // namespace skidpad::scenario
