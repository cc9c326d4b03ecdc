/// @file hints.hpp
/// What exploration needs to know about a suite's controllers: which faults are worth trying, and after which they are right to give up.
/// Promise: exploration knows controllers only through their hints. Each function is called for every scenario, even one without those
/// controllers.
#pragma once

#include "harness/check/judged_run.hpp"
#include "harness/explore/step_faults.hpp"
#include "harness/explore/changes_of_mind.hpp"
#include "harness/explore/fault_profiles.hpp"
#include "harness/explore/other_cluster.hpp"

namespace skidpad::explore {

using runtime::Random;
using scenario::Fault;
using scenario::Scenario;

/// Why a cluster cannot come back, whatever its controllers do.
struct BeyondRepair {
  std::string why;                                    ///< human-readable; "" if it could have recovered
  std::vector<const check::GuaranteeType*> also_lost{};  ///< guarantees that may fail besides those about the recovery
};

class Hints {
 public:
  virtual ~Hints() = default;

  // What is worth doing.

  virtual void add_side_faults(std::vector<SideFault>& /*all*/, const Scenario& /*scenario*/) const {}
  /// A fault that may be used instead of one that keeps a controller down.
  virtual std::optional<Fault> draw_hindrance(const Scenario& /*scenario*/, Random& /*random*/) const { return std::nullopt; }
  /// Adds faults that fail single calls to the services, other than the API, that the suite's controllers work on.
  /// @param chance  none = hit each distinct call once
  virtual void add_failing_helpers(std::vector<Fault>& /*all*/, const Scenario& /*scenario*/,
                                   std::optional<runtime::Ratio> /*chance*/) const {}
  /// Adds faults beyond those that the fault profile applies to every controller with a leader.
  virtual void add_to_fault_profile(FaultProfile /*day*/, std::vector<Fault>& /*all*/, const Scenario& /*scenario*/,
                                    Random& /*random*/) const {}
  /// Adds things that other people have left where the suite's controllers work.
  virtual void add_bystanders(std::vector<Fault>& /*all*/, const Scenario& /*scenario*/, Random& /*random*/) const {}
  /// The faults to inject at a step of one of the suite's controllers.
  virtual std::vector<StepFault> step_faults_at(const TimedStep& /*step*/, const Scenario& /*scenario*/) const { return {}; }
  /// What distinguishes occurrences of the same step; "" if only the topology does.
  virtual std::string setting_of(const TimedStep& /*step*/, const Scenario& /*scenario*/) const { return ""; }
  /// Whether the step happens all the time.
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

/// The hints of all suites. Defined in harness/suites/registry.cpp.
std::span<const Hints* const> hints();

}  // namespace skidpad::explore
