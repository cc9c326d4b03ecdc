/// @file triggers.hpp
/// Moments that a fault can wait for: the words of `when:`, one entry each. All of them are seen in the events that a run records, so the
/// record shows what set a fault off.
/// Limits: what happens while no API server answers is seen once one does.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/history/record.hpp"

namespace skidpad::scenario {

struct Trigger {
  std::string text;     ///< "node_not_ready", "node_healer:remediation_started"
  std::string about;    ///< a sentence for the reference
  std::string process;  ///< the process that the trigger depends on, as faults name it; "" for none
  /// Pure. @param before  the last event of the same kind and subject; null if there was none
  std::function<bool(const history::Event& event, const history::Event* before)> is_in;
};
const std::vector<Trigger>& triggers();
/// The only trigger that no single event shows: the steady state has been regained, and the earlier faults have had time to take effect.
inline constexpr std::string_view recovered = history::when_recovered;
/// This prefix and a fault's ID form the subject of the note that is recorded when the condition in the fault's `when` map is met.
inline constexpr std::string_view awaited_prefix = "when/";
/// Null if there is no such trigger. The words of Awaited also have triggers.
const Trigger* find_trigger(std::string_view word);

/// An event of the run, while a fault waits for its trigger.
struct PassingEvent {
  std::size_t fault = 0;     ///< its index
  runtime::Duration waited;  ///< since the fault before it was recorded
  runtime::Duration since_faults_began;
  const history::Event& event;
  const history::Event* before = nullptr;

  bool shows(std::string_view trigger) const { return find_trigger(trigger)->is_in(event, before); }
};

/// What an event shows, for people: "Node/worker-2: Replacing it by worker-2-r1".
std::string observation_of(const history::Event& event);

}  // namespace skidpad::scenario
