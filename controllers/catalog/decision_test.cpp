#include "controllers/catalog/decision.hpp"

#include <gtest/gtest.h>

namespace skidpad::controllers::catalog {
namespace {

using templates::TemplateVersion;

/// A cluster on v1.32.13-a, with v1.33.4-a to go to; each test changes what matters to it.
class Cluster {
 public:
  Cluster() {
    for (const char* version : {"v1.32.13-a", "v1.33.4-a", "v1.34.1-a"}) add(version);
    seen.source = &source;
    seen.cluster.version = seen.cluster.desired = "v1.32.13";
    seen.cluster.is_settled = true;
    seen.releases = {"v1.32.13", "v1.33.4", "v1.34.1"};
    seen.now = WallTime(std::chrono::seconds(1'767'225'600));  // midnight
  }
  void add(const std::string& name) {
    TemplateVersion version;
    version.version = name;
    source.versions.push_back(std::move(version));
  }
  TemplateVersion& version(std::string_view name) { return const_cast<TemplateVersion&>(*source.find(name)); }

  /// Decides, and lets the objects be what was decided.
  Decision step() {
    Decision decision = decide(seen);
    seen.status = status_of({{"status", to_json(decision.status)}});
    EXPECT_EQ(seen.status, decision.status) << "the next leader must know all of it";
    if (std::exchange(ends_after_status, false)) return decision;
    if (!decision.desired.empty()) {
      seen.cluster.desired = decision.desired;
      seen.cluster.is_settled = decision.desired == seen.cluster.version;
    }
    if (decision.spec_patch.is_object()) {
      Json object = Json::object();
      object["spec"]["version"] = seen.desired.version;
      object.merge_patch(decision.spec_patch);
      seen.desired.version = runtime::text_at(object, {"spec", "version"});
      if (decision.spec_patch["spec"].contains("action")) seen.desired.action = Action::none;
    }
    for (const PendingEvent& pending : decision.events) told += pending.reason + " ";
    return decision;
  }
  void operator_finishes(const std::string& release) {
    seen.cluster.version = release;
    seen.cluster.is_settled = true;
  }

  templates::Template source;
  Observation seen;
  std::string told;
  bool ends_after_status = false;  ///< in the next step
};

TEST(CatalogDecision, OffersWhatTheClusterCanTakeAndSaysWhyNotTheRest) {
  Cluster cluster;
  cluster.step();
  EXPECT_EQ(cluster.seen.status.version, "v1.32.13-a");
  ASSERT_EQ(cluster.seen.status.offers.size(), 1U);
  EXPECT_EQ(cluster.seen.status.offers.front().version, "v1.33.4-a");
  ASSERT_EQ(cluster.seen.status.refused.size(), 1U);
  EXPECT_EQ(cluster.seen.status.refused.front().reason, "SkipsMinorVersion");
  cluster.seen.releases.erase("v1.33.4");
  EXPECT_EQ(cluster.step().status.refused.back().why, "needs the release v1.33.4, which this cluster cannot get");
  EXPECT_EQ(cluster.told, "VersionOffered ");
}

TEST(CatalogDecision, TakesAnOfferAtOneClickAndFinishes) {
  Cluster cluster;
  cluster.step();
  cluster.seen.desired.version = "v1.33.4-a";
  EXPECT_EQ(cluster.step().desired, "v1.33.4");
  EXPECT_EQ(cluster.step().desired, "") << "once is enough";
  EXPECT_EQ(cluster.seen.status.state, State::upgrading);
  cluster.operator_finishes("v1.33.4");
  cluster.step();
  EXPECT_EQ(cluster.seen.status.state, State::upgraded);
  EXPECT_EQ(cluster.seen.status.version, "v1.33.4-a");
  cluster.seen.desired.action = Action::finish;
  cluster.step();
  EXPECT_EQ(cluster.seen.status.state, State::active);
  EXPECT_EQ(cluster.seen.desired.action, Action::none);
  cluster.step();
  EXPECT_EQ(cluster.told, "VersionOffered OfferTaken VersionOffered TemplateUpgraded UpgradeFinished ");
}

TEST(CatalogDecision, RefusesWhatIsNotOffered) {
  Cluster cluster;
  for (const auto& [version, why] : {std::pair("v1.34.1-a", "v1.34.1-a is not offered: it cannot be reached from v1.32.13 at once"),
                                     std::pair("v9", "v9 is not offered: it is not in the catalog")}) {
    cluster.seen.desired.version = version;
    EXPECT_EQ(cluster.step().desired, "");
    EXPECT_EQ(cluster.seen.status.message, why);
  }
  cluster.version("v1.33.4-a").withdrawn = "loses data";
  cluster.seen.desired.version = "v1.33.4-a";
  EXPECT_EQ(cluster.step().desired, "");
  EXPECT_EQ(cluster.seen.status.message, "v1.33.4-a is not offered: it was withdrawn: loses data");
  cluster.seen.desired.version = "";
  EXPECT_EQ(cluster.step().status.message, "v1.34.1-a is not offered: it cannot be reached from v1.32.13 at once")
      << "nothing is on offer, and this is why";
}

TEST(CatalogDecision, CancelsAndRollsBack) {
  for (const bool is_done : {false, true}) {
    Cluster cluster;
    cluster.seen.desired.version = "v1.33.4-a";
    cluster.step();
    cluster.step();
    if (is_done) cluster.operator_finishes("v1.33.4"), cluster.step();
    cluster.seen.desired.action = is_done ? Action::roll_back : Action::cancel;
    EXPECT_EQ(cluster.step().desired, "v1.32.13");
    EXPECT_EQ(cluster.seen.status.state, State::rolling_back);
    EXPECT_EQ(cluster.seen.desired.version, "v1.32.13-a") << "or it would be taken again";
    cluster.step();
    cluster.operator_finishes("v1.32.13");
    cluster.step();
    EXPECT_EQ(cluster.seen.status.state, State::active);
    EXPECT_EQ(cluster.step().desired, "");
    EXPECT_EQ(cluster.seen.status.version, "v1.32.13-a");
  }
}

TEST(CatalogDecision, SaysSoWhereThereIsNothingToDo) {
  for (const auto& [action, what] :
       {std::pair(Action::roll_back, "roll back"), std::pair(Action::finish, "finish"), std::pair(Action::cancel, "cancel")}) {
    Cluster cluster;
    cluster.step();
    cluster.seen.desired.action = action;
    cluster.step();
    EXPECT_EQ(cluster.seen.desired.action, Action::none);
    EXPECT_EQ(cluster.step().status.message,
              std::string("there is nothing to ") + what + ": no upgrade is under way, and none waits to be finished");
    EXPECT_EQ(cluster.told, "VersionOffered NothingToDo ");
    cluster.seen.desired.version = "v1.33.4-a";
    EXPECT_EQ(cluster.step().status.message, "to v1.33.4-a");
  }
}

TEST(CatalogDecision, DoesNotTakeByItselfWhatFailedHere) {
  Cluster cluster;
  cluster.seen.desired.automatic = true;
  EXPECT_EQ(cluster.step().desired, "v1.33.4");
  cluster.step();
  cluster.operator_finishes("v1.32.13");  // which took it back
  cluster.seen.cluster.failed = "v1.33.4";
  cluster.seen.cluster.failure = "v1.33.4 failed: kube-apiserver does not serve";
  EXPECT_EQ(cluster.step().desired, "v1.32.13") << "so that the operator is at rest, too";
  cluster.step();
  for (int i = 0; i < 3; ++i) EXPECT_EQ(cluster.step().desired, "");
  EXPECT_EQ(cluster.seen.status.state, State::active);
  EXPECT_EQ(cluster.seen.status.message, "v1.33.4-a was taken back here: v1.33.4 failed: kube-apiserver does not serve");
  cluster.add("v1.33.5-a");
  cluster.seen.releases.insert("v1.33.5");
  EXPECT_EQ(cluster.step().desired, "v1.33.5");
}

TEST(CatalogDecision, TakesNoSpecThatItHasYetToRewriteForAWish) {
  Cluster cluster;
  cluster.seen.desired.version = "v1.32.13-a";
  cluster.seen.desired.automatic = cluster.ends_after_status = true;
  for (int i = 0; i < 4; ++i) cluster.step();
  EXPECT_EQ(cluster.seen.status.state, State::upgrading) << "nobody has cancelled it";
  EXPECT_EQ(cluster.seen.cluster.desired, "v1.33.4");
  cluster.seen.desired.action = Action::cancel;
  cluster.ends_after_status = true;
  for (int i = 0; i < 6; ++i) cluster.step();
  EXPECT_EQ(cluster.seen.status.state, State::active) << "nobody has asked for it again";
  EXPECT_EQ(cluster.seen.cluster.desired, "v1.32.13");
}

TEST(CatalogDecision, KeepsAWishThatComesDuringAnUpgrade) {
  Cluster cluster;
  cluster.seen.desired.version = "v1.33.4-a";
  cluster.step();
  cluster.seen.desired.version = "v1.34.1-a";
  cluster.operator_finishes("v1.33.4");
  for (int i = 0; i < 3; ++i) cluster.step();
  EXPECT_EQ(cluster.seen.cluster.desired, "v1.34.1");
}

TEST(CatalogDecision, KeepsToItsWindow) {
  Cluster cluster;
  cluster.seen.desired.automatic = true;
  cluster.seen.desired.window = Window{std::chrono::hours(23), std::chrono::hours(2)};
  cluster.seen.now += std::chrono::hours(1);
  EXPECT_EQ(cluster.step().desired, "");
  cluster.seen.now += std::chrono::hours(23) - std::chrono::minutes(1);
  EXPECT_EQ(cluster.step().desired, "v1.33.4");
}

TEST(CatalogDecision, LeavesTheClusterToWhoeverTellsItsOperatorSomethingElse) {
  Cluster cluster;
  cluster.seen.desired.version = "v1.33.4-a";
  cluster.step();
  cluster.step();
  cluster.seen.cluster.desired = "v1.32.14";
  EXPECT_EQ(cluster.step().desired, "");
  EXPECT_EQ(cluster.seen.status.state, State::active);
  EXPECT_EQ(cluster.step().desired, "");
}

TEST(CatalogDecision, WarnsWhoeverRunsWhatWasWithdrawn) {
  Cluster cluster;
  cluster.seen.desired.version = "v1.33.4-a";
  cluster.step();
  cluster.step();
  cluster.operator_finishes("v1.33.4");
  cluster.step();
  cluster.version("v1.33.4-a").withdrawn = "loses data";
  cluster.step();
  cluster.step();
  EXPECT_EQ(cluster.seen.status.message, "v1.33.4-a was withdrawn: loses data; set action to rollback to go back to v1.32.13-a");
  EXPECT_EQ(cluster.told, "VersionOffered OfferTaken VersionOffered TemplateUpgraded RunningWithdrawn ");
}

}  // namespace
}  // namespace skidpad::controllers::catalog
