/// @file judged_run.hpp
/// A complete run with its faults, and the results that are derived from it once. For code that finds impairments, and for the guarantees
/// about the faults themselves and the recovery from them. Other judges get only its Observed part.
#pragma once

#include "harness/check/data/data_account.hpp"
#include "harness/check/floor.hpp"
#include "harness/check/observed.hpp"
#include "harness/check/probes.hpp"
#include "harness/check/recovery.hpp"
#include "harness/check/subjects.hpp"

namespace skidpad::check {

using history::FaultInterval;

/// A time in which a part of the cluster, or the harness' view of it, did not work as it should. It always ends.
struct Impairment {
  Interval time;
  std::vector<std::string> nodes;  ///< or other subjects
  std::string cause;               ///< the ID of a fault, or what the harness saw
  bool fails_calls = true;         ///< false: it causes no backoff afterwards
};
using Impairments = std::vector<Impairment>;

struct ImpairmentKind {
  std::string_view name;   ///< snake_case
  std::string_view about;  ///< when it begins and ends, for the reference
  Impairments (*find)(const JudgedRun& run) = nullptr;
};

struct FaultsOfRun {
  std::vector<FaultInterval> faults;
};

class JudgedRun : public FaultsOfRun, public Observed {
 public:
  /// The record must outlive this object. Throws history::BadEvent.
  explicit JudgedRun(const history::RunRecord& record);

  const history::RunRecord& record;
  std::vector<ProbeSummary> probes;
  Subjects subjects;
  std::optional<DataAccount> data;
  std::vector<const history::Relapse*> relapses;
  std::vector<const history::Unbound*> unbound;
  Recovery recovery;
  std::optional<Floor> floor;

  /// The fault that is injected with this event; null for any other event.
  const FaultInterval* fault_at(const Seen& event) const;
  /// Null if the record has no such event. Includes events after the cleanup has begun.
  template <class T>
  std::optional<T> closing() const {
    const auto found =
        std::find_if(record.events.rbegin(), record.events.rend(), [](const history::Event& event) { return event.kind == T::kind; });
    return found == record.events.rend() ? std::nullopt : std::optional(history::typed<T>(*found));
  }
  /// Whether the run finished by itself, and no file is cut off.
  bool is_whole() const;
  /// From the first steady state to the cleanup.
  Interval period() const;
  /// Whether a node is, or may be, one of the control plane or of its etcd.
  bool is_control_plane(const std::string& node) const { return !workers_.contains(node) && !node.starts_with("worker-"); }
  bool hits_control_plane(const FaultInterval& fault) const;
  const Impairments& impairments(const ImpairmentKind& kind) const;

 private:
  std::set<std::string> workers_;
  mutable std::map<const ImpairmentKind*, Impairments> impairments_;
};

}  // namespace skidpad::check
