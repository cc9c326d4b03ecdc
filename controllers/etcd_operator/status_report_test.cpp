// What people read of a cluster, from what was seen of it.
#include <gtest/gtest.h>

#include "controllers/etcd_operator/status_report.hpp"

namespace skidpad::controllers::etcd_operator {
namespace {

/// Three healthy voters that have run before.
Observation whole_cluster() {
  Observation seen;
  seen.cluster_id = 0xabc;
  seen.status.cluster_id = "abc";
  seen.status.phase = "Running";
  seen.observation.created = seen.observation.leader_known = true;
  for (const char* name : {"a", "b", "c"}) {
    ObservedMember member;
    member.name = name;
    member.recorded = member.listed = member.started = member.healthy = true;
    member.version = seen.spec.version;
    seen.observation.members.push_back(std::move(member));
  }
  return seen;
}

struct ReportCase {
  const char* name;
  std::function<void(Observation& seen)> change;
  Action action;
  const char* phase;
  const char* reason;
  std::size_t ready;
  const char* available;  ///< the condition's reason
  const char* events = "";
};

TEST(EtcdStatusReport, TellsWhatIsSeen) {
  const auto lose_quorum = [](Observation& seen) {
    seen.observation.leader_known = false;
    for (ObservedMember& member : seen.observation.members) member.healthy = member.listed = false;
  };
  const auto was = [](Observation& seen, const char* status, const char* reason) {
    seen.object["status"]["conditions"] = Json::array({{{"type", "Available"}, {"status", status}, {"reason", reason}}});
  };
  const Action wait = Action::wait("E1", "why");
  const ReportCase cases[] = {
      {"all is well", [](auto&) {}, Action(), "Running", "", 3, "QuorumServes"},
      {"one is unhealthy", [](auto& seen) { seen.observation.members[1].healthy = false; }, wait, "Running", "why", 2, "QuorumServes"},
      {"a learner is not ready", [](auto& seen) { seen.observation.members[2].learner = true; }, wait, "Running", "why", 2, "QuorumServes"},
      {"not begun yet",
       [&](auto& seen) {
    lose_quorum(seen);
    seen.observation.created = false;
    seen.status.cluster_id = seen.status.phase = "";
  }, wait, "Creating", "why", 0, "Creating"},
      {"the first member serves",
       [](auto& seen) {
    seen.observation.members.resize(1);
    seen.observation.created = false;
    seen.status.cluster_id = seen.status.phase = "";
  }, wait, "Creating", "why", 1, "QuorumServes", "ClusterCreated "},
      {"the quorum is lost",
       [&](auto& seen) {
    lose_quorum(seen);
    was(seen, "True", "QuorumServes");
  }, wait, "QuorumLost", "why", 0, "QuorumLost", "QuorumLost "},
      {"it is still lost",
       [&](auto& seen) {
    lose_quorum(seen);
    was(seen, "False", "QuorumLost");
  }, wait, "QuorumLost", "why", 0, "QuorumLost"},
      {"it is back", [&](auto& seen) { was(seen, "False", "QuorumLost"); }, Action(), "Running", "", 3, "QuorumServes", "QuorumRegained "},
      {"the old members serve until a recovery ends them", [](auto& seen) { seen.status.recovery = Recovery(); }, wait, "Recovering",
       "Started", 3, "QuorumServes"},
      {"then it serves only the operator", [](auto& seen) { seen.status.recovery.emplace(Recovery()).phase = Recovery::Phase::restore; },
       wait, "Recovering", "Restore", 3, "QuorumLost"},
  };
  for (const ReportCase& each : cases) {
    Observation seen = whole_cluster();
    each.change(seen);
    const StatusReport report = report_on(seen, seen.status, each.action, WallTime{});
    EXPECT_EQ(report.status.phase, each.phase) << each.name;
    EXPECT_EQ(report.status.reason, each.reason) << each.name;
    EXPECT_EQ(report.status.rest["members"]["ready"].size(), each.ready) << each.name;
    Json object;
    object["status"] = to_json(report.status);
    EXPECT_EQ(runtime::text_at(client::condition_of(object, "Available"), {"reason"}), each.available) << each.name;
    std::string events;
    for (const StatusReport::Event& event : report.events) events += event.reason + " ";
    EXPECT_EQ(events, each.events) << each.name;
    EXPECT_EQ(report.has_begun, events == "ClusterCreated ") << each.name;
  }
}

/// Its image says 3.4.24, and the process that answers is still the old one (E23).
TEST(EtcdStatusReport, TellsTheVersionThatAnswers) {
  Observation seen = whole_cluster();
  MemberRecord record;
  record.name = "a";
  record.address = "10.0.0.1";
  seen.status.members.push_back(record);
  seen.observation.members[0].version = "3.4.24";
  seen.answers["10.0.0.1"].status.version = "3.4.22";
  const StatusReport report = report_on(seen, seen.status, Action(), WallTime{});
  EXPECT_EQ(report.status.rest["currentVersion"], "3.4.22");
  EXPECT_EQ(report.status.rest["targetVersion"], seen.spec.version);
}

}  // namespace
}  // namespace skidpad::controllers::etcd_operator
