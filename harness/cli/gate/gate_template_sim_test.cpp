// The gate and what a template describes: broken templates, sets of answers, upgrades, and what is left untested.
#include "harness/cli/gate/gate_lab_testing.hpp"
#include "harness/gate/envelope.hpp"

namespace skidpad::cli::gate_template_test {
namespace {

constexpr char services[] = "template/docker-compose.yml", settings[] = "template/rancher-compose.yml";

class TemplateGate : public ::testing::Test {
 protected:
  TemplateGate() {
    lab.write(services, R"(etcd:
  image: etcd:3.5.21
kubernetes:
  image: k8s:v1.32.13
  command: [kube-apiserver, "--event-ttl=${TTL}", --cloud-provider=aws]
  environment: {TOKEN: "${PASS}"}
)");
    lab.write(settings, R"(etcd:
  scale_policy: {min: 1, max: 3, increment: 1}
  health_check:
    port: 2379
    strategy: recreateOnQuorum
    recreate_on_quorum_strategy_config: {quorum: 2}
kubernetes:
  scale: 1
  health_check: {port: 6443}
.catalog:
  name: Kubernetes
  version: v1.32.13
  questions:
  - {variable: TTL, label: TTL, type: enum, options: [1h, 2h, never], default: 1h}
  - {variable: PASS, label: Password, type: password}
)");
    std::filesystem::remove_all(lab.path("results"));
    std::filesystem::create_directory(lab.path("results"));
    ask(lab, "");
  }
  static const GateLab& first() {
    static const GateLab made;
    return made;
  }
  static void ask(const GateLab& of, const std::string& more) {
    of.write("policy.yaml", "scenarios: [./small-crash.yaml]\ndrivers: [sim]\n" + more);
  }
  static void expect_said(const Said& said, int code, const std::string& text) {
    EXPECT_EQ(said.code, code) << said.text;
    EXPECT_NE(said.text.find(text), std::string::npos) << text << " is not in\n" + said.text;
  }

