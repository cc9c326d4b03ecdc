/// @file trouble_watch.hpp
/// Detects the problems that must have stopped in the proving period: crashes, pods that lose their readiness, failed or slow requests, and
/// leaks.
#pragma once

#include "harness/history/conduct_events.hpp"
#include "harness/history/controller_calls.hpp"
#include "harness/scenario/subjects/proving.hpp"

namespace skidpad::scenario {

class TroubleWatch {
 public:
  TroubleWatch(RunContext& run, const FaultReach& reach, const SubjectBoard& board, Proving& proving)
      : run_(run), reach_(reach), board_(board), proving_(proving) {}

  /// Records the containers that have terminated, and keeps their logs unless a fault killed them.
  void pod_changed(const Json& before, const Json& pod);
  void take(const history::Operation& request);
  void take(const history::Event& event);

 private:
  struct Requests {
    std::uint64_t count = 0;
    std::vector<std::uint64_t> failed;  ///< sequence numbers of the failed requests
  };
  struct Burst {
    Duration began{};
    std::int64_t changes = 0;
  };

  bool keeps_share(const history::Operation& request);
  void follow_burst(const history::ControllerCall& call, const history::ConductAsked& conduct);
  void container_ended(const Json& pod, const Json& status);
  void subject_changed(const history::SubjectSeen& seen);
  Task<void> keep_log(std::string target, std::string file, bool has_restarted);

  RunContext& run_;
  const FaultReach& reach_;
  const SubjectBoard& board_;
  Proving& proving_;
  std::map<std::string, Duration> ready_since_;  ///< by the pod's UID, or by subject
  std::map<std::string, bool> is_degraded_;  ///< by subject
  std::map<std::string, std::int64_t> ends_;  ///< by the pod's UID and the container
  std::map<std::string, std::vector<Duration>> latencies_;  ///< by probe, before the faults
  std::map<std::string, Duration> created_at_;  ///< by controller and resource
  std::map<std::string, history::ConductAsked> conducts_;
  std::map<std::string, Requests> requests_;  ///< by probe
  std::map<std::string, Burst> bursts_;  ///< by controller and call
  std::set<std::string> logs_;
};

}  // namespace skidpad::scenario
