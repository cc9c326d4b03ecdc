// The gate for charts, with real Helm: the example passes, and each mistake that is planted in it stops it by name.
#include <gmock/gmock.h>

#include "harness/cli/command_testing.hpp"
#include "harness/cli/installation.hpp"
#include "harness/scenario/manual_testing.hpp"

namespace skidpad::cli::chart_gate_test {
namespace {

using namespace testing;
using ::testing::AllOf;
using ::testing::HasSubstr;

class ChartGate : public ::testing::Test {
 protected:
  /// `shop` is the example, and `published` has its predecessor.
  void SetUp() override {
    if (find_on_path("helm").empty()) GTEST_SKIP() << "needs helm";
    const Outcome made =
        shell(R"(cp -r "$SOURCE/examples/charts/shop" .; helm package shop --version 1.3.0 --app-version 1.3 --destination published)");
    ASSERT_EQ(made.code, 0) << made.out;
  }
  Outcome shell(const std::string& line) const {
    const std::map<std::string, std::string> variables{{"SOURCE", SKIDPAD_SOURCE_DIR},
                                                       {"PATH", SKIDPAD_BINARY_DIR ":" + std::string(std::getenv("PATH"))}};
    return Command(scratch_, {"bash", "-ec", "exec 2>&1; " + line}, {scratch_.path(), variables}).wait(1200s);
  }
  void expect(const std::string& line, int code, const ::testing::Matcher<std::string>& said) const {
    const Outcome outcome = shell(line);
    EXPECT_EQ(outcome.code, code) << line << "\n" << outcome.out;
    EXPECT_THAT(outcome.out, said) << line;
  }
  /// Runs only the one drafted scenario that is meant to find it.
  void expect_refusal(const std::string& edit, const std::string& scenario, const std::string& name, const std::string& what) const {
    ASSERT_EQ(shell("cd shop/templates; " + edit + "; cd ../..; skidpad init --chart shop --repo published").code, 0);
    scratch_.write("one.yaml", "scenarios: [./shop-gate/" + scenario + ".yaml]\ndrivers: [process]\n");
    expect("skidpad gate --chart shop --policy one.yaml --run", 1, AllOf(HasSubstr("failed   " + name + ": "), HasSubstr(what)));
  }

