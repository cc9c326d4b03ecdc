/// @file awaited_watch.hpp
/// Follows the objects and Events that `when` maps name, and records a note when the one that is waited for has come: see awaited_prefix.
/// Promise: an Event counts only if it is seen to occur after look_for().
#pragma once

#include <list>

#include "harness/scenario/objects/object_watch.hpp"
#include "harness/scenario/run_context.hpp"

namespace skidpad::scenario {

class AwaitedWatch {
 public:
  explicit AwaitedWatch(RunContext& run);

  /// Begins to follow it, unless it is followed already. Errors: see is_bad_kind().
  /// @param patience  for a kind that is not served yet
  Task<runtime::Result<void>> follow(Awaited awaited, Duration patience = Duration::zero());
  /// From now on, in place of any other. A state that holds already does not count yet, since the fault before may be about to end it.
  void look_for(std::optional<Awaited> awaited, std::string fault_id);
  /// The fault before has been made.
  void accept_present_state();

 private:
  struct Followed {
    Awaited awaited;
    std::optional<std::size_t> check{};  ///< in objects_
    std::string kind{};                  ///< that an Event is about, as the API spells it
    bool held = false;
  };
  Task<runtime::Result<void>> follow_events();
  void look_at(Followed& followed);
  void saw_event(const Json& event);
  void tell(const std::string& sight);

  RunContext& run_;
  ObjectWatch objects_;
  std::optional<client::Informer> events_;
  std::list<Followed> followed_;
  std::optional<Awaited> wanted_;
  std::string fault_id_;
  bool accepts_present_ = false;
};

}  // namespace skidpad::scenario
