#include "controllers/etcd_operator/status_report.hpp"

#include <cstdio>

namespace skidpad::controllers::etcd_operator {

using runtime::text_at;

namespace {

class Reporter {
 public:
  Reporter(const Observation& seen, ClusterStatus status, const Action& action, WallTime now)
      : seen_(seen), observation_(seen.observation), action_(action), now_(now) {
    report_.status = std::move(status);
  }

  StatusReport report() {
    name_members();
    note_beginning();
    tell_settings();
    // Once a recovery has stopped the old members, the cluster serves only the operator.
    const std::optional<Recovery>& recovery = report_.status.recovery;
    report_.quorum_lost = created_ && (!observation_.leader_known || (recovery && recovery->phase >= Recovery::Phase::restore));
    tell_phase();
    tell_conditions();
    return std::move(report_);
  }

 private:
  void name_members() {
    Json ready = Json::array(), unready = Json::array();
    for (const ObservedMember& member : observation_.members) {
      const bool counts = observation_.leader_known ? member.listed : member.recorded;
      if (!counts) continue;
      (member.healthy && !member.learner ? ready : unready).push_back(member.name);
      // Use the version that the member reports, not its image's name (E23).
      const MemberAnswer* const answer = member.healthy ? seen_.answer(member.name) : nullptr;
      const std::string runs = answer != nullptr ? answer->status.version : member.version;
      const auto version = EtcdVersion::parse(runs);
      if (version && (lowest_version_.empty() || *version < *EtcdVersion::parse(lowest_version_))) lowest_version_ = runs;
    }
    report_.ready_count = ready.size();
    whole_ = observation_.leader_known && ready.size() == seen_.spec.size && unready.empty();
    Json& members = report_.status.rest["members"];
    members["ready"] = std::move(ready);
    members["unready"] = std::move(unready);
  }

  /// The cluster exists once its first member is healthy. From then on it has an identity that nothing may silently replace (E16). If
  /// somebody emptied the status, several members may be healthy already (E23).
  void note_beginning() {
    if (!report_.status.cluster_id.empty() || !observation_.leader_known || report_.ready_count == 0) return;
    char text[32];
    std::snprintf(text, sizeof text, "%llx", static_cast<unsigned long long>(seen_.cluster_id));
    report_.status.cluster_id = text;
    report_.has_begun = !created_;
    created_ = true;
    tell(client::EventType::normal, "ClusterCreated", "The cluster has begun with ID " + report_.status.cluster_id);
  }

  void tell_settings() {
    Json& rest = report_.status.rest;
    rest["readyCount"] = report_.ready_count;
    rest["size"] = observation_.leader_known ? voter_count(observation_) : static_cast<std::size_t>(runtime::integer_at(rest, {"size"}));
    rest["clientPort"] = seen_.spec.client_port;
    rest["controlPaused"] = seen_.spec.paused;
    // While no member has a pod, the version that they ran last decides which release they may start with.
    const bool is_restored_on_request = report_.status.recovery && !report_.status.recovery->requested_by.empty();
    if (lowest_version_.empty() && !is_restored_on_request) lowest_version_ = text_at(rest, {"currentVersion"});
    rest["currentVersion"] = lowest_version_;
    const std::string target = lowest_version_.empty() || lowest_version_ == seen_.spec.version ? "" : seen_.spec.version;
    WallTime since;
    const bool ahead = runtime::parse_rfc3339(text_at(rest, {"targetSince"}), since) && since > now_;  // dated by a clock that was ahead
    if (target != text_at(rest, {"targetVersion"}) || ahead) rest["targetSince"] = runtime::format_rfc3339(now_);
    rest["targetVersion"] = target;
    rest["observedGeneration"] = runtime::integer_at(seen_.object, {"metadata", "generation"});
    rest["settled"] = whole_ && (action_.verb == Action::Verb::nothing || action_.verb == Action::Verb::defragment || seen_.spec.paused);
  }

  void tell_phase() {
    ClusterStatus& status = report_.status;
    if (!report_.quorum_lost) {
      status.rest.erase("quorumLostSeconds");
    } else if (!status.recovery) {
      // Saved for the next leader. Rounded to 10 s, or every reconcile would write the status.
      status.rest["quorumLostSeconds"] =
          static_cast<std::int64_t>(runtime::seconds(observation_.quorum_lost_for.value_or(Duration::zero()))) / 10 * 10;
    }
    if (status.recovery) {
      status.phase = "Recovering";
      status.reason = std::string(to_text(status.recovery->phase));
    } else if (report_.quorum_lost) {
      if (action_.verb == Action::Verb::fail_no_backup) return;  // that step reports it
      status.phase = "QuorumLost";
      status.reason = action_.reason;
    } else if (whole_) {
      status.phase = "Running";
      status.reason = "";
    } else {
      const bool ran = created_ && !status.phase.empty() && status.phase != "Creating";
      status.phase = ran ? "Running" : "Creating";
      status.reason = action_.reason;
    }
  }

  void tell_conditions() {
    Json& conditions = report_.status.rest["conditions"];
    if (!conditions.is_array()) conditions = Json::array();
    const std::string& why = action_.reason;
    const auto set = [&](const char* type, bool holds, const char* reason, const std::string& message) {
      client::set_condition(conditions, type, holds ? "True" : "False", reason, message, now_);
    };
    const std::string before = client::condition_status(seen_.object, "Available");
    if (report_.quorum_lost) {
      if (before == "True") tell(client::EventType::warning, "QuorumLost", "No member answers a linearizable read");
      set("Available", false, "QuorumLost", why);
    } else if (observation_.leader_known) {
      if (before == "False" && text_at(client::condition_of(seen_.object, "Available"), {"reason"}) == "QuorumLost") {
        tell(client::EventType::normal, "QuorumRegained", "A linearizable read is answered again");
      }
      set("Available", true, "QuorumServes",
          std::to_string(report_.ready_count) + " of " + std::to_string(voter_count(observation_)) + " voters are healthy");
    } else {
      set("Available", false, "Creating", why);
    }
    set("Progressing", !whole_, whole_ ? "AsSpecified" : "Changing", whole_ ? "" : why);
    const bool fails = observation_.defragment_failures >= defragment_failures_max;
    set("Degraded", seen_.data_differs || fails,
        seen_.data_differs ? "DataDiffers"
        : fails            ? "DefragmentationFails"
                           : "AsExpected",
        seen_.data_differs ? why : "");
  }

  void tell(client::EventType type, std::string reason, std::string message) {
    report_.events.push_back({type, std::move(reason), std::move(message)});
  }

  const Observation& seen_;
  const ObservedCluster& observation_;
  const Action& action_;
  WallTime now_;
  StatusReport report_;
  bool created_ = observation_.created;
  bool whole_ = false;             ///< the desired number of healthy voters, and no other members
  std::string lowest_version_;
};

}  // namespace

StatusReport report_on(const Observation& seen, ClusterStatus status, const Action& action, WallTime now) {
  return Reporter(seen, std::move(status), action, now).report();
}

}  // namespace skidpad::controllers::etcd_operator
