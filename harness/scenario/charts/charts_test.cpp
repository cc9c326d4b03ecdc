// What skidpad reads of charts and of Helm's output, without running Helm.
#include <gmock/gmock.h>

#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/charts/chart_package.hpp"
#include "harness/scenario/charts/chart_values.hpp"
#include "harness/scenario/charts/helm_command.hpp"
#include "harness/scenario/charts/helm_failure.hpp"
#include "harness/scenario/charts/post_render.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/scenario_folder_testing.hpp"

namespace skidpad::scenario::charts_test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::ThrowsMessage;

std::string packed(const std::string& name, const std::string& version) {
  return runtime::pack_archive({{name + "/Chart.yaml", "name: " + name + "\nversion: " + version + "\n"}});
}

TEST(ChartVersions, AreOrderedAsSemanticVersions) {
  const std::vector<std::string> ordered{"0.9.0",      "1.0.0-2",  "1.0.0-10", "1.0.0-alpha", "1.0.0-alpha.1",
                                         "1.0.0-beta", "v1.0.0+b", "1.2",      "1.10.0"};
  for (std::size_t i = 0; i < ordered.size(); ++i) {
    for (std::size_t k = 0; k < ordered.size(); ++k) {
      EXPECT_EQ(is_earlier_version(ordered[i], ordered[k]), i < k) << ordered[i] << " " << ordered[k];
    }
  }
}

TEST(PublishedCharts, GiveTheNewestReleaseBeforeTheChart) {
  const ScenarioFolder folder;
  for (const std::string version : {"1.2.0", "1.10.0", "1.11.0-rc.1", "1.11.0", "2.0.0"}) {
    folder.write("all/shop-" + version + ".tgz", packed("shop", version));
  }
  folder.write("all/shop-admin-1.10.5.tgz", packed("shop-admin", "1.10.5"));
  EXPECT_EQ(find_earlier_chart(folder.path("all"), {"shop", "1.11.0"}), folder.path("all/shop-1.10.0.tgz"));
  EXPECT_EQ(find_earlier_chart(folder.path("all"), {"shop", "1.2.0"}), std::nullopt);
  folder.write("other/index.yaml", "entries: {}");
  const auto in_wrong_folder = [&] { (void)find_earlier_chart(folder.path("other"), {"shop", "1.2.0"}); };
  EXPECT_THAT(in_wrong_folder, ThrowsMessage<UsageError>(HasSubstr("has files, but no chart")));
}

TEST(ChartPackages, AreRefusedWithTheCause) {
  const std::string sound = packed("shop", "1.0.0");
  const std::pair<std::string, const char*> cases[] = {
      {sound.substr(0, sound.size() / 2), "damaged"},
      {runtime::pack_archive({{"shop/Chart.yaml", ""}, {"shop/../../etc/cron.d/x", ""}}), "../../etc"},
      {runtime::pack_archive({{"shop/Chart.yaml", ""}, {"zoo/x", ""}}), "outside the chart's folder"},
      {runtime::pack_archive({{"shop/values.yaml", ""}}), "no Chart.yaml"},
      {packed("shop", "latest"), "Chart.yaml:2: version"}};
  for (const auto& each : cases) {
    EXPECT_THAT([&] { (void)parse_package(each.first, "x.tgz"); }, ThrowsMessage<UsageError>(HasSubstr(each.second)));
  }
}

TEST(HelmErrors, NameTheirObjectAndQuoteNoValue) {
  const auto object = [](const char* kind, const char* name, const char* hook) {
    return Manifest{.object = {{"kind", kind}, {"metadata", {{"name", name}, {"annotations", {{"helm.sh/hook", hook}}}}}},
                    .chart_file = "templates/x.yaml"};
  };
  const std::vector<Manifest> manifests{object("Deployment", "web", ""), object("Service", "web", ""),
                                        object("Job", "web-init", "pre-upgrade")};
  const std::array<std::string, 3> cases[] = {
      {R"(Error: cannot patch "web" with kind Deployment: Deployment.apps "web" is invalid: spec.selector: )"
       R"(v1.S{"a":{"b":"hunter2"}}: field is immutable)",
       "Deployment/web", "immutable_field"},
      {"level=WARN error=hunter2\nError: server-side apply failed for object shop/web apps/v1, Kind=Deployment: Deployment.apps \"web\" is "
       "invalid",
       "Deployment/web", ""},
      {"Error: pre-upgrade hooks failed: 1 error occurred:\n\t* jobs.batch \"web-init\" already exists\n\n", "Job/web-init",
       "repeated_hook"},
      {"Error: pre-upgrade hooks failed: resource Job/shop/web-init not ready. status: Failed", "Job/web-init", "repeated_hook"}};
  for (const auto& [said, named, reason] : cases) {
    history::HelmRan ran{.verb = "upgrade", .why = complaint_of_helm(said)};
    explain_failure(ran, manifests, {object_identity(manifests.back().object)});
    EXPECT_THAT(ran.why, Not(HasSubstr("hunter2")));
    ASSERT_EQ(ran.named.size(), 1U) << said;
    EXPECT_EQ(ran.named.front().id, named);
    EXPECT_EQ(ran.reason, reason) << said;
  }
}

