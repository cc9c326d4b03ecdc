#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/operators/init/init_command.hpp"
#include "harness/operators/init/sample_changes.hpp"
#include "harness/runtime/yaml.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/scenario_folder_testing.hpp"

namespace skidpad::operators::init_test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

Json yaml(const std::string& text) { return runtime::parse_yaml(text).value(); }

TEST(SampleChanges, FollowTheSampleAndItsSchema) {
  const struct {
    std::string spec, properties, patches;
  } cases[] = {
      {"{replicas: 1}", "{}", "[{replicas: 2}, {replicas: 1}, {replicas: 2}]"},
      {"{size: 3}", "{size: {type: integer, maximum: 3}}", "[{size: 1}, {size: 3}]"},
      {"{size: 1}", "{size: {type: integer, enum: [1, 3]}}", "[{size: 3}, {size: 1}, {size: 3}]"},
      {"{size: 3}", "{size: {type: integer, x-kubernetes-validations: [{rule: self >= oldSelf}]}}", "[{size: 5}]"},
      {"{size: 3}", "{size: {type: integer, x-kubernetes-validations: [{rule: self == oldSelf}]}}", "[label]"},
      {"{size: 3}", "{size: {type: integer, description: It is immutable.}}", "[label]"},
      {"{memory: 1Gi}", "{storage: {type: string, default: 10Gi}}", "[{storage: 20Gi}]"},
      {"{paused: false, proxy: {enabled: false, size: 1}}", "{}",
       "[{proxy: {enabled: true}}, {proxy: {enabled: false}}, {paused: true}, {paused: false}]"},
      {"{users: [a, b]}", "{}", "[{users: [a]}, {users: [a, b]}]"},
      {"{users: [a]}", "{users: {type: array, minItems: 1}}", "[label]"},
      {"{data: {a: '1'}}", "{data: {type: object, additionalProperties: {type: string}}}",
       "[{data: {a: null}}, {data: {a: '1'}}, {data: {added: dGVzdA==}}, {data: {added: null}}]"},
      {"{containers: [{image: 'db:1'}]}",
       "{containers: {type: array, description: Cannot be updated., items: {type: object, properties: {image: {type: string}}}}}",
       "[[{op: add, path: /spec/containers/0/image, value: 'db:2'}]]"},
      {"{pools: [{disk: 1G}]}", "{}", "[[{op: add, path: /spec/pools/0/disk, value: 2G}]]"},
      {"{greeting: Hi, upgrades: disabled, image: 'db:1.9-slim'}", "{}", "[{greeting: Hi-2}, {image: 'db:1.10-slim'}]"},
      {"{tier: a}", "{tier: {type: string, enum: [a, b]}}", "[{tier: b}, {tier: a}]"},
      {"{password: hunter, users: [{password: hunter}]}", "{}", "[label]"},
  };
  for (const auto& it : cases) {
    const Json schema =
        yaml("{type: object, properties: {spec: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: " + it.properties +
             "}}}");
    Json patches;
    for (const init::SampleChange& change :
         init::guess_changes(yaml("{apiVersion: a.io/v1, kind: A, metadata: {name: a}, spec: " + it.spec + "}"), schema, 4)) {
      for (const Json& patch : change.patches) patches.push_back(patch.is_array() ? patch : patch.value("spec", Json("label")));
    }
    EXPECT_EQ(patches.dump(), yaml(it.patches).dump()) << it.spec << " " << it.properties;
  }
}

TEST(SampleChanges, UseTheDefaultsOfASampleWithoutASpec) {
  const Json schema = yaml("{type: object, properties: {spec: {type: object, properties: {storage: {type: string, default: 1Gi}}}}}");
  EXPECT_EQ(init::guess_changes(yaml("{apiVersion: a.io/v1, kind: A, metadata: {name: a}}"), schema, 4).at(0).patches.at(0),
            yaml("{spec: {storage: 2Gi}}"));
}

class Init : public ::testing::Test {
 protected:
  /// Also loads it.
  std::string draft() {
    const std::string text = draft_scenarios(command_, scratch_.path("")).scenarios.at("");
    loaded_ = scenario::load_scenario(scratch_.write("drafted.yaml", text));
    return text;
  }
  void expect_refusal(const std::string& words) {
    EXPECT_THAT([this] { draft_scenarios(command_, scratch_.path("")); }, ::testing::ThrowsMessage<UsageError>(HasSubstr(words)));
  }
  static std::string website(const std::string& metadata, const std::string& spec = "{page: Hi}") {
    return "---\n{apiVersion: example.com/v1, kind: Website, metadata: " + metadata + ", spec: " + spec + "}\n";
  }

  const std::string example_ = SKIDPAD_SOURCE_DIR "/examples/operator/";
  scenario::ScenarioFolder scratch_;
  InitCommand command_{.install = {example_ + "config"}, .images = {"/bin/true"}, .samples = {example_ + "website.yaml"}};
  scenario::Scenario loaded_;
};

TEST_F(Init, CreatesChangesDeletesAndCreatesAgain) {
  EXPECT_THAT(draft(), HasSubstr("example.com/website-operator: /bin/true"));
  EXPECT_EQ(loaded_.controllers.own.at(0).deployment, "websites/operator");
  std::string kinds;
  for (const scenario::Fault& step : loaded_.faults) kinds += std::string(step.kind->word) + " ";
  EXPECT_THAT(kinds, ::testing::MatchesRegex("apply (patch ){6}delete apply "));
}

