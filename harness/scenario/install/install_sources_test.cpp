// Loading `install`: manifests as people save them, the user's tools, digests and copies.
#include "harness/runtime/real/host_command.hpp"
#include "harness/scenario/install/install_sources.hpp"

#include <gmock/gmock.h>

#include "harness/runtime/real/path_search.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/install/recorded_files.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/scenario_folder_testing.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::scenario::install_sources_test {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Key;

std::string object(const std::string& kind, const std::string& name, const std::string& api_version = "v1") {
  return "apiVersion: " + api_version + "\nkind: " + kind + "\nmetadata:\n  name: " + name + "\n";
}

std::vector<std::string> titles(const std::vector<Manifest>& manifests) {
  std::vector<std::string> all;
  for (const Manifest& manifest : manifests) all.push_back(manifest_title(manifest.object));
  return all;
}

class InstallSources : public ::testing::Test {
 protected:
  Scenario load(const std::string& install) const {
    return load_scenario(
        folder_.write("s.yaml", "install: " + install + "\nfaults: [{kind: kill_process, target: one_worker, process: kubelet}]\n"));
  }
  std::string error_of(const std::string& install) const {
    try {
      load(install);
    } catch (const UsageError& error) {
      return error.what();
    }
    return "";
  }
  const ScenarioFolder folder_;
};

TEST(ManifestFile, ReadsLikeTheCleanFileHoweverItWasSaved) {
  const std::string clean = object("ConfigMap", "a");
  std::string utf16 = "\xFF\xFE";
  for (const char c : clean) utf16 += {c, '\0'};
  const std::string texts[] = {
      utf16,
      "\xEF\xBB\xBF---\r\n# none\r\n---\r\napiVersion: v1\r\nkind: ConfigMap\r\nmetadata: {name: a}\r\n---\r\n",
      "apiVersion: v1\nkind: List\nbase: &base {kind: ConfigMap, apiVersion: v0}\nitems: [{apiVersion: v1, <<: *base, metadata: {name: "
      "a}}]\n",
      "{\n\t\"apiVersion\": \"v1\", \"kind\": \"ConfigMapList\", \"x\": \"\\ud83d\\ude00\", \"items\": [{\"metadata\": {\"name\": "
      "\"a\"}}]}",
  };
  for (const std::string& text : texts) {
    const std::vector<Manifest> read = parse_manifests(text, "f");
    ASSERT_EQ(read.size(), 1U) << text;
    EXPECT_EQ(read[0].object, parse_manifests(clean, "f")[0].object) << text;
  }
}

TEST(InstallOrder, PutsFirstWhatOthersNeed) {
  const auto hook = [](const std::string& name, const std::string& when, const std::string& weight) {
    return object("Job", name, "batch/v1") + "  annotations: {helm.sh/hook: " + when + ", helm.sh/hook-weight: '" + weight + "'}\n";
  };
  std::string text;
  for (const std::string& one :
       {hook("after", "post-install", "0"), object("Item", "i", "a.b/v1"),
        object("ValidatingWebhookConfiguration", "w", "admissionregistration.k8s.io/v1"), object("Pod", "p"), object("Secret", "s"),
        object("Secret", "s"), object("ServiceAccount", "a"), hook("second", "pre-install", "2"), hook("first", "pre-install", "-5"),
        object("CustomResourceDefinition", "d", "apiextensions.k8s.io/v1") + "spec: {group: a.b}\n", object("Namespace", "ns")}) {
    text += "---\n" + one;
  }
  std::string order;
  for (const InstallWave& wave : waves_of(parse_manifests(text, "f"))) {
    for (const Manifest& manifest : wave.manifests) order += runtime::text_at(manifest.object, {"metadata", "name"});
    order += " ";
  }
  EXPECT_EQ(order, "ns d first second a s p w i after ");
}

