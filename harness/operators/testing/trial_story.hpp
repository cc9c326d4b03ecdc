/// @file trial_story.hpp
/// Builds the record of a trial step by step, for tests.
#pragma once

#include "harness/check/testing/calls.hpp"
#include "harness/operators/baseline/baseline.hpp"

namespace skidpad::operators::trial_samples {

using runtime::Duration;

using namespace std::chrono_literals;
using history::ObjectLife;
using history::Snapshot;

/// In the namespace "shop", created at Unix time 1798761600.
inline history::ObjectState object(const std::string& resource, const std::string& name, const std::string& json = "{}") {
  Json whole = Json::parse(json);
  whole["metadata"]["creationTimestamp"] = "2027-01-01T00:00:00Z";
  return {.resource = resource, .namespace_name = "shop", .name = name, .text = whole.dump(), .written = true};
}
inline history::ObjectState stuck_object() {
  return object("databases", "db", R"({"metadata": {"deletionTimestamp": "2027-01-01T00:00:09Z", "finalizers": ["example.com/backup"]}})");
}
inline ObjectLife life(const std::string& change, const std::string& resource, const std::string& uid, const std::string& owner = "") {
  return {.change = change, .step = 1, .resource = resource, .namespace_name = "shop", .name = "db", .uid = uid, .owner_uid = owner};
}

/// Its only step begins at 10 s. The controller is "op", in the pod "a".
struct TrialStory {
  Snapshot objects{};
  Duration end = 60s;
  std::vector<std::string> log{};
  std::map<std::string, std::string> failing_probes{};
  std::vector<std::string> ignored{};
  history::RunRecord record{.header = {.timers = history::kubernetes()}};

  template <class T>
  void add(Duration time, std::string subject, T event) {
    record.events.push_back({.time = time,
                             .kind = std::string(T::kind),
                             .subject = std::move(subject),
                             .fields = history::EventFields::write(std::move(event))});
  }

  /// @param into      has an add() method, like this struct
  /// @param baseline  none for an undisturbed run
  void tell(auto& into, const std::optional<Baseline>& baseline) const {
    into.add(1s, "run", TrialBegan{.disturbed = baseline.has_value(), .baseline = baseline ? encode(*baseline) : "", .ignored = ignored});
    into.add(10s, "run", history::StepBegan{.step = 1});
    into.add(11s, "op", check::call_samples::patch("a"));
    into.add(end, "run",
             history::Rested{.step = 1, .reached = true, .last = true, .quiet = 12s, .objects = objects, .failing_probes = failing_probes});
    history::ControllerOutput output{.pod = "a"};
    for (const std::string& line : log) output.lines.push_back({5000, line});
    into.add(end, "op", output);
    check::call_samples::frame_calls(into, {end, end}, {}, 1);
  }

  history::RunRecord finished(const std::optional<Baseline>& baseline = std::nullopt) const {
    TrialStory whole = *this;
    tell(whole, baseline);
    whole.add(end, "cleanup", history::PhaseBegan{});
    std::ranges::stable_sort(whole.record.events, {}, &history::Event::time);
    return whole.record;
  }

  /// The baseline of runs that all went like this one.
  Baseline learned() const { return learn_baseline(std::vector(2, finished())); }
};

}  // namespace skidpad::operators::trial_samples