TEST(HelmErrors, NameEveryObjectAlthoughTheirTextIsShortened) {
  std::vector<Manifest> manifests;
  std::string said = "Error: UPGRADE FAILED: ";
  for (int i = 0; i < 21; ++i) {
    const std::string name = "web-" + std::to_string(i);
    manifests.push_back({.object = {{"kind", "Deployment"}, {"metadata", {{"name", name}}}}});
    said += "Deployment.apps \"" + name + "\" is invalid: spec.selector: Invalid value: field is immutable && ";
  }
  history::HelmRan ran{.verb = "upgrade", .why = complaint_of_helm(said)};
  explain_failure(ran, manifests, {});
  EXPECT_EQ(ran.named.size(), manifests.size());
  EXPECT_LT(ran.why.size(), said.size() / 2);
}

TEST(PostRenderer, EditsOnlyTheDocumentsThatItIsToldOf) {
  const std::string untouched = "---\n# Source: a/b.yaml\nkind: Secret\nmetadata: {name: a}\ndata: {x: 0123}\n";
  const std::string documents =
      untouched + "---\nkind: APIService\nmetadata: {name: a}\n---\nkind: Pod\nmetadata: {name: a, annotations: {own: x}}\n";
  const Json edits =
      Json::parse(R"({"APIService//a": null, "Pod//a": [{"op": "add", "path": "/metadata/annotations", "value": {"ours": "y"}},
                                                                        {"op": "replace", "path": "/spec/none", "value": 1}]})");
  const std::string edited = with_edits(documents, edits);
  ASSERT_TRUE(edited.starts_with(untouched + "---\n")) << edited;
  EXPECT_EQ(Json::parse(edited.substr(untouched.size() + 4))["metadata"]["annotations"], Json({{"own", "x"}, {"ours", "y"}}));
}

TEST(ChartValues, AreFoundInArgumentsAndUrlsByKeysThatHoldNone) {
  const Json workload =
      Json::parse(R"({"apiVersion": "apps/v1", "kind": "Deployment", "spec": {"template": {"spec": {"containers": [{"name": "web",
    "command": ["sh", "-c", "login with password a1"], "args": ["--port=80", "--password=b2", "--token", "c3", "serve"],
    "env": [{"name": "DATABASE", "value": "postgres://u:d4@db/x"}, {"name": "HOME_PAGE", "value": "http://web:80/"}]}]}}}})");
  const std::map<std::string, std::string> expected{{"-c in container web", "login with password a1\n"},
                                                    {"--password in container web", "=b2"},
                                                    {"--token in container web", "c3\n"},
                                                    {"DATABASE", "postgres://u:d4@db/x"}};
  EXPECT_EQ(passwords_in(workload), expected);
}

TEST(ChartValues, AreFoundInCronJobsCustomResourcesAndEachContainer) {
  const Json cron_job =
      Json::parse(R"({"apiVersion": "batch/v1", "kind": "CronJob", "spec": {"jobTemplate": {"spec": {"template": {"spec": {
    "containers": [{"name": "a", "env": [{"name": "DB_PW", "value": "a1"}, {"name": "ID", "value": "b2"}]},
                   {"name": "b", "env": [{"name": "DB_PW", "value": "fixed"}]}]}}}}}})");
  EXPECT_EQ(passwords_in(cron_job), (ChartValues{{"DB_PW", "a1"}, {"DB_PW in container b", "fixed"}}));
  EXPECT_EQ(all_values_in(cron_job).at("ID"), "b2");
  const Json database = Json::parse(R"({"apiVersion": "example.com/v1", "kind": "Database", "spec": {"size": "1Gi",
    "users": [{"password": "c3"}], "env": [{"name": "TOKEN", "value": "d4"}], "podAnnotations": {"checksum/secret": "e5"}}})");
  const ChartValues expected{{"spec.users.0.password", "c3"}, {"spec.env.TOKEN.name", "TOKEN"}, {"spec.env.TOKEN.value", "d4"}};
  EXPECT_EQ(passwords_in(database), expected);
}

TEST(ChartValues, DifferByAPasswordButNotByATime) {
  const auto values = [](const std::string& time, const std::string& password) {
    return passwords_in({{"kind", "ConfigMap"}, {"data", {{"conf", "# rendered " + time + "\npassword = " + password}}}});
  };
  const std::string early = "2026-01-02 03:04:05.678 +0000 UTC m=+0.04", late = "2026-01-02 03:04:09.1 +0000 UTC m=+0.051";
  EXPECT_EQ(values(early, "a"), values(late, "a"));
  EXPECT_NE(values(early, "a"), values(late, "b"));
}

TEST(HelmSteps, AreRefusedWhereTheyCouldNotWork) {
  const std::array<std::string, 3> cases[] = {{"[a.yaml]", "{kind: helm_test}", "faults[0].release: does not name one chart"},
                                              {"[{helm: ./a}, {helm: ./b}]", "{kind: helm_test}", "does not name one chart"},
                                              {"[{helm: ./a}]", "{kind: helm_rollback}", "has nothing to take back"},
                                              {"[{helm: ./a}]", "{kind: helm_uninstall}, {kind: helm_test}", "follows helm_uninstall"},
                                              {"[{helm: {chart: ./a, render: true}}]", "{kind: helm_upgrade}", "needs a release"},
                                              {"[{helm: {chart: ./a, published: ./old}}]", "{kind: helm_test}", "`chart` would never run"}};
  for (const auto& each : cases) {
    const auto parse = [&] { (void)parse_scenario("install: " + each[0] + "\nfaults: [" + each[1] + "]\n", "s.yaml"); };
    EXPECT_THAT(parse, ThrowsMessage<UsageError>(HasSubstr(each[2])));
  }
}

}  // namespace
}  // namespace skidpad::scenario::charts_test
