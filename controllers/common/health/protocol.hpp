/// @file protocol.hpp
/// What the health checker and its agents exchange: assignments through the API, and reports over HTTP.
/// Promise: only an assignment makes an agent check or recreate anything, so RBAC decides who may. Its port only serves reports.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::health {

/// The DaemonSet in kube-system, the label `app` of its pods, and the source of their Events.
inline constexpr char agent_name[] = "health-agent";
/// Agents listen on this port at their Node's address.
inline constexpr std::uint16_t agent_port = 9142;
/// The label of the ConfigMaps that hold assignments. Its value is "true".
inline constexpr char assignment_label[] = "skidpad.dev/health-assignment";

struct ProbeSettings {
  std::uint16_t port = 0;
  std::string request_line;  ///< as it is sent, "GET /healthz HTTP/1.0"; "" only opens a connection
  runtime::Duration interval{};
  runtime::Duration response_timeout{};
  std::int64_t healthy_threshold = 2;
  std::int64_t unhealthy_threshold = 3;
  bool tls = false;       ///< always use TLS; if false, only if the server rejects plain HTTP
  bool loopback = false;  ///< try 127.0.0.1 first, for a target in this host's network
  friend bool operator==(const ProbeSettings&, const ProbeSettings&) = default;
};

/// Changes with the settings that define what is checked: port, request line, TLS and loopback.
std::int64_t fingerprint(const ProbeSettings& settings);

/// A container to check, or a host's kubelet.
struct AssignedTarget {
  std::string name;       ///< of the pod; of the Node for a kubelet
  std::string container;  ///< its name in the pod; "" for a kubelet
  /// The containerID from the pod's status; for a kubelet any text that changes after each order. Counting starts again when it changes.
  std::string instance;
  std::string host;
  std::string address;
  std::vector<std::string> reporters;  ///< its own host checks it in any case
  bool recreate = false;               ///< orders its host to kill this instance, if it fails there too; idempotent
  bool in_recovery = false;            ///< agents leave it alone while the API is down, and do not count it as healthy
  friend bool operator==(const AssignedTarget&, const AssignedTarget&) = default;
};

/// Lets the agents recreate a check's containers while the API is down.
struct OutageRule {
  std::int64_t scale = 0;
  std::int64_t quorum = 0;  ///< 0 for the strategy `recreate`
  std::optional<runtime::Duration> initializing_timeout;  ///< none: no limit
  std::optional<runtime::Duration> reinitializing_timeout;
  runtime::Duration storm_interval = std::chrono::minutes(1);
  friend bool operator==(const OutageRule&, const OutageRule&) = default;
};

struct AssignedCheck {
  std::string namespace_name;
  std::string name;
  std::string uid;  ///< of the HealthCheck, for Events
  ProbeSettings probe;
  /// The targets that this host reports on or runs. With an outage rule: all targets of the check.
  std::vector<AssignedTarget> targets;
  std::optional<OutageRule> outage;
  std::string key() const { return namespace_name + "/" + name; }
  friend bool operator==(const AssignedCheck&, const AssignedCheck&) = default;
};

/// All the work of one host.
struct Assignment {
  std::vector<AssignedCheck> checks;
  std::map<std::string, std::string> peers;  ///< the address of each host and reporter in checks with an outage rule
  friend bool operator==(const Assignment&, const Assignment&) = default;
};

/// The name of the host's ConfigMap in kube-system.
std::string assignment_name(const std::string& host);
Json assignment_config_map(const std::string& host, const Assignment& assignment);
/// Fails with `invalid`, naming the field, for anything that an agent must not act on.
runtime::Result<Assignment> read_assignment(const Json& config_map);

/// `init` until a threshold is reached for the first time.
enum class ProbeStatus {
  init,
  up,
  down
};
std::string_view to_text(ProbeStatus status);

struct ProbeFinding {
  std::string instance;
  ProbeStatus status = ProbeStatus::init;
  std::string reason;  ///< why it is down
  bool failing = false;  ///< not down yet, but its latest check failed
  std::int64_t settings = 0;  ///< fingerprint() of the settings that it was found with
  friend bool operator==(const ProbeFinding&, const ProbeFinding&) = default;
};
/// AssignedCheck::key() and the target's name.
using TargetKey = std::pair<std::string, std::string>;

/// An instance that an agent has killed, or has failed to kill.
struct Recreation {
  TargetKey target;
  std::string instance;
  bool ordered = true;  ///< false: the agents decided while the API was down, and write the Events themselves
  std::string error;    ///< why the last attempt failed; "" if the instance has ended
  runtime::Duration age{};
  friend bool operator==(const Recreation&, const Recreation&) = default;
};

/// All that one agent knows, so a later report replaces all earlier ones.
struct AgentReport {
  std::string host;
  std::string epoch;          ///< random for each start of the agent
  std::int64_t sequence = 0;  ///< from 1, and higher in each report of an epoch
  std::string nonce;          ///< from the request that it answers
  std::map<TargetKey, ProbeFinding> findings;
  std::vector<Recreation> recreations;  ///< of the last ten minutes
  bool api_away = false;                ///< tested only while a target with an outage rule fails
  std::vector<std::string> busy;        ///< checks for which this host is about to recreate a container, or waits for the new one
  friend bool operator==(const AgentReport&, const AgentReport&) = default;
};

std::string write_report(const AgentReport& report);
runtime::Result<AgentReport> read_report(std::string_view text);

}  // namespace skidpad::controllers::health