  const GateLab lab{first()};
};

TEST_F(TemplateGate, StopsBrokenTemplatesByNameWithoutARun) {
  const std::array<std::string, 5> cases[] = {
      {settings, "6443", "6444", "health_check", "rancher-compose.yml:9: kubernetes.health_check.port"},
      {settings, "recreateOnQuorum", "recreate", "etcd_strategy", "rancher-compose.yml:5: etcd.health_check.strategy"},
      {settings, "    strategy: recreateOnQuorum\n", "", "etcd_strategy", "the default"},
      {settings, "quorum: 2", "quorum: 1", "etcd_quorum",
       "rancher-compose.yml:6: etcd.health_check.recreate_on_quorum_strategy_config.quorum"},
      {services, "kubernetes:", "a: {image: kubelet}\nb: {image: kube-proxy}\nc: {image: kube-scheduler}\nkubernetes:", "scale",
       "kube-controller-manager: no service runs it"},
      {services, "etcd:3.5.21", "etcd:2.2.5", "wrong_image", "docker-compose.yml:2: etcd.image"},
      {services, "k8s:v1.32.13", "kube-proxy:v1.32.13", "wrong_image", "is the image of kube-proxy"},
      {services, "kubernetes:", "a: {image: 'kube-scheduler:v1.33.1'}\nkubernetes:", "wrong_image", "expected v1.31 to v1.32"},
      {services, "kubernetes:", "a: {image: kube-scheduler, command: --leader-elect-renew-deadline=20s}\nkubernetes:", "refused_flag",
       "exits at once"},
      {services, "etcd:3.5.21", "etcd:3.5.21\n  environment: {ETCD_HEARTBEAT_INTERVAL: 300}", "refused_flag", "at least 5 times"},
      {settings, "health_check: {port: 6443}", "helth_check: {port: 6443}", "misspelled_key",
       "rancher-compose.yml:9: kubernetes.helth_check"},
      {settings, "max: 3", "max: 4", "etcd_quorum", "expected at least 3"},
      {services, "--cloud-provider=aws", "--insecure-port=0", "refused_flag", "docker-compose.yml:5: kubernetes.command.--insecure-port"},
      {settings, "v1.32.13", "v1.33.1", "refused_flag", "cloud-provider was removed after v1.32"},
      {"policy.yaml", "[sim]", "[sim]\nanswers: {good: {}, bad: {TTL: never}}", "refused_flag", "(with the answers bad)"},
      {"policy.yaml", "[sim]", "[kind]\nsurvives_loss_of: kube-apiserver", "loss_not_survived", "rancher-compose.yml:8: kubernetes.scale"},
      {"policy.yaml", "./small-crash.yaml", "one-api-server-lost", "loss_not_survived", "scenario one-api-server-lost"},
  };
  for (const auto& [file, sound, broken, name, place] : cases) {
    const GateLab edited(lab);
    edited.replace(file, sound, broken);
    const Said said = edited.gate();
    expect_said(said, 1, "refused  " + name + ": ");
    expect_said(said, 1, place);
    EXPECT_EQ(edited.gate_as_json()["findings"][0]["name"], name);
  }
}

TEST_F(TemplateGate, AsksForTheLossesThatThePolicyWantsSurvived) {
  lab.replace(settings, "scale: 1", "scale: 2");
  ask(lab, "survives_loss_of: [kube-apiserver, etcd]\n");
  expect_said(lab.gate(), 2, "run one-api-server-lost");
  expect_said(lab.gate(), 2, "run etcd-member-loss");
  lab.replace(settings, "max: 3", "max: 2");
  expect_said(lab.gate(), 1, "etcd.scale_policy.max: the template has 2 etcd members");
}

TEST_F(TemplateGate, RefusesBadPoliciesWithThePlace) {
  const std::pair<std::string, std::string> cases[] = {
      {"answers: {a: {TTLL: 1h}}", "answers.a.TTLL: is no question"},
      {"answers: {a: {TTL: 3h}}", "policy.yaml:3:20: answers.a.TTL"},
      {"answers: {TTL: 1h}", "is not a set of answers"},
      {"answers: {a: {TTL: [1h]}}", "is not an answer"},
      {"answers: {../a: {}}", "is not a name"},
      {"survives_loss_of: kubelet", "expected one of kube-apiserver, etcd"},
      {"upgrades: true", "--catalog: is missing"},
  };
  for (const auto& [keys, error] : cases) {
    ask(lab, keys);
    expect_said(lab.gate(), 64, error);
  }
}

TEST_F(TemplateGate, CountsARunOnlyForItsAnswersAndSignsWhatIsUntested) {
  lab.replace(settings, "max: 3", "max: 1");
  lab.replace(settings, "quorum: 2", "quorum: 1");
  lab.run({.answers = {"TTL=2h", "PASS=hunter2"}});
  expect_said(lab.gate(), 2, "refused  other_answers");
  ask(lab, "answers: {long: {TTL: 2h, PASS: hunter2}, short: {PASS: hunter2}}\n");
  EXPECT_EQ(lab.gate_as_json()["missing"], Json::array({"small-crash, sim, v1.32.13, answers short, seed 1"}));
  expect_said(lab.gate(), 2, "--answer=PASS=secret-withheld");

  ask(lab, "answers: {long: {TTL: 2h, PASS: hunter2}}\n");
  for (const Said& said : {lab.gate(), lab.verify()}) expect_said(said, 0, "untested kubernetes: command.--cloud-provider");
  Json statement = gate::read_statement(lab.read("verdict.json")).value();
  Json& details = statement["predicate"]["skidpad"];
  EXPECT_EQ(details["templateRun"], true);
  EXPECT_EQ(details["untested"].dump(), lab.gate_as_json()["untested"].dump());
  EXPECT_NE(details.dump().find("answers.TTL=1h|never"), std::string::npos);
  for (const char* absent : {"hunter2", "--event-ttl"}) EXPECT_EQ(statement.dump().find(absent), std::string::npos) << absent;

  details["untested"] = Json::array();
  lab.write("verdict.json", gate::sign_statement(statement, lab.key));
  expect_said(lab.verify(), 1, "refused  coverage_differs");

  lab.replace("results/1/run.json", "--event-ttl=2h", "--event-ttl=9h");
  lab.seal(1);
  expect_said(lab.gate(), 2, "refused  template_not_run");
}

TEST_F(TemplateGate, AsksForTheUpgradeFromEachVersionThatIsAllowed) {
  lab.write("config.yml", "name: Kubernetes\n");
  int number = 0;
  for (const char* other : {"v1.30.1", "v1.31.1", "v1.31.2", "v1.32.1", "v1.33.1"}) {
    const std::string folder = std::to_string(number++);
    std::filesystem::copy(lab.path("template"), lab.path(folder));
    lab.replace(folder + "/rancher-compose.yml", "v1.32.13", other);
  }
  lab.write(settings, lab.read(settings) + "  upgrade_from: '>=1.30.0 !1.31.1'\n");
  ask(lab, "upgrades: true\n");
  Json answer = lab.gate_as_json();
  EXPECT_EQ(answer["missing"], Json::array({"small-crash, sim, v1.32.13, seed 1", "template-upgrade, sim, from v1.31.2, seed 1",
                                            "template-upgrade, sim, from v1.32.1, seed 1"}));
  EXPECT_NE(answer["untested"].dump().find("upgrade_from.v1.30.1"), std::string::npos) << "it skips a minor release";
}

TEST_F(TemplateGate, PublishesNoVersionThatAnUntestedUpgradeLeadsTo) {
  const GateLab passed(first());
  passed.write("config.yml", "name: Kubernetes\n");
  for (const char* folder : {"0", "catalog/infra-templates/k8s/6"}) {
    passed.write(folder + std::string("/rancher-compose.yml"), ".catalog: {name: Kubernetes, version: v1.32.1}\n");
    passed.write(folder + std::string("/docker-compose.yml"), "version: '2'\n");
  }
  ask(passed, "upgrades: true\nseeds: 3\n");
  passed.run({.seed = 3});
  std::filesystem::rename(passed.run_path(3), passed.path("results/crash"));
  passed.run({.seed = 3, .scenario = "template-upgrade", .from_template = "0"});
  expect_said(passed.gate(), 0, "PASS");
  passed.replace("catalog/infra-templates/k8s/7/rancher-compose.yml", "v1.12.10", "v1.32.10");
  expect_said(passed.publish(), 1, "refused  untested_upgrade");
}

TEST_F(TemplateGate, LacksEvidenceIfNoUpgradeOrRecoveryThatThePolicyAsksForWasMade) {
  const GateLab passed(first());
  passed.write("config.yml", "name: Kubernetes\n");
  passed.write("0/rancher-compose.yml", ".catalog: {name: Kubernetes, version: v1.33.1}\n");
  passed.write("policy.yaml", passed.policy("upgrades: true\n"));
  expect_said(passed.gate(), 2, "missing  upgrades");

  passed.replace("small-crash.yaml", "process: kube_apiserver", "process: kubelet");  // it is back before anything notices
  for (const std::uint64_t seed : GateLab::seeds) passed.run({.seed = seed});
  passed.write("policy.yaml", passed.policy(""));
  expect_said(passed.gate(), 0, "PASS");
  passed.write("policy.yaml", passed.policy("recovery_max: 1us\n"));
  expect_said(passed.gate(), 2, "missing  recovery_max");
}

TEST_F(TemplateGate, StartsAnEmptyCatalog) {
  const GateLab passed(first());
  std::filesystem::remove_all(passed.path("catalog"));
  expect_said(passed.publish(), 64, "an existing folder");
  std::filesystem::create_directory(passed.path("catalog"));
  expect_said(passed.publish(), 0, "infra-templates/kubernetes/0");
  expect_said(passed.publish(), 0, "already");
  EXPECT_NE(passed.read("catalog/infra-templates/kubernetes/config.yml").find("v1.32.13-rancher1-1"), std::string::npos);
}

}  // namespace
}  // namespace skidpad::cli::gate_template_test
