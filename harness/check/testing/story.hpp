/// @file story.hpp
/// A record told event by event, for the checks' tests: each event is a second after the one before.
#pragma once

#include <gtest/gtest.h>

#include <functional>

#include "harness/check/judge.hpp"
#include "harness/history/codec.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::check::testing {

class Story {
 public:
  /// An object is modified, unless the fields name another change.
  void event(std::string_view kind, std::string_view subject, Json fields) {
    history::Event event;
    event.time = now_ += std::chrono::seconds(1);
    event.kind = kind;
    event.subject = subject;
    event.fields = std::move(fields);
    if (kind == history::event_kind::object && !event.fields.contains("change")) event.fields["change"] = "modified";
    record.events.push_back(std::move(event));
  }
  /// A fault with the effects of its kind, which is also its ID.
  void inject(std::string_view kind, const std::vector<std::string>& targets, std::string_view process = "") {
    event(history::event_kind::fault_injected, kind, {{"fault_kind", kind}, {"process", process}, {"targets", targets}});
  }
  void heal(std::string_view id) { event(history::event_kind::fault_healed, id, Json::object()); }
  void level(std::string_view layer, int healthy, int wanted = 3) { event(history::event_kind::level, layer, {{"healthy", healthy}, {"wanted", wanted}}); }
  /// @param stage  before or after the faults
  void steady(std::string_view stage, bool ok = true) { event(history::event_kind::steady_state, stage, {{"ok", ok}}); }
  void wait(runtime::Duration time) { now_ += time; }
  void end() { event(history::event_kind::phase, "cleanup", Json::object()); }
  runtime::Duration now() const { return now_; }
  history::RunRecord record;

 protected:
  runtime::Duration now_{};
};

/// The events that a recorder is told, under the timers of stock Kubernetes.
inline history::RunRecord told(const std::function<void(history::Recorder&)>& tell) {
  history::MemorySink operations, trace, metrics;
  history::Recorder recorder(operations, trace, metrics);
  tell(recorder);
  history::RunRecord record;
  record.header.timers = history::kubernetes();
  record.events = history::decode_trace(trace.text(), "trace.jsonl").items;
  return record;
}

/// One guarantee, after the waivers. An event that does not fit its type fails the test, which might otherwise take that for the unknown it expects.
inline Guarantee judged(const GuaranteeType& type, const history::RunRecord& record) {
  Guarantee result = judge(type, JudgedRun(record));
  EXPECT_FALSE(result.reason.starts_with("the judge could not read")) << result.reason;
  return result;
}

}  // namespace skidpad::check::testing
