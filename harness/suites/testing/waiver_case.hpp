/// @file waiver_case.hpp
/// What a suite's waivers_test.cpp says of each waiver: an impairment, a violation, and when and where the one excuses the other.
/// harness/suites/waivers_test.cpp moves the violation across each of those bounds. All runs have Kubernetes' stock timers.
#pragma once

#include <functional>

#include "harness/check/judge.hpp"
#include "harness/check/metrics.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::waiver_cases {

using namespace std::chrono_literals;
using check::Interval;
using runtime::Duration;
using Names = std::vector<std::string>;

/// When each impairment begins.
inline constexpr Duration onset = 1h;
inline const Names control_plane{"control-plane-1", "control-plane-2", "control-plane-3"};

/// A run that is steady from its start and comes to its own end. Events may be added in any order.
struct Timeline {
  history::RunRecord record{
      .header = {.topology = {{"control_plane", "3"}, {"etcd", "3"}, {"workers", "3"}}, .timers = history::kubernetes()}};
  Duration end = 3h;

  template <class T>
  void add(Duration time, std::string subject, T event) {
    record.events.push_back({.time = time,
                             .kind = std::string(T::kind),
                             .subject = std::move(subject),
                             .fields = history::EventFields::write(std::move(event))});
  }
  /// Injects a fault with the effects that its kind really has.
  void inject(Duration time, std::optional<Duration> healed, const std::string& kind, const Names& targets,
              const std::string& process = "") {
    const fault::FaultType* const type = fault::find_fault_type(kind);
    ASSERT(type != nullptr);
    const std::string id = kind + "-" + std::to_string(record.events.size());
    const Json fields{
        {"fault_kind", kind}, {"process", process}, {"targets", targets}, {"effects", fault::effects_of(*type, process).words()}};
    record.events.push_back({.time = time, .kind = std::string(history::event_kind::fault_injected), .subject = id, .fields = fields});
    if (healed) record.events.push_back({.time = *healed, .kind = std::string(history::event_kind::fault_healed), .subject = id});
  }
  void node(Duration time, const std::string& name, bool is_ready, const std::string& change = "modified") {
    add(time, "Node/" + name,
        history::ObjectSeen{.change = change,
                            .layer = "nodes",
                            .healthy = is_ready,
                            .ready = is_ready ? "True" : "Unknown",
                            .worker = name.starts_with("worker-")});
  }
  /// A pod of the workload.
  void pod(Duration time, const std::string& name, const std::string& node, const std::string& change = "added") {
    add(time, "Pod/default/" + name, history::ObjectSeen{.change = change, .layer = "workload", .healthy = true, .node = node});
  }
  /// The probe "api" asks an API server, any other a Service.
  void gap(Interval time, const std::string& probe) {
    for (const auto& [call, outcome] : {std::pair{time.begin, history::Outcome::failed}, std::pair{time.end, history::Outcome::ok}}) {
      record.operations.push_back({.workload = probe,
                                   .operation = "probe",
                                   .target = probe == "api" ? "https://10.0.0.11:6443" : "Service/" + probe,
                                   .call = call,
                                   .returned = call,
                                   .outcome = outcome});
    }
  }
  void sample(Duration time, const std::string& metric, double value, const check::Labels& labels = {}) {
    record.metrics.push_back({time, "10.0.0.11:8080", metric, labels, value});
  }

  history::RunRecord finished() const {
    Timeline whole = *this;
    whole.add(0s, "before", history::SteadyStateLook{.ok = true});
    whole.add(end, "cleanup", history::PhaseBegan{});
    whole.add(end, "", history::RunEnded{.outcome = "completed"});
    std::ranges::stable_sort(whole.record.events, {}, &history::Event::time);
    return std::move(whole.record);
  }
};

/// When and where to place a violation.
struct Spot {
  Duration at{};
  bool ends_there = false;  ///< a violation with a duration ends at `at`; if false, it begins there
  std::string where;        ///< a node or a client
  std::optional<Duration> length;
  Duration inwards{};  ///< how far an outage extends past `at` into the waiver's time

  /// For a violation that only needs to touch the waiver's time.
  Interval span(Duration time) const { return ends_there ? Interval{at - time, at} : Interval{at, at + time}; }
  /// For a state that may last up to the guarantee's limit: exceeds the limit by `length`, or else just barely.
  Interval over(Duration limit) const { return span(limit + length.value_or(100ms)); }
  /// For a violation that is judged by its beginning.
  Interval beginning() const { return {at, at + length.value_or(10s)}; }
  Interval outage() const { return ends_there ? Interval{over(5s).begin, at + inwards} : Interval{at - inwards, over(5s).end}; }
};

/// Breaks one rule, in a run that otherwise keeps the guarantee.
struct Offence {
  const check::GuaranteeType* guarantee;
  std::string_view rule;
  void (*write)(Timeline& run, const Spot& spot);
  bool lasts_to_the_end = false;  ///< of the run; once the impairment is over, a waiver can at best make it unknown
};