TEST(InstallOrder, KeepsThatOfTheFileForCustomResources) {
  const auto waves = waves_of(parse_manifests(object("Template", "t", "a.b/v1") + "---\n" + object("Role", "r", "a.b/v1") + "---\n" +
                                                  object("Pod", "p") + "---\n" + object("Scaler", "s", "c.d/v1"),
                                              "f"));
  ASSERT_EQ(waves.size(), 2U);
  EXPECT_THAT(titles(waves[0].manifests), ElementsAre("Template t", "Role r"));
  EXPECT_THAT(titles(waves[1].manifests), ElementsAre("Pod p", "Scaler s"));
  EXPECT_TRUE(waves[0].is_in_order && waves[1].is_in_order);
}

TEST_F(InstallSources, BadInputGetsFileAndLine) {
  const struct {
    std::string manifest, install, error;
  } cases[] = {
      {"", "./none.yaml", "s.yaml:1:10: install[0].file: " + folder_.path("none.yaml") + " does not exist"},
      {"", "/dev/null", "is not a regular file"},
      {"# nothing\n", "m.yaml", "has no object to install"},
      {"", "[{namespace: a}]", "install[0]: names nothing to install"},
      {"", "[{file: m.yaml, kustomize: own}]", "install[0].kustomize: is given beside `file`"},
      {"", "[{kustomize: own}]", "has no kustomization.yaml"},
      {"", "[{objects: [{kind: A}]}]", "install[0].objects[0]: is not a Kubernetes object"},
      {object("A", "a") + "---\nkind: B\n", "m.yaml", "m.yaml:6:1: apiVersion: is missing"},
      {object("A", "a") + object("B", "b"), "m.yaml", "m.yaml:5:1: apiVersion: is given twice"},
      {object("A", "12"), "m.yaml", "m.yaml:4:9: A: metadata.name: is not text"},
      {object("A", "{{ .Name }}"), "m.yaml", "not a template"},
  };
  for (const auto& [manifest, install, error] : cases) {
    folder_.write("m.yaml", manifest);
    EXPECT_THAT(error_of(install), HasSubstr(error));
  }
}

TEST_F(InstallSources, AllFormsComeBackFromTheWrittenScenario) {
  const Scenario read = parse_scenario(R"(install:
  - ./a.yaml
  - {kustomize: b, skip: ServiceMonitor, wait: false, steady: false, within: 1m, certificates: false}
  - helm: {chart: ./c, values: v.yaml, set: [a.b=1, tag=1.10]}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {"on": "1", text: "a\nb"}, deep: [[[[[[[[[[[[[[[[[[1]]]]]]]]]]]]]]]]]]}
faults: [{kind: power_off, target: one_worker}]
)",
                                       "s.yaml");
  EXPECT_EQ(read.install.at(2).helm->set->text, R"({"a.b":1,"tag":"1.10"})");
  EXPECT_EQ(parse_scenario(write_scenario(read), "s.yaml"), read);
  EXPECT_THAT(read.controllers.settings, IsEmpty());
  EXPECT_THAT(read.workload.deployments, IsEmpty());
}

TEST_F(InstallSources, DigestsTellWhichFileHasChanged) {
  for (const std::string name : {"a", "b", "sub/c", ".hidden"}) folder_.write("app/" + name + ".yml", object("ConfigMap", name));
  const Scenario loaded = load("[{file: app, skip: [ConfigMap/b]}]");
  const UserFiles& files = *loaded.loaded.files;
  EXPECT_THAT(titles(files.install.at(0)), ElementsAre("ConfigMap a", "ConfigMap sub/c"));
  EXPECT_EQ(files.digests.at("app/a.yml"), runtime::to_hex(runtime::sha256(object("ConfigMap", "a"))));
  EXPECT_THAT(changed_user_files(loaded, files.folder, files.digests), IsEmpty());
  folder_.write("app/a.yml", "other");
  std::filesystem::rename(folder_.path("app/b.yml"), folder_.path("app/d.yml"));
  EXPECT_THAT(changed_user_files(loaded, files.folder, files.digests), ElementsAre("app/a.yml", "app/b.yml", "app/d.yml"));
}