  const Scratch scratch_;
};

TEST_F(ChartGate, PassesTheExampleAndSignsItsPackage) {
  const auto tells_what_was_tested =
      AllOf(HasSubstr("back+node"), HasSubstr("warning  redundancy: StatefulSet shop/shop-database, with 1 replica"),
            HasSubstr("stand-ins ran in their place"), HasSubstr("rests on the upgrade from shop 1.3.0"));
  const Outcome gated =
      shell("skidpad gate-key ci; skidpad gate --chart shop --repo published --run --sign-with ci.key --out verdict.json");
  EXPECT_EQ(gated.code, 0) << gated.out;
  EXPECT_THAT(gated.out, tells_what_was_tested);
  scenario::testing::expect_as_shown("docs/how-to/chart.md", "gate", gated.out, scenario::testing::Match::words);
  const std::string verify = "skidpad verify --statement verdict.json --key ci.pub --chart ";
  expect(verify + "shop-1.4.0.tgz", 0, AllOf(HasSubstr("ok       package"), tells_what_was_tested));
  expect(verify + "shop --results run/gate/shop-1.4.0", 0, HasSubstr("judged again from the recorded files"));
  expect(verify + "published/shop-1.3.0.tgz", 1, HasSubstr("refused  other_template"));

  const std::string stricter =
      "cd run/gate/shop-1.4.0/default-policy; sed 's/redundancy: false/redundancy: true/' policy.yaml >strict.yaml; cd -; ";
  expect(stricter + "skidpad gate --chart shop --policy run/gate/shop-1.4.0/default-policy/strict.yaml", 1,
         HasSubstr("failed   redundancy"));
  expect("helm package shop --version 1.3.1 --destination published; skidpad gate --chart shop --repo published", 2,
         HasSubstr("4 are missing"));
  expect("echo '# changed' >>shop/values.yaml; skidpad gate --chart shop --repo published", 2, HasSubstr("refused  other_template"));
}

TEST_F(ChartGate, StopsABudgetThatBlocksEveryDrain) {
  expect_refusal("sed -i 's/maxUnavailable: 1/minAvailable: 2/' budget.yaml", "drain-shop-web", "drains_allowed",
                 "(templates/budget.yaml) blocks every drain");
}

TEST_F(ChartGate, StopsSuchABudgetAlsoIfItIsAHook) {
  const std::string edit =
      "sed -i 's|maxUnavailable: 1|minAvailable: 2|; s|^metadata:|&\\n  annotations: {helm.sh/hook: post-install}|' budget.yaml";
  expect_refusal(edit, "drain-shop-web", "drains_allowed", "(templates/budget.yaml) blocks every drain");
}

TEST_F(ChartGate, StopsReplicasThatShareANode) {
  const std::string together =
      "affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: "
      "[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: shop-database}}}]}}";
  expect_refusal("sed -i '/^    spec:/a\\      " + together + "' web.yaml", "node-shop-web", "replicas_spread",
                 "(templates/web.yaml) share a node");
}

TEST_F(ChartGate, StopsAChangeOfAnImmutableField) {
  expect_refusal("sed -i 's/1Gi/2Gi/' ../values.yaml", "upgrade", "immutable_fields_kept",
                 "StatefulSet shop/shop-database (templates/database.yaml)");
}

TEST_F(ChartGate, StopsAPasswordThatEachUpgradeGeneratesAndRecordsNone) {
  const std::string edit = R"(sed -i 's/PASSWORD: .*/PASSWORD: {{ print "hunter2" (randAlphaNum 9) | b64enc }}/' secret.yaml)";
  expect_refusal(edit, "reapply", "passwords_kept", "PASSWORD of Secret shop/shop (templates/secret.yaml) is generated anew");
  expect("! grep -rlE 'hunter2|aHVudGVy' run", 0, "");
}

TEST_F(ChartGate, StopsAPasswordThatIsGeneratedUnderANewKey) {
  expect_refusal("sed -i 's/PASSWORD/DB_PASSWORD/g' secret.yaml", "upgrade", "passwords_kept",
                 "PASSWORD of Secret shop/shop (templates/secret.yaml) is deleted");
}

TEST_F(ChartGate, StopsARollbackHookThatCannotRunTwice) {
  const std::string edit =
      "sed 's|hook: .*|hook: pre-rollback|; s|delete-policy: .*|delete-policy: hook-failed|; s|^  name: .*|  name: undo|' migration.yaml "
      ">undo.yaml";
  expect_refusal(edit, "uninstall", "hooks_repeatable", "(templates/undo.yaml)");
}

TEST_F(ChartGate, StopsAProbeOfAnUndeclaredPortWithoutARun) {
  const std::string probe = "sed -i 's/{port: 8080}/{port: {{ .Values.port | default 8080 }}}/' shop/templates/web.yaml; ";
  expect(probe + "skidpad gate --chart shop --repo published", 2, HasSubstr("are missing"));
  const std::string said = "shop-web (templates/web.yaml) refers to port http in the readinessProbe of container web";
  expect("mkdir shop/ci; echo 'port: http' >shop/ci/named-values.yaml; timeout 100 skidpad gate --chart shop --repo published --run", 1,
         AllOf(HasSubstr("refused  references_resolved"), HasSubstr(said)));
  expect("skidpad gate --chart shop --json", 1, HasSubstr(said));
  expect("find run -name run.json | wc -l", 0, "0\n");
}

TEST_F(ChartGate, StopsAContainerThatCannotStartWithoutARun) {
  expect(R"(sed -i 's/image: .*/image: "example.com\/web:{{ .Values.tag }}"/' shop/templates/web.yaml; skidpad gate --chart shop)", 1,
         AllOf(HasSubstr("refused  cannot_start"), HasSubstr("container web: \"example.com/web:\" is not a valid image name")));
}

TEST_F(ChartGate, DoesNotBlameAChartForAProbeOfItsPredecessor) {
  const std::string publish =
      "cp -r shop old; sed -i 's/{port: 8080}/{port: http}/' old/templates/web.yaml; "
      "helm package old --version 1.3.1 --destination published; ";
  expect(publish + "skidpad gate --chart shop --repo published", 2, HasSubstr("are missing"));
}

TEST_F(ChartGate, NamesValuesThatAnOlderPolicyLeavesOut) {
  const std::string line = "skidpad init --chart shop; mkdir shop/ci; echo 'web: {replicas: 3}' >shop/ci/big-values.yaml; ";
  expect(line + "skidpad gate --chart shop --policy shop-gate/policy.yaml", 2, HasSubstr("untested ci/big-values.yaml: no scenario"));
}

TEST_F(ChartGate, PassesAShortLivedJobAndListsNewCertificatesAndOldPodsAsUntested) {
  const std::string job =
      "sed '/annotations/,/policy/d; s/-migration/-once/; s/^spec:/&\\n  ttlSecondsAfterFinished: 0/' migration.yaml >once.yaml";
  const std::string strategy = "sed -i 's/^  serviceName.*/&\\n  updateStrategy: {type: OnDelete}/' database.yaml";
  scratch_.write("shop/templates/tls.yaml",
                 "apiVersion: v1\nkind: Secret\nmetadata: {name: tls}\ndata:\n  ca: {{ (genCA \"ca\" 1).Cert | b64enc }}\n");
  scratch_.write("one.yaml", "scenarios: [./shop-gate/upgrade.yaml]\ndrivers: [process]\n");
  const std::string publish =
      "helm package shop --version 1.3.0 --app-version 1.3 -d published; skidpad init --chart shop --repo published";
  ASSERT_EQ(shell("(cd shop/templates; " + job + "; " + strategy + "); " + publish).code, 0);
  const auto lists_both =
      AllOf(HasSubstr("each upgrade generates a new certificate"), HasSubstr("shop-database: its update strategy keeps"));
  expect("skidpad gate --chart shop --policy one.yaml --run", 0, lists_both);
}

TEST_F(ChartGate, StopsAnUpgradeThatLeavesItsClaimBehind) {
  expect_refusal("sed -i 's/-database/-db/' database.yaml", "upgrade", "claims_kept",
                 "data-shop-database-0 (templates/database.yaml) is no longer mounted");
}

TEST_F(ChartGate, LosesANodeInAnUpgradeThatStopsAllPodsFirst) {
  const std::string edit =
      "rm shop/templates/database.yaml; sed -i 's/^spec:/&\\n  strategy: {type: Recreate}/;T;:rest;n;brest' shop/templates/web.yaml; ";
  ASSERT_EQ(
      shell(edit + "helm package shop --version 1.3.0 --app-version 1.3 -d published; skidpad init --chart shop --repo published").code, 0);
  expect("skidpad run shop-gate/upgrade-node-lost.yaml --driver process", 0, HasSubstr("power_off on worker-"));
}

TEST_F(ChartGate, StopsAnUpgradeThatDeletesWhatRunningPodsNeed) {
  scratch_.write("shop/templates/settings.yaml", R"({{ if not (lookup "v1" "ConfigMap" "shop" "settings") }}
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}
{{ end }})");
  const std::string what = "(templates/web.yaml) needs ConfigMap shop/settings, which does not exist after helm upgrade";
  expect_refusal("sed -i 's/envFrom: ./&{configMapRef: {name: settings}}, /' web.yaml", "reapply", "references_resolved", what);
}

TEST_F(ChartGate, PassesTheVersionThatMendsAPublishedReference) {
  scratch_.write("shop/templates/ingress.yaml", R"(apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec: {defaultBackend: {service: {name: shop-wbe, port: {number: 80}}}})");
  const std::string publish =
      "helm package shop --version 1.3.0 --app-version 1.3 -d published; skidpad init --chart shop --repo published; ";
  expect(publish + "skidpad run shop-gate/rollback.yaml --driver process", 1, HasSubstr("references_resolved"));
  expect("sed -i s/wbe/web/ shop/templates/ingress.yaml; skidpad run shop-gate/rollback.yaml --driver process", 0, HasSubstr("waived"));
}

TEST_F(ChartGate, StopsAnUpgradeThatNeedsItsNewerDefinitions) {
  fs::create_directory(scratch_.path("shop/crds"));
  scratch_.write("shop/crds/dbs.yaml", R"(apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: dbs.example.com}
spec: {group: example.com, scope: Namespaced, names: {kind: Db, plural: dbs}, versions: [{name: v1, served: true, storage: true,
  schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}}]})");
  scratch_.write("shop/templates/db.yaml", "apiVersion: example.com/v1\nkind: Db\nmetadata: {name: db}\nspec: {size: x}\n");
  ASSERT_EQ(shell("helm package shop --version 1.3.0 --app-version 1.3 -d published").code, 0);
  const std::string edit = "sed -i s/size/backup/ db.yaml ../crds/dbs.yaml";
  // Helm 4 applies on the server, which refuses the field instead of dropping it.
  if (shell("helm version --short").out.starts_with("v3.")) {
    expect_refusal(edit, "upgrade", "references_resolved", "which has no field spec.backup");
  } else {
    expect_refusal(edit, "upgrade", "helm_succeeds", ".spec.backup: field not declared in schema");
  }
}

