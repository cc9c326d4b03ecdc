/// @file hints.hpp
/// What exploration has to know of a suite's controllers: what is worth doing to them, and after what they are right to give up.
/// Promise: exploration knows controllers only by their hints. Each function is asked about every scenario, also one without those
/// controllers.
#pragma once

#include "harness/check/judged_run.hpp"
#include "harness/explore/blows.hpp"
#include "harness/explore/changes_of_mind.hpp"
#include "harness/explore/hard_days.hpp"
#include "harness/explore/other_cluster.hpp"

namespace skidpad::explore {

using runtime::Random;
using scenario::Fault;
using scenario::Scenario;

/// Why a cluster cannot come back, whatever its controllers do.
struct BeyondRepair {
  std::string why;                                    ///< for people; "" if it could have
  std::vector<const check::GuaranteeType*> also_lost{};  ///< beside the guarantees about the recovery
};

class Hints {
 public:
  virtual ~Hints() = default;

  // What is worth doing.

  virtual void add_disturbances(std::vector<Disturbance>& /*all*/, const Scenario& /*scenario*/) const {}
  /// Faults that may stand in for one which keeps a controller down.
  virtual std::optional<Fault> draw_hindrance(const Scenario& /*scenario*/, Random& /*random*/) const { return std::nullopt; }
  /// Faults that make single calls to what its controllers work on fail, other than the API.
  /// @param chance  none: each different call, once
  virtual void add_failing_helpers(std::vector<Fault>& /*all*/, const Scenario& /*scenario*/,
                                   std::optional<runtime::Ratio> /*chance*/) const {}
  /// Beside what the day brings to every controller that has a leader.
  virtual void add_to_day(Day /*day*/, std::vector<Fault>& /*all*/, const Scenario& /*scenario*/, Random& /*random*/) const {}
  /// What other people have left where its controllers work.
  virtual void add_bystanders(std::vector<Fault>& /*all*/, const Scenario& /*scenario*/, Random& /*random*/) const {}
  /// At a step of one of its controllers.
  virtual std::vector<Blow> blows_at(const TimedStep& /*step*/, const Scenario& /*scenario*/) const { return {}; }
  /// What makes the same step another one; "" if only the topology does.
  virtual std::string setting_of(const TimedStep& /*step*/, const Scenario& /*scenario*/) const { return ""; }
  /// A step that comes all the time.
  virtual bool is_routine(const TimedStep& /*step*/) const { return false; }
  virtual void add_changes_of_mind(std::vector<ChangeOfMind>& /*all*/, const Scenario& /*scenario*/) const {}
  virtual void add_cluster_changes(std::vector<ClusterChange>& /*all*/) const {}

  // What is fair.

  virtual bool is_fair(const Scenario& /*variation*/, const Scenario& /*base*/) const { return true; }
  /// @param is_after_faults  see CallPlace
  virtual bool is_fair(const scenario::Mishap& /*mishap*/, bool /*is_after_faults*/, const Scenario& /*base*/) const { return true; }
  virtual bool bears_wrong_clock(const Scenario& /*scenario*/, std::string_view /*controller*/) const { return true; }
  virtual BeyondRepair beyond_repair(const check::JudgedRun& /*run*/) const { return {}; }
};

/// Those of all suites. Defined in harness/suites/registry.cpp.
std::span<const Hints* const> hints();

}  // namespace skidpad::explore