TEST_F(InstallSources, ACommandFaultKeepsItsFolderAndTheDigestsOfItsScripts) {
  for (const char* name : {"stop", "check.py", "state"}) folder_.write(name, "a");
  std::filesystem::permissions(folder_.path("stop"), std::filesystem::perms::owner_all);
  const std::string fault =
      "{kind: command, target: one_worker, duration: 1s, run: './stop {node} >state', witness: 'cd .;python3 \"check.py\"'}";
  const Scenario loaded = load_scenario(folder_.write("s.yaml", "faults: [" + fault + "]\n"));
  EXPECT_THAT(loaded.loaded.files->digests, ElementsAre(Key("check.py"), Key("stop")));
  const Scenario moved = load_scenario(folder_.write("elsewhere/s.yaml", write_scenario(loaded)));
  EXPECT_EQ(moved.faults, loaded.faults);
  EXPECT_THAT(moved.loaded.files->digests, ElementsAre(Key("../check.py"), Key("../stop")));
}

TEST_F(InstallSources, NoCopyHoldsASecret) {
  folder_.write("a.yaml", object("Secret", "a") + "stringData: {a: b}\n");
  folder_.write("b.yaml", object("Pod", "b") + "spec: {containers: [{env: [{name: DB_PASSWORD, value: b}]}]}\n");
  folder_.write("c.yaml", object("ConfigMap", "c"));
  Scenario loaded = load("[a.yaml, b.yaml, c.yaml]\nprobes: [{name: p, kind: command, command: [sh]}]");
  EXPECT_THAT(loaded.loaded.files->copies, ElementsAre(Key("install[2].file/objects.json")));
  EXPECT_THAT(use_copies(loaded, {{"files/install[2].file/objects.json", ""}}, "/run", "/here"),
              ElementsAre("install[0].file", "install[1].file", "probes[0]"));
}

TEST_F(InstallSources, NoCopyHoldsTheSecretOfAnotherEntry) {
  folder_.write("a.yaml", object("Secret", "a") + "stringData: {license: AB12-CD34}\n");
  folder_.write("b.yaml", object("ConfigMap", "b") + "data: {banner: licensed as AB12-CD34}\n");
  folder_.write("c.yaml", object("ConfigMap", "c") + "data: {banner: not licensed}\n");
  EXPECT_THAT(load("[a.yaml, b.yaml, c.yaml]").loaded.files->copies, ElementsAre(Key("install[2].file/objects.json")));
}

TEST_F(InstallSources, NoCopyHoldsTheSecretOfAStep) {
  folder_.write("a.yaml", object("Secret", "a") + "stringData: {license: AB12-CD34}\n");
  folder_.write("b.yaml", object("ConfigMap", "b") + "data: {banner: licensed as AB12-CD34}\n");
  folder_.write("c.yaml", object("ConfigMap", "c") + "data: {banner: not licensed}\n");
  const Scenario loaded = load_scenario(folder_.write("s.yaml", "install: [b.yaml, c.yaml]\nfaults: [{kind: apply, file: a.yaml}]\n"));
  EXPECT_THAT(loaded.loaded.files->copies, ElementsAre(Key("install[1].file/objects.json")));
}

TEST_F(InstallSources, AKustomizationIsTracedToItsFiles) {
  if (runtime::find_on_path("kustomize").empty() && runtime::find_on_path("kubectl").empty()) {
    GTEST_SKIP() << "neither kustomize nor kubectl is installed";
  }
  folder_.write("base/kustomization.yaml", "resources: [m.yaml]\n");
  folder_.write("base/m.yaml", "\n\n" + object("ConfigMap", "a"));
  // Before 1.21, as in Debian 12, kubectl takes a folder only under `bases`.
  const std::string is_recent = "command -v kustomize || kubectl kustomize --help | grep -q enable-helm";
  const std::string key = runtime::run_host_command({.words = {"sh", "-c", is_recent}}).value().code == 0 ? "resources" : "bases";
  folder_.write("top/kustomization.yaml", "namePrefix: my-\n" + key + ": [../base]\n");
  const auto files = load("[{kustomize: top}]").loaded.files;
  EXPECT_EQ(manifest_error(files->install.at(0).at(0), "bad"), folder_.path("base/m.yaml") + ":3:1: ConfigMap my-a: bad");
  EXPECT_THAT(files->digests, ElementsAre(Key("base/kustomization.yaml"), Key("base/m.yaml"), Key("top/kustomization.yaml")));
}