TEST_F(ChartGate, ListsWhatAShortPolicyLeavesOutAndWhatItCannotJudge) {
  scratch_.write("shop/templates/doubts.yaml", R"(apiVersion: v1
kind: ConfigMap
metadata: {name: cluster}
data: {id: {{ uuidv4 }}}
---
apiVersion: v1
kind: Pod
metadata: {name: bare}
spec: {containers: [{name: a, image: a}]}
{{ if .Release.IsInstall }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: once}
{{ end }})");
  scratch_.write("one.yaml", "scenarios: [./shop-gate/reapply.yaml]\ndrivers: [process]\n");
  expect("skidpad init --chart shop; skidpad gate --chart shop --policy one.yaml --run", 0,
         AllOf(HasSubstr("untested install, pod, node, drain, power, uninstall: no scenario"), HasSubstr("each upgrade generates id anew"),
               HasSubstr("Pod shop/bare: it has no controller"), HasSubstr("shop/once: an upgrade to the same chart removes it")));
}

TEST_F(ChartGate, StopsAHookThatCannotRunTwice) {
  expect_refusal("sed -i 's/before-hook-creation,hook-succeeded/hook-failed/' migration.yaml", "reapply", "hooks_repeatable",
                 "(templates/migration.yaml)");
}

TEST_F(ChartGate, StopsObjectsThatStayAfterUninstalling) {
  expect_refusal("sed -i 's/,hook-succeeded//' migration.yaml", "uninstall", "uninstall_complete", "(templates/migration.yaml) is left");
}

