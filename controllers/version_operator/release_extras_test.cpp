#include <gtest/gtest.h>

#include "controllers/version_operator/decision.hpp"

namespace skidpad::controllers::version_operator::release_extras_test {

using enum ExtrasStep::Verb;

const Version old_version = *Version::parse("v1.32.1"), new_version = *Version::parse("v1.32.2");

/// An upgrade is asked for in a cluster without components.
Observation asked() {
  Observation seen;
  seen.status.version = seen.releases[old_version].version = old_version;
  seen.spec.desired = seen.releases[new_version].version = new_version;
  return seen;
}

Decision pass(Observation& seen) {
  const Decision decision = decide(Policy(), seen);
  seen.status = decision.status;
  seen.now += std::chrono::seconds(1);
  return decision;
}

Observation migrating() {
  Observation seen = asked();
  seen.releases[new_version].migration =
      Json::parse(R"({"activeDeadlineSeconds": 7200, "ttlSecondsAfterFinished": 0, "template": {"spec": {"containers": [{}]}}})");
  seen.extras.knows_migrations = true;
  seen.extras.jobs = pass(seen).extras_step.objects;
  return seen;
}

TEST(ReleaseMigration, MayTakeItsOwnDeadline) {
  Observation seen = migrating();
  EXPECT_FALSE(seen.extras.jobs.at(0)["spec"].contains("ttlSecondsAfterFinished"));
  seen.unchanged_for = std::chrono::hours(2);
  EXPECT_FALSE(pass(seen).status.upgrade->back);
  seen.unchanged_for = std::chrono::hours(3);
  EXPECT_TRUE(pass(seen).status.upgrade->back);
}

TEST(ReleaseMigration, IsStoppedWithItsUpgradeUnlessItHasSucceeded) {
  Observation seen = migrating();
  seen.spec.cancel = true;
  EXPECT_EQ(pass(seen).extras_step.verb, remove_job);
  seen.extras.jobs.at(0)["status"] = Json::parse(R"({"conditions": [{"type": "Complete", "status": "True"}]})");
  EXPECT_EQ(pass(seen).extras_step.verb, mark);
}

TEST(ReleaseObjects, ThatNeverGetReadyFailTheUpgradeAndNothingIsPruned) {
  Observation seen = asked();
  seen.releases[new_version].objects = Json::array();
  seen.extras.compared = new_version;
  seen.extras.objects.unready = {"Deployment/dns"};
  seen.extras.objects.surplus.push_back({{"kind", "Service"}});
  EXPECT_EQ(pass(seen).extras_step.verb, wait);
  seen.unchanged_for = Policy().progress_deadline;
  EXPECT_TRUE(pass(seen).status.failure.ends_with("waits for Deployment/dns"));
  seen.extras.compared = old_version;
  EXPECT_EQ(pass(seen).extras_step.verb, nothing);
  EXPECT_EQ(seen.status.history.front().state, "RolledBack");
  EXPECT_FALSE(seen.status.pruning);
}

TEST(ReleaseObjects, OfAnotherSetOrOfAControllerAreNotSurplus) {
  const std::vector<Json> live =
      Json::parse(R"([{"metadata": {"name": "ours", "labels": {"skidpad.dev/managed": "release"}}}, {"metadata": {"name": "plain"}},
      {"metadata": {"name": "other", "labels": {"skidpad.dev/managed": "template"}}},
      {"metadata": {"name": "owned", "labels": {"skidpad.dev/managed": "release"}, "ownerReferences": [{"controller": true}]}}])");
  EXPECT_EQ(managed_difference("release", Json::array(), live).surplus, std::vector(1, live[0]));
}

TEST(ReleaseObjects, AreRefusedByTheirField) {
  const std::string service = R"({"kind": "Service", "apiVersion": "v1", "metadata": {"name": "a")";
  const std::pair<std::string, const char*> cases[] = {
      {"{}", "objects: "},
      {"[1]", "objects[0].kind: "},
      {R"([{"kind": "Service"}])", "objects[0].apiVersion: "},
      {"[" + service + R"(, "namespace": "default"}}])", "objects[0].metadata.namespace: "},
      {"[" + service + R"(, "labels": 1}}])", "objects[0].metadata.labels: "},
      {"[" + service + "}}, " + service + "}}]", "objects[1].metadata.name: "},
  };
  for (const auto& [list, field] : cases) EXPECT_TRUE(extras_problem({{"objects", Json::parse(list)}}).starts_with(field)) << list;
  EXPECT_TRUE(extras_problem({{"migration", "text"}}).starts_with("migration: "));
}

TEST(UpgradeHistory, KeepsTheLastHundred) {
  Observation seen = asked();
  for (int upgrade = 1; upgrade <= 120; ++upgrade) {
    seen.requested_by = std::to_string(upgrade);
    seen.spec.desired = upgrade % 2 == 1 ? new_version : old_version;
    pass(seen);
  }
  ASSERT_EQ(seen.status.history.size(), 100U);
  EXPECT_EQ(seen.status.history.front().requested_by, "120");
  EXPECT_EQ(seen.status.history.back().requested_by, "21");
}

}  // namespace skidpad::controllers::version_operator::release_extras_test
