/// @file change_log.hpp
/// For watchers that poll, and record only what has changed.
#pragma once

#include "harness/history/recorder.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::scenario {

class ChangeLog {
 public:
  /// Runtime and recorder outlive it. Run time is counted from `start`.
  ChangeLog(runtime::Runtime& runtime, history::Recorder& recorder, runtime::Instant start)
      : runtime_(runtime), recorder_(recorder), start_(start) {}

  /// Records the event unless the last one of its kind and subject was the same.
  template <class T>
  void tell(const std::string& subject, T event) {
    if (note(subject, event)) recorder_.event(runtime_.now() - start_, subject, std::move(event));
  }
  /// Remembers the event without recording it. Returns whether it differs from the last one.
  template <class T>
  bool note(const std::string& subject, const T& event) {
    Json fields = history::EventFields::write(event);
    Json& told = told_[{T::kind, subject}];
    if (told == fields) return false;
    told = std::move(fields);
    return true;
  }
  template <class T>
  bool has_told(const std::string& subject) const {
    return told_.contains({T::kind, subject});
  }

 private:
  runtime::Runtime& runtime_;
  history::Recorder& recorder_;
  runtime::Instant start_;
  std::map<std::pair<std::string_view, std::string>, Json> told_;
};

}  // namespace skidpad::scenario