/// Times count from `onset`. They are plain numbers, so that a change of the table does not change them.
struct Case {
  std::string_view waiver;
  std::function<void(Timeline&)> impairment;
  Offence offence;
  std::optional<Duration> from = 0s;  ///< none if another waiver covers its beginning, too
  std::optional<Duration> until;      ///< none if the impairment has no end
  std::optional<Duration> longest;
  std::optional<Duration> lasts;      ///< of an outage inside the waiver's time, where another waiver covers shorter ones
  std::string where = "worker-1";
  std::string elsewhere;              ///< for Scope::subject: a subject that the waiver does not cover
  bool leaves_doubt = false;
};

/// The cases of all suites. Each suite adds its own with a constant of type Cases.
inline std::vector<Case>& all_cases() {
  static std::vector<Case> all;
  return all;
}
struct Cases {
  Cases(std::initializer_list<Case> cases) { all_cases().insert(all_cases().end(), cases); }
};

// Impairments.

inline auto fault_for(Duration time, const std::string& kind, const Names& targets, const std::string& process = "") {
  return [=](Timeline& run) { run.inject(onset, onset + time, kind, targets, process); };
}
/// A fault that is never reverted.
inline auto fault_once(const std::string& kind, const Names& targets) {
  return [=](Timeline& run) { run.inject(onset, std::nullopt, kind, targets); };
}

// Violations that waivers of several suites cover.

inline void write_outage(Timeline& run, Interval time, const std::string& layer) {
  for (const auto& [when, healthy] : {std::pair{Duration::zero(), 3}, std::pair{time.begin, 0}, std::pair{time.end, 3}}) {
    run.add(when, layer, history::Level{.healthy = healthy, .wanted = 3});
  }
}
inline void write_absence(Timeline& run, Interval time, const std::string& node) {
  run.node(0s, node, true, "added");
  run.node(time.begin, node, false);
  run.node(time.end, node, true);
}

inline void write_replacement(Timeline& run, const Spot& spot) {
  run.add(spot.at, "", history::CleanupDone{.checked = true, .left = {{"replaced_nodes", {spot.where}}}});
}

inline const Offence node_replaced{&core::guarantee::nothing_left_behind, "replaced_node", write_replacement};
inline const Offence etcd_outage{&core::guarantee::no_outage_without_cause, "etcd",
                                 [](Timeline& run, const Spot& spot) { write_outage(run, spot.outage(), "etcd"); }};
inline const Offence api_outage{&core::guarantee::no_outage_without_cause, "api",
                                [](Timeline& run, const Spot& spot) { write_outage(run, spot.outage(), "api"); }};
inline const Offence api_unanswered{&core::guarantee::no_outage_without_cause, "api_client",
                                    [](Timeline& run, const Spot& spot) { run.gap(spot.outage(), "api"); }};
inline const Offence node_outage{&core::guarantee::no_outage_without_cause, "node",
                                 [](Timeline& run, const Spot& spot) { write_absence(run, spot.outage(), spot.where); }};

inline void write_long_gap(Timeline& run, const Spot& spot) {
  run.record.header.expectations.gap_max[spot.where] = 5s;
  run.gap(spot.over(5s), spot.where);
}
inline const Offence long_gap{&core::guarantee::downtime_within_limit, "gap", write_long_gap};

inline void write_slow_recovery(Timeline& run, const Spot& spot) {
  run.record.header.expectations.recovery_floor_factor = 1;
  run.record.header.expectations.layers_restored = {"nodes"};
  run.inject(spot.over(25s).begin, std::nullopt, "kill_process", {spot.where}, "kubelet");
  write_absence(run, spot.over(25s), spot.where);
}
inline const Offence slow_recovery{&core::guarantee::recovery_within_limit, "limit", write_slow_recovery};

/// A controller is restless for exactly the allowed third of its idle time. One more scrape exceeds the limit: the first one from `spot` on
/// that counts as idle.
inline void write_restlessness(Timeline& run, const Spot& spot) {
  const std::string metric = "controller_reconcile_total";
  const check::Labels job{{"job", spot.where}};
  run.sample(60s, metric, 100, job);
  for (int scrape = 0; scrape <= 4; ++scrape) run.sample(84s + scrape * 3s, metric, 100 + scrape * 3, job);
  Duration begin = spot.span(500ms).begin;
  for (const history::Event& event : run.record.events) begin = event.time <= begin ? std::max<Duration>(begin, event.time + 10s) : begin;
  run.sample(begin, metric, 0, job);  // the controller has restarted, so the time in between does not count
  run.sample(begin + 500ms, metric, 1, job);
}
inline const Offence restless{&core::guarantee::controllers_rest, "restless", write_restlessness};

}  // namespace skidpad::suites::waiver_cases
