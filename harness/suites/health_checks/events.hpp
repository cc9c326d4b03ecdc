/// @file events.hpp
/// What the watchers of health checks record. A check's subject is NAMESPACE/NAME, and a member's is NAMESPACE/NAME/MEMBER.
/// Types named *Seen and ProbeAnswer are the harness' own observations; those named *Status and AuditLineSeen are the controller's account.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::suites::health_checks {

using runtime::Duration;

struct CheckerSettings : history::TypedEvent {
  static constexpr std::string_view kind = "health_settings";
  Duration ping{}, storm{}, remove_delay{};
  bool removes_hosts = false;
  void fields(history::EventFields& f) {
    f.milliseconds("ping_ms", ping), f.milliseconds("storm_ms", storm), f.sparse("removes_hosts", removes_hosts),
        f.milliseconds("remove_delay_ms", remove_delay);
  }
};

struct CheckSeen : history::TypedEvent {
  static constexpr std::string_view kind = "health_check";
  std::string uid;  ///< "" once it is deleted
  std::int64_t port = 0;
  std::string request_line, strategy;
  Duration interval{}, timeout{}, initializing{}, reinitializing{};
  std::int64_t healthy_threshold = 0, unhealthy_threshold = 0;
  std::int64_t quorum = 0;  ///< as written
  std::int64_t scale = 0;  ///< a lower bound
  bool tls = false, loopback = false, retain_ip = false, of_hosts = false;
  void fields(history::EventFields& f) {
    f.sparse("uid", uid), f.sparse("port", port), f.sparse("request_line", request_line), f.sparse("strategy", strategy),
        f.milliseconds("interval_ms", interval), f.milliseconds("timeout_ms", timeout);
    f.milliseconds("initializing_ms", initializing), f.milliseconds("reinitializing_ms", reinitializing),
        f.sparse("healthy_threshold", healthy_threshold), f.sparse("unhealthy_threshold", unhealthy_threshold);
    f.sparse("quorum", quorum), f.sparse("scale", scale), f.sparse("tls", tls), f.sparse("loopback", loopback),
        f.sparse("retain_ip", retain_ip), f.sparse("of_hosts", of_hosts);
  }
  /// How many other members must be healthy for one to be replaced.
  std::int64_t needed(std::int64_t requested = 0) const {
    if (strategy != "recreateOnQuorum") return 0;
    return quorum > 0 ? quorum : std::max(scale, requested) / 2 + 1;
  }
};

struct CheckStatus : history::TypedEvent {
  static constexpr std::string_view kind = "health_check_status";
  struct Replacement {
    std::int64_t number = 0;
    std::string member, instance, method, step;
    void fields(history::EventFields& f) {
      f.required("number", number), f.required("member", member), f.field("instance", instance), f.field("method", method),
          f.field("step", step);
    }
  };
  std::string state, refusal;
  std::int64_t requested = 0, created = 0, unhealthy = 0, bad = 0, incomplete = 0, replacements = 0;
  std::map<std::string, std::string> hosts;
  std::optional<Replacement> replacement;
  void fields(history::EventFields& f) {
    f.sparse("state", state), f.sparse("refusal", refusal), f.sparse("requested", requested), f.sparse("created", created),
        f.sparse("unhealthy", unhealthy), f.sparse("bad", bad);
    f.sparse("incomplete", incomplete), f.sparse("replacements", replacements), f.sparse("hosts", hosts),
        f.sparse("replacement", replacement);
  }
};

struct MemberSeen : history::TypedEvent {
  static constexpr std::string_view kind = "health_member";
  std::string uid;  ///< "" once it is gone
  std::string node, address, instance;
  std::string killed;  ///< the latest instance killed by SIGKILL, unless its kubelet had its own reason to kill it
  std::int64_t restarts = 0;
  bool running = false, host_network = false, never_restarts = false, movable = false;
  bool marked = false;  ///< marked as recovering
  bool may_recover = false;  ///< another controller may be working on it
  void fields(history::EventFields& f) {
    f.sparse("uid", uid), f.sparse("node", node), f.sparse("address", address), f.sparse("instance", instance), f.sparse("killed", killed),
        f.sparse("restarts", restarts), f.sparse("running", running);
    f.sparse("host_network", host_network), f.sparse("never_restarts", never_restarts), f.sparse("movable", movable),
        f.sparse("marked", marked), f.sparse("may_recover", may_recover);
  }
};

struct MemberStatus : history::TypedEvent {
  static constexpr std::string_view kind = "health_member_status";
  std::string state;  ///< "" once it is no longer listed
  std::string instance, recovery;
  std::map<std::string, std::string> reporters;
  void fields(history::EventFields& f) {
    f.sparse("state", state), f.sparse("instance", instance), f.sparse("recovery", recovery), f.sparse("reporters", reporters);
  }
  bool is_starting() const { return state == "initializing" || state == "reinitializing"; }
  std::size_t votes(std::string_view vote) const {
    return static_cast<std::size_t>(std::ranges::count_if(reporters, [vote](const auto& reporter) { return reporter.second == vote; }));
  }
};

/// Subject: a member, or a node for its agent.
struct ProbeAnswer : history::TypedEvent {
  static constexpr std::string_view kind = "health_probe";
  std::string result;  ///< ok, error, refused or timeout; "" where the harness cannot tell
  std::string only;  ///< own_host or other_hosts, if the workload says that it serves nobody else
  Duration took{};
  Duration since{};  ///< how long ago the last probe with the previous result was sent
  void fields(history::EventFields& f) {
    f.sparse("result", result), f.sparse("only", only), f.milliseconds("took_ms", took), f.milliseconds("since_ms", since);
  }
};

struct HostSeen : history::TypedEvent {
  static constexpr std::string_view kind = "health_host";
  bool exists = false, skipped = false, cordoned = false;
  std::string false_reports;  ///< the kind of false report, while a pod stands in for the host's agent
  void fields(history::EventFields& f) {
    f.sparse("exists", exists), f.sparse("skipped", skipped), f.sparse("cordoned", cordoned), f.sparse("false_reports", false_reports);
  }
};

struct AuditLineSeen : history::TypedEvent {
  static constexpr std::string_view kind = "health_audit";
  std::string reason, line;
  bool by_agent = false;
  Duration age{};
  void fields(history::EventFields& f) {
    f.required("reason", reason), f.required("line", line), f.sparse("by_agent", by_agent), f.milliseconds("age_ms", age);
  }
};

/// Subject: NAMESPACE/POD.
struct AnnotationsSeen : history::TypedEvent {
  static constexpr std::string_view kind = "health_annotations";
  std::string invalid, unheeded;  ///< the name of an annotation
  void fields(history::EventFields& f) { f.sparse("invalid", invalid), f.sparse("unheeded", unheeded); }
};

/// Subject: the field that is wrong.
struct BadSpecTried : history::TypedEvent {
  static constexpr std::string_view kind = "health_bad_spec";
  std::string value, outcome, message;  ///< outcome: refused, accepted or unknown
  void fields(history::EventFields& f) { f.required("value", value), f.required("outcome", outcome), f.sparse("message", message); }
};

}  // namespace skidpad::suites::health_checks
