/// @file own_probes.hpp
/// The harness itself probes each member as its check specifies, and each agent for whether it answers.
/// Limits: about 200 probes a second in all. A member that listens only on its host's loopback is out of reach, unless the API server
/// forwards to it.
#pragma once

#include "harness/scenario/running/run_context.hpp"
#include "harness/suites/health_checks/events.hpp"
#include "harness/suites/health_checks/pod_port.hpp"

namespace skidpad::suites::health_checks {

struct ProbeOrder {
  PortPlace place;
  std::string request_line;  ///< "GET /healthz"; "" only connects
  Duration every{}, timeout{};
  bool may_be_hidden = false;  ///< failures say nothing until it has answered once
  bool operator==(const ProbeOrder&) const = default;
};

class OwnProbes {
 public:
  explicit OwnProbes(scenario::RunContext& run) : run_(run) {}

  /// From now on, runs exactly these probes, by subject.
  void keep(const std::map<std::string, ProbeOrder>& orders);
  /// As in ProbeAnswer.
  std::string result_of(const std::string& subject) const;

 private:
  struct Probe {
    std::string subject;
    ProbeOrder order;
    std::string result{}, only{};
    Duration sent{};  ///< when the last probe with a result was sent
    bool is_wanted = true;
  };

  runtime::Task<void> repeat(std::shared_ptr<Probe> probe);
  void note(Probe& probe, std::string result, std::string only, Duration sent);

  scenario::RunContext& run_;
  std::map<std::string, std::shared_ptr<Probe>> probes_;
};

}  // namespace skidpad::suites::health_checks
