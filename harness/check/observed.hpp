/// @file observed.hpp
/// A run as a judge sees it: typed events up to the cleanup, operations and metrics.
/// Promise: it contains no faults. Only the waivers decide what a fault explains.
#pragma once

#include <memory>
#include <set>
#include <span>

#include "harness/check/interval.hpp"
#include "harness/check/patience.hpp"
#include "harness/history/events.hpp"

namespace skidpad::check {

using history::Effect;
using history::Effects;
using history::KubernetesEvent;
using history::Level;
using history::ObjectSeen;
using history::RemediationStep;

/// An administrator's request, or something that happened to a machine. Some rules depend on these: "a member whose disk was lost never
/// votes again". A judge may use a premise to find a violation, never to excuse one.
struct Premise {
  std::string id;
  Effects effects;  ///< of premise_effects only
  std::vector<std::string> nodes;
  Interval time;  ///< ends at Duration::max() if it was never reverted
  bool is_confirmed = false;

  bool is_on(std::string_view node) const { return std::ranges::find(nodes, node) != nodes.end(); }
};
extern const Effects premise_effects;

/// One event of the trace.
class Seen {
 public:
  explicit Seen(const history::Event& event, const Premise* premise = nullptr) : time(event.time), event_(&event), premise_(premise) {}

  std::string_view kind() const { return event_->kind; }
  /// Null for an event of another kind. Throws history::BadEvent if it does not fit its type.
  template <class T>
  const T* as() const {
    if (event_->kind != T::kind) return nullptr;
    if (!typed_) typed_ = std::make_shared<const T>(history::typed<T>(*event_));
    return static_cast<const T*>(typed_.get());
  }
  const ObjectSeen* node() const { return event_->subject.starts_with("Node/") ? as<ObjectSeen>() : nullptr; }
  const ObjectSeen* pod() const { return event_->subject.starts_with("Pod/") ? as<ObjectSeen>() : nullptr; }
  const ObjectSeen* worker() const { return node() != nullptr && node()->worker ? node() : nullptr; }
  const ObjectSeen* workload_pod() const { return pod() != nullptr && pod()->layer == "workload" ? pod() : nullptr; }
  const Level* level(std::string_view layer) const { return event_->subject == layer ? as<Level>() : nullptr; }
  const KubernetesEvent* reported(std::string_view reason) const {
    const auto* const event = as<KubernetesEvent>();
    return event != nullptr && event->reason == reason ? event : nullptr;
  }
  const RemediationStep* remediation(std::string_view state) const {
    const auto* const step = as<RemediationStep>();
    return step != nullptr && step->state == state ? step : nullptr;
  }
  /// The premise that begins here, if it has any of these effects.
  const Premise* premise(Effects any_of) const { return premise_ != nullptr && premise_->effects.has_any(any_of) ? premise_ : nullptr; }

  Duration time;

 private:
  friend class JudgedRun;
  const history::Event* event_;
  const Premise* premise_;
  mutable std::shared_ptr<const history::TypedEvent> typed_;
};

class Observed {
  const std::optional<std::vector<history::MetricSample>> filtered_metrics_;  ///< declared before `metrics`, which may refer to it

 public:
  /// The record must outlive this object.
  Observed(const history::RunRecord& record, const std::vector<history::FaultInterval>& faults);
  Observed(const Observed&) = delete;

  const history::Header& header;
  const history::Timers& timers;
  const history::Expectations& expected;
  const std::vector<history::Operation>& operations;
  const std::vector<history::MetricSample>& metrics;  ///< excludes users' controllers, which are judged by their calls
  const std::vector<history::MetricSample>& all_metrics;
  const Duration look;       ///< time_to_look()
  std::vector<Seen> events;  ///< before the cleanup: from then on the harness itself takes the cluster apart
  Duration end{};            ///< when the cleanup began, or the record ends
  bool has_ended = false;    ///< the record reaches the cleanup

  template <class T>
  std::vector<const T*> all() const {
    std::vector<const T*> found;
    for (const Seen& event : events) {
      if (const T* const one = event.as<T>()) found.push_back(one);
    }
    return found;
  }
  /// Null if there is none.
  template <class T>
  const T* last() const {
    for (auto event = events.rbegin(); event != events.rend(); ++event) {
      if (const T* const one = event->as<T>()) return one;
    }
    return nullptr;
  }

  std::vector<Premise> premises(Effects any_of) const;
  /// When the clocks of a simulated cluster leapt ahead: no program ran meanwhile.
  const std::vector<Interval>& leaps() const { return leaps_; }
  /// When a phase of the run began; none if it did not.
  std::optional<Duration> phase(std::string_view name) const;
  /// All workers that existed at any time.
  std::set<std::string> workers() const;
  /// When a Lease of kube-system changed hands, or was first seen.
  std::vector<Duration> handovers(std::string_view lease) const;
  /// When the layer etcd had no quorum, or the layer api no server that was ready.
  std::vector<Interval> outages(std::string_view layer) const;
  /// A number of `header.topology`; none if it is not there.
  std::optional<std::int64_t> topology(const std::string& key) const;
  bool has_real_api_server() const;

 private:
  std::vector<Premise> premises_;
  std::vector<Interval> leaps_;
};

}  // namespace skidpad::check
