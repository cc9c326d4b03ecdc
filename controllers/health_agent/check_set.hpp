/// @file check_set.hpp
/// The checks that this host runs: one task for each target, so that none waits for another.
/// Promise: results are counted only for one instance and one fingerprint() of the probe settings. A check starts one interval after the
/// last one ended.
#pragma once

#include "controllers/health_agent/hysteresis.hpp"
#include "harness/client/metrics.hpp"

namespace skidpad::controllers::health_agent {

/// Why counting began. `ended`: the agent has killed the instance, and the next one will be `recreated`.
enum class Origin {
  assigned,
  restarted,
  ended,
  recreated
};

struct TargetState {
  Origin origin = Origin::assigned;
  health::ProbeFinding finding;
  Instant since;        ///< when counting began
  bool was_up = false;  ///< it has been up since counting began
  bool is_suspect() const { return finding.failing || finding.status == ProbeStatus::down; }
};

class CheckSet {
 public:
  /// @param changed  called when a finding has changed
  CheckSet(Runtime& runtime, const Settings& settings, client::Metrics& metrics, std::function<void()> changed);

  void assign(const health::Assignment& assignment);
  /// Restarts the counting if the node runs a different instance than assumed. The API may be down and unable to report that.
  void note_instance(const TargetKey& target, const std::string& instance);
  void count_anew(const TargetKey& target, Origin origin);

  /// Null if this host does not check the target. Do not keep the pointer across a wait.
  const TargetState* find(const TargetKey& target) const;
  std::map<TargetKey, health::ProbeFinding> findings() const;

 private:
  struct Entry {
    health::ProbeSettings settings;
    std::string address;
    bool is_in_host_network = false;
    std::string running_instance;
    Hysteresis hysteresis;
    TargetState state;
    std::unique_ptr<runtime::TaskGroup> task;
  };
  void update(const TargetKey& key, const AssignedCheck& check, const AssignedTarget& target, std::int64_t question);
  void start(const TargetKey& key, Entry& entry);
  Task<void> keep_checking(TargetKey key, Entry& entry);
  void record(const TargetKey& key, Entry& entry, const Result<void>& checked);

  Runtime& runtime_;
  const Settings& settings_;
  client::Metrics& metrics_;
  std::function<void()> changed_;
  std::map<TargetKey, Entry> entries_;
};

}  // namespace skidpad::controllers::health_agent