TEST_F(Init, InstallsWhatSamplesNeedAndCopiesNoSecret) {
  const std::string odd = R"({page: "no\n# é: {\"", replicas: 1})";
  command_.samples = {
      scratch_.write("samples.yaml", website("{name: 'no', namespace: shop}", odd) + website("{name: b}") + website("{name: b}") + R"(---
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {word: hunter}}
---
{apiVersion: other.io/v1, kind: Monitor, metadata: {name: "a\nb: c"}})")};
  EXPECT_THAT(draft(), AllOf(HasSubstr("kind: Namespace, metadata: {name: shop}"), HasSubstr("skip: [Monitor, Website]"),
                             HasSubstr("an earlier sample has its name"), Not(HasSubstr("hunter"))));
  EXPECT_EQ(Json::parse(loaded_.faults.at(0).step.manifest.value().text)["spec"].dump(), yaml(odd).dump());
}

TEST_F(Init, KeepsASecretThatSharesItsFileWithANamespace) {
  command_.samples = {scratch_.write("samples.yaml", R"({apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: shop}, stringData: {word: hunter}})")};
  EXPECT_THAT(draft(), AllOf(HasSubstr("kind: delete, object: {kind: Secret, name: login"), Not(HasSubstr("hunter"))));
}

TEST_F(Init, PutsSamplesWhereTheOperatorWatchesAndSkipsWhatCannotWork) {
  for (const std::string setting : {"env: [{name: WATCH_NAMESPACE, value: 'shop,bar'}]", "args: [--namespace, shop]",
                                    "args: ['--watch-namespace=$(NS)'], env: [{name: NS, value: shop}]"}) {
    command_.install = {example_ + "config/crd.yaml", scratch_.write("operator.yaml", R"(---
{apiVersion: other.io/v1, kind: Monitor, metadata: {name: a}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: a}, webhooks: [{clientConfig: {service: {name: hook}}}]}
---
{apiVersion: v1, kind: Service, metadata: {name: hook}, spec: {selector: {app: hook}}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: hook}, spec: {template: {metadata: {labels: {app: hook}}, spec: {containers: [{image: hook}]}}}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {template: {spec: {containers: [{name: manager, image: a, )" +
                                                                                          setting + "}]}}}}")};
    command_.samples = {scratch_.write("sample.yaml", website("{name: a}"))};
    EXPECT_THAT(draft(), HasSubstr("skip: [Monitor, ValidatingWebhookConfiguration]"));
    EXPECT_EQ(loaded_.faults.at(0).settings.text("namespace"), "shop") << setting;
  }
}

TEST_F(Init, TakesAProgramWithoutRightsForAnApplication) {
  command_.install.push_back(scratch_.write("mock.yaml",
                                            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: mock, namespace: websites}, spec: "
                                            "{template: {spec: {containers: [{image: mock}]}}}}"));
  command_.images = {"example.com/*=/bin/true", "mock=/bin/true"};
  EXPECT_THAT(draft(), HasSubstr("websites/mock runs, but is not tried"));
  ASSERT_EQ(loaded_.controllers.own.size(), 1U);
  EXPECT_EQ(loaded_.controllers.own[0].deployment, "websites/operator");
}

TEST_F(Init, WritesAScenarioForEachSampleWithWhatItNames) {
  command_.samples = {
      scratch_.write("samples.yaml", website("{name: a}", "{page: b.c}") + website("{name: b.c}") + website("{name: b-c}"))};
  command_.out = "each";
  std::map<std::string, std::string> steps;
  for (const auto& [name, text] : draft_scenarios(command_, scratch_.path("")).scenarios) {
    for (const scenario::Fault& step : scenario::load_scenario(scratch_.write(name, text)).faults) {
      if (step.kind->word != "patch") steps[name] += std::string(step.kind->word) + " ";
    }
  }
  const std::string usual = "apply delete apply ";
  EXPECT_EQ(steps, (std::map<std::string, std::string>{
                       {"website-a.yaml", "apply " + usual}, {"website-b-c.yaml", usual}, {"website-b-c-3.yaml", usual}}));
}

TEST_F(Init, DoubtsAScenarioWithoutACrdForAnySample) {
  EXPECT_EQ(draft_scenarios(command_, scratch_.path("")).doubt, "");
  command_.install = {
      example_ + "config/operator.yaml",
      scratch_.write("admin.yaml", R"({apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: a},
    roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: ServiceAccount, name: operator, namespace: websites}]})")};
  EXPECT_THAT(draft_scenarios(command_, scratch_.path("")).doubt, HasSubstr("defines Website itself"));
}

TEST_F(Init, SaysWhatIsWrong) {
  command_.samples = {scratch_.write("bad.yaml", website("{name: a}", "{page: Hi, replicas: -1}"))};
  expect_refusal("bad.yaml:2:");
  command_.samples = {scratch_.write("other.yaml", "{apiVersion: other.io/v1, kind: Other, metadata: {name: a}}")};
  expect_refusal("nothing serves its kind in other.io/v1");
  command_.images = {"controller*=/bin/true"};
  expect_refusal("matches one of example.com/website-operator:v1");
  command_.images = {"example*=./no/manager"};
  expect_refusal("build it first");
  command_.install = {example_ + "config/crd.yaml"};
  expect_refusal("has no Deployment");
  command_.set = {"a=b"};
  expect_refusal("has no chart");
}

}  // namespace
}  // namespace skidpad::operators::init_test