TEST_F(ChartGate, RefusesBadInputWithOneErrorAndWritesNothing) {
  const std::pair<std::string, std::string> cases[] = {
      {"head -c 300 published/*.tgz >cut.tgz; skidpad gate --run --chart cut.tgz", "error: cut.tgz: is damaged"},
      {"tar -czPf out.tgz shop/Chart.yaml shop/../published; skidpad gate --run --chart out.tgz", "error: out.tgz: "},
      {"skidpad gate --run --chart shop --repo publishd", "error: publishd: does not exist"},
      {"cd shop; skidpad gate --run --chart .", "would become part of the chart"},
      {"echo '{{ .Values.none.here }}' >shop/templates/bad.yaml; skidpad gate --run --chart shop", "shop/templates/bad.yaml:1:"},
      {"echo 'kind: Secret' >shop/templates/bad.yaml; skidpad gate --run --chart shop", "shop/templates/bad.yaml: its output:"}};
  for (const auto& [line, error] : cases) {
    expect(line, 64, AllOf(HasSubstr(error), ::testing::MatchesRegex("error: [^\n]*\n")));
    EXPECT_FALSE(fs::exists(scratch_.path("run"))) << line;
  }
}

TEST_F(ChartGate, CountsNoRunOfAnotherChart) {
  ASSERT_EQ(shell("skidpad init --chart shop; cp -r shop other; echo '# changed' >>other/values.yaml").code, 0);
  expect("skidpad gate --chart other --policy shop-gate/policy.yaml --run", 64, HasSubstr("does not install the files of other"));
}

}  // namespace
}  // namespace skidpad::cli::chart_gate_test
