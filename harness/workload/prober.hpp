/// @file prober.hpp
/// Asks one question again and again, as an impatient user would, and records each answer.
/// Promise: one probe at a time, begun every interval; a slow answer delays the next, it never hides it.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::workload {

using runtime::Duration;
using runtime::Instant;
using runtime::Result;
using runtime::Runtime;
using runtime::Task;

struct ProbeSchedule {
  std::string name;
  std::string target;        ///< for people: what is asked
  Duration interval{};
  Duration timeout{};
  std::size_t client = 0;    ///< of several that send it side by side
};

/// How the last probes went, for judging a steady state while a run lasts.
class ProbeTally {
 public:
  struct Count {
    std::uint64_t sent = 0;
    std::uint64_t answered = 0;
  };
  void add(Duration returned, bool answered);
  /// Of the probes that returned at or after this run time; the tally forgets older ones than any it was asked for.
  Count since(Duration time) const;

 private:
  struct Probe {
    Duration returned;
    bool answered;
  };
  mutable std::deque<Probe> probes_;
};

/// Good if it returns success within the timeout.
using Question = std::function<Task<Result<void>>()>;

/// One probe that has ended.
void record_probe(history::Recorder& recorder, ProbeTally& tally, const ProbeSchedule& schedule, Duration called, Duration returned, const Result<void>& answer);

/// As a load balancer checks a node.
Task<bool> is_kube_proxy_healthy(Runtime& runtime, std::string node_address, Duration timeout);

/// Until stopped. Run time is counted from `start`.
Task<void> probe(Runtime& runtime, history::Recorder& recorder, Instant start, ProbeSchedule schedule, ProbeTally& tally, Question question);

/// GET over one new connection, without a second attempt: that would draw another endpoint and hide a dead one. 2xx is good.
/// Like a load balancer, it changes to the next node only if its node fails a health check of kube-proxy, whatever the Service does there.
class HttpQuestion {
 public:
  /// @param entries  the Service's node port on each node that may be used, the preferred one first
  HttpQuestion(Runtime& runtime, std::vector<runtime::Endpoint> entries, std::string path, Duration timeout);
  Task<Result<void>> ask();

 private:
  Runtime& runtime_;
  std::vector<runtime::Endpoint> entries_;  ///< the first is in use
  std::string path_;
  Duration timeout_;
  bool answered_ = true;  ///< the last question
};

}  // namespace skidpad::workload