TEST_F(InstallSources, AChartComesWithItsDefinitionsAndWithoutItsTests) {
  if (runtime::find_on_path("helm").empty()) GTEST_SKIP() << "helm is not installed";
  folder_.write("chart/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}");
  folder_.write("chart/crds/d.yaml", object("CustomResourceDefinition", "d"));
  folder_.write("chart/templates/m.yaml",
                object("ConfigMap", "{{ .Release.Name }}-{{ .Release.Namespace }}-{{ .Values.a.b }}-{{ .Values.a.c }}"));
  folder_.write("chart/templates/t.yaml", object("Pod", "t") + "  annotations: {helm.sh/hook: test}\n");
  folder_.write("v.yaml", "a: {b: 1, c: 2}");
  const auto files = load("[{helm: {chart: chart, namespace: ns, values: [v.yaml], set: {a: {c: 'x,y'}}}}]").loaded.files;
  EXPECT_THAT(titles(files->install.at(0)), ElementsAre("CustomResourceDefinition d", "ConfigMap shop-ns-1-x,y"));
  EXPECT_THAT(manifest_error(files->install.at(0).at(1), ""), HasSubstr("chart/templates/m.yaml:2:1"));
  EXPECT_EQ(files->digests.size(), 5U);
  EXPECT_THAT(error_of("[{helm: chart}]"), HasSubstr("templates/m.yaml:4"));
}

TEST_F(InstallSources, AChartIsToldTheKindsAndTheReleaseOfItsCluster) {
  if (runtime::find_on_path("helm").empty()) GTEST_SKIP() << "helm is not installed";
  folder_.write("chart/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}");
  const std::string name = R"({{ .Capabilities.APIVersions.Has "policy/v1/PodDisruptionBudget" }}-{{ .Capabilities.KubeVersion.Minor }})";
  folder_.write("chart/templates/m.yaml", object("ConfigMap", name + R"(-{{ .Capabilities.APIVersions.Has "a.io/v1/Thing" }})"));
  Scenario scenario = load("[{helm: chart}]");
  render_for_cluster(scenario, "v1.34.3", {"a.io/v1/Thing"});
  EXPECT_THAT(titles(scenario.loaded.files->install.at(0)), ElementsAre("ConfigMap true-34-true"));
}

TEST_F(InstallSources, AFolderIncludesLinksCapitalsAndJoinedFiles) {
  folder_.write("app/a.YAML", object("ConfigMap", "a") + "---\n\xEF\xBB\xBF" + object("ConfigMap", "b"));
  folder_.write("common/c.yaml", object("ConfigMap", "c"));
  std::filesystem::create_directory_symlink("../common", folder_.path("app/linked"));
  std::filesystem::create_directory_symlink("../app", folder_.path("common/circle"));
  EXPECT_THAT(titles(load("[app]").loaded.files->install.at(0)), ElementsAre("ConfigMap a", "ConfigMap b", "ConfigMap c"));
}

TEST_F(InstallSources, ABadQuantityIsRefusedWithItsLine) {
  folder_.write("c.yaml", object("PersistentVolumeClaim", "c") + "spec:\n  resources: {requests: {storage: 1GB}}\n");
  EXPECT_THAT(error_of("[c.yaml]"), ::testing::ContainsRegex("c.yaml:6:.*spec.resources.requests.storage: .1GB. is not a quantity"));
}

}  // namespace skidpad::scenario::install_sources_test
