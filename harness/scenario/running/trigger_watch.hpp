/// @file trigger_watch.hpp
/// Waits for the triggers of faults, by watching the events that a run records.
/// Promise: the waiting task is woken by the triggering event itself. On the simulated driver, equal seeds give the same event.
#pragma once

#include "harness/history/recorder.hpp"
#include "harness/runtime/sync.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::scenario {

class TriggerWatch final : history::EventListener {
 public:
  /// Listens until it is destroyed. The recorder must outlive it.
  explicit TriggerWatch(history::Recorder& recorder);
  TriggerWatch(const TriggerWatch&) = delete;
  ~TriggerWatch();

  /// Called before each event until the trigger has occurred. Returns the trigger to look for.
  using Reconsider = std::function<const Trigger*(const history::Event& event, const history::Event* before)>;

  /// Looks for the first event that matches this trigger, starting with the next event. Null looks for nothing.
  void look_for(const Trigger* trigger, Reconsider reconsider = nullptr);
  /// The matching event; none if there was none by `due`.
  runtime::Task<std::optional<history::Event>> wait_until(runtime::Clock& clock, runtime::Instant due);
  /// The newest event that matches the trigger; none if there was none.
  const std::optional<history::Event>& newest() const { return newest_; }

 private:
  void recorded(const history::Event& event) override;

  history::Recorder& recorder_;
  const Trigger* trigger_ = nullptr;
  Reconsider reconsider_;
  std::optional<history::Event> seen_;  ///< the first matching event
  std::optional<history::Event> newest_;
  runtime::Event came_;
  std::map<std::string, history::Event> last_;  ///< the last event of each object, by subject
};

}  // namespace skidpad::scenario
