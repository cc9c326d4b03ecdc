/// @file trigger_watch.hpp
/// Waits for the moments that faults are to be made at, by what a run records.
/// Promise: what waits is woken by the very event; on the simulated driver that is the same one for equal seeds.
#pragma once

#include "harness/history/recorder.hpp"
#include "harness/runtime/sync.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::scenario {

class TriggerWatch final : history::EventListener {
 public:
  /// Listens until it ends; the recorder outlives it.
  explicit TriggerWatch(history::Recorder& recorder);
  TriggerWatch(const TriggerWatch&) = delete;
  ~TriggerWatch();

  /// Asked before each event, until the moment has come, which one is looked for.
  using Reconsider = std::function<const Trigger*(const history::Event& event, const history::Event* before)>;

  /// From the next event on, for the first one that shows this moment; null: for none.
  void look_for(const Trigger* trigger, Reconsider reconsider = nullptr);
  /// That event; none if there was none by `due`.
  runtime::Task<std::optional<history::Event>> wait_until(runtime::Clock& clock, runtime::Instant due);
  /// The newest one of that moment; none if there was none.
  const std::optional<history::Event>& newest() const { return newest_; }

 private:
  void recorded(const history::Event& event) override;

  history::Recorder& recorder_;
  const Trigger* trigger_ = nullptr;
  Reconsider reconsider_;
  std::optional<history::Event> seen_;  ///< the first one
  std::optional<history::Event> newest_;
  runtime::Event came_;
  std::map<std::string, history::Event> last_;  ///< of each object, by subject
};

}  // namespace skidpad::scenario
