#include <gmock/gmock.h>

#include "harness/catalog/blueprint_objects.hpp"
#include "harness/catalog/blueprint_testing.hpp"
#include "harness/catalog/service_fields.hpp"
#include "harness/runtime/random.hpp"
#include "harness/runtime/shell_quoted.hpp"

namespace skidpad::catalog::blueprint_test {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

std::vector<std::string> untested_of(const Blueprint& blueprint, const std::string& service) {
  std::vector<std::string> fields;
  for (const Untested& untested : blueprint.untested) {
    if (untested.service == service) fields.push_back(untested.field);
  }
  return fields;
}

TEST(Blueprint, AppliesOrListsEveryField) {
  const Blueprint blueprint = blueprint_of_compose(std::string(separated_compose) + "  key_of_tomorrow: 1\n");
  EXPECT_TRUE(blueprint.separates_planes);
  EXPECT_TRUE(blueprint.flaws.empty());
  EXPECT_EQ(blueprint.scale_of("etcd", 5), 3U);
  EXPECT_EQ(blueprint.scale_of("kube-apiserver", 5), 1U);
  EXPECT_THAT(blueprint.find("etcd")->flags, ElementsAre("--election-timeout=2000"));
  EXPECT_THAT(blueprint.find("kube-apiserver")->flags, ElementsAre("--event-ttl=2h"));
  EXPECT_THAT(untested_of(blueprint, "etcd"), ElementsAre("environment.BACKUP_PERIOD", "image", "scale_policy.min"));
  EXPECT_THAT(untested_of(blueprint, "master"), ElementsAre("command.--cloud-provider", "image"));
  EXPECT_THAT(untested_of(blueprint, "shell"), ElementsAre("health_check.port", "image", "key_of_tomorrow"));
  EXPECT_THAT(untested_of(blueprint, ""), Contains("kube-scheduler"));
  EXPECT_EQ(to_json(blueprint_from_json(to_json(blueprint)).value()), to_json(blueprint));
}

TEST(Blueprint, ChecksOnlyServicesThatReallyRun) {
  EXPECT_EQ(objects_of(blueprint_of_compose(separated_compose).services.back()).size(), 1U);
  const Blueprint real = blueprint_of_compose(separated_compose, "v1.12.7", {.can_run = [](const std::string&) { return true; }});
  EXPECT_EQ(objects_of(real.services.back()).back()["spec"]["port"], 10240);
  EXPECT_THAT(untested_of(real, "shell"), ElementsAre());
}

TEST(Blueprint, TellsComponentsByCommandAndImage) {
  const std::pair<const char*, const char*> cases[] = {
      {"a: {image: x, command: /hyperkube scheduler}", "kube-scheduler"},
      {"a: {image: x, entrypoint: [/bin/sh, -c], command: [exec /bin/kubelet --v=2]}", "kubelet"},
      {"a: {image: 'example.com:5000/kube-proxy:v1.12.7', command: [--v=2]}", "kube-proxy"},
      {"proxy: {image: nginx}", ""},
      {"backup: {image: etcd, command: etcdctl snapshot save etcd}", ""}};
  for (const auto& [compose, component] : cases) EXPECT_EQ(blueprint_of_compose(compose).services.at(0).component, component) << compose;
}

TEST(Blueprint, PortsFollowFromReleaseImageAndFlags) {
  const struct {
    std::string image, command, check, flaw;
    std::int64_t port_here = 0;
  } cases[] = {
      {"k8s:v1.12.7", "kube-scheduler", "port: 10251, request_line: GET /healthz", "", 10259},
      {"k8s:v1.12.7", "kube-scheduler --port=99", "port: 99", "", 10259},
      {"k8s:v1.12.7", "kube-scheduler --port=99", "port: 10251", "does not listen on port 10251; expected 99"},
      {"k8s:v1.12.7", "kube-scheduler", "port: 10259", "does not listen"},
      {"k8s:v1.12.7", "kube-scheduler", "port: 10252", "does not listen"},
      {"k8s:v1.34.3", "kube-scheduler", "port: 10251", "does not listen"},
      {"k8s:v1.12.7", "kube-scheduler --address=127.0.0.1", "port: 10251", "loopback"},
      {"k8s:v1.12.7", "kube-scheduler", "port: 10251, request_line: GET /readyz", "does not serve /readyz on port 10251"},
      {"k8s:v1.5.2", "kube-apiserver --insecure-port=80 --insecure-bind-address=0.0.0.0", "port: 80, request_line: GET /healthz", "", 6443},
      {"k8s:v1.12.7", "kube-apiserver --secure-port=443", "port: 6443", "does not listen"},
      {"k8s:v1.12.7", "kube-apiserver --anonymous-auth=false", "port: 6443, request_line: GET /healthz", "without credentials"},
      {"k8s:v1.34.3", "kube-apiserver", "port: 6443, request_line: GET /livez/ping", "", 6443},
      {"k8s:v1.34.3", "kube-apiserver", "port: 6443, request_line: GET /livez/pong", "does not serve"},
      {"rancher/etcd:v2.3.7-17", "", "port: 2378, request_line: GET /health", "", 2381},
      {"etcd:3.5.21", "", "port: 2378", "does not listen"},
      {"etcd:3.5.21", "", "port: 2379, request_line: HEAD /health", "expected GET"},
      {"etcd:3.5.21", "", "port: 2381", "does not listen"},
      {"web", "", "port: 0", "port 0"},
      {"web", "", R"(port: 80, request_line: "GET /\r\nA: b")", "control characters"},
      {"web", "", "port: 80, strategy: recreateOnQuorum, recreate_on_quorum_strategy_config: {quorum: 2}", "above the scale"},
      {"k8s:v1.34.3", "kube-apiserver --insecure-port=0", "port: 6443", "k8s/compose.yml:1: a.command.--insecure-port"}};
  for (const auto& each : cases) {
    const std::string compose = "a: {image: '" + each.image + "', command: '" + each.command + "', health_check: {" + each.check + "}}";
    const Blueprint blueprint = blueprint_of_compose(compose);
    ASSERT_EQ(blueprint.flaws.size(), each.flaw.empty() ? 0U : 1U) << compose;
    if (each.flaw.empty()) EXPECT_EQ(blueprint.services[0].running_check->port, each.port_here) << compose;
    else EXPECT_THAT(to_text(blueprint.flaws[0].problem), HasSubstr(each.flaw)) << compose;
  }
}

TEST(Blueprint, FindsFlawsHoweverTheyAreWritten) {
  const std::pair<std::string, std::string> cases[] = {
      {"command: [sh, -c, 'mkdir -p /x && exec kube-scheduler --odd']", "has no flag --odd"},
      {"command: [bash, -e, -c, 'set -x; A=b kube-scheduler --v=$$V --master=$$(hostname -i) 2>&1 | tee -a log # --odd']", ""},
      {"command: /go-runner --log-file=/x kube-scheduler -v2", ""},
      {"command: wait-for.sh etcd -- kube-scheduler --odd=$$A", "kube-scheduler v1.34.3 has no flag --odd"},
      {"command: kube-scheduler -leader-elect", "two dashes"},
      {"command: kube-scheduler --leader-elect true", "the word after"},
      {"command: kube-scheduler --version", "exits at once"},
      {"command: kube-scheduler --tls-cipher-suites=AES", "refuses the value"},
      {"command: kube-schedulr", "names no program"},
      {"command: [kube-scheduler --v=2]", "names no program"},
      {"command: kube-scheduler.sh", ""},
      {"net: none, health_check: {port: 10259}", "network is none"},
      {"health_check: {port: 10259, initializing_timeout: 60}", "ends after 60 ms"},
      {"labels: ['io.rancher.scheduler.affinity:host_label=a=b', 'io.rancher.scheduler.affinity:host_label_ne=a=b']", "no host can run"}};
  for (const auto& [fields, flaw] : cases) {
    const Blueprint blueprint = blueprint_of_compose("scheduler: {image: kube-scheduler, " + fields + "}", "v1.34.3");
    EXPECT_EQ(blueprint.services.at(0).component, "kube-scheduler") << fields;
    EXPECT_EQ(blueprint.flaws.size(), flaw.empty() ? 0U : 1U) << fields;
    for (const Flaw& found : blueprint.flaws) EXPECT_THAT(found.problem.what, HasSubstr(flaw)) << fields;
  }
}

TEST(Blueprint, TakesNoHelperForEtcd) {
  EXPECT_EQ(blueprint_of_compose("a: {image: backup-etcd}").find("etcd"), nullptr);
  EXPECT_EQ(blueprint_of_compose("a: {image: etcd}\nb: {image: etcd, health_check: {port: 2379}}").find("etcd")->name, "b");
}

TEST(Blueprint, KnowsSecretsByTheirForm) {
  for (const char* answer : {"me:pin@proxy:80", "--v=2 --storage-driver-password=pin", "--master=https://me:pin@api"}) {
    EXPECT_TRUE(is_secret_answer({.variable = "A"}, answer)) << answer;
  }
  for (const char* answer : {"pause:3@sha256:0123abcd", "--token-auth-file=/a"}) {
    EXPECT_FALSE(is_secret_answer({.variable = "A"}, answer)) << answer;
  }
}

TEST(Blueprint, NamesTheLineOfTheSource) {
  const Blueprint blueprint =
      blueprint_of_compose("{{- if false }}\nb:\n  command: --odd\n{{- end }}\na:\n  image: kubelet\n  command: --odd\n");
  EXPECT_EQ(blueprint.flaws.at(0).problem.line, 7U);
}

TEST(Blueprint, IgnoresUnknownVariablesOfEtcd) {
  EXPECT_TRUE(blueprint_of_compose("a: {image: 'etcd:3.5.21', environment: [ETCD_CA_FILE=a]}").flaws.empty());
  EXPECT_FALSE(blueprint_of_compose("a: {image: 'etcd:3.5.21', environment: [ETCD_ELECTION_TIMEOUT=5s]}").flaws.empty());
}

TEST(Blueprint, HoldsNoSecret) {
  TemplateVersion version = version_with_compose(
      "a: {image: x, command: 'kube-apiserver --event-ttl=${PIN}'}\nb: {image: x, environment: {A: '${CLIENT_SECRET} ${PROXY}'}}");
  version.questions = {
      {.variable = "PIN", .type = QuestionType::password, .length_most = 8}, {.variable = "CLIENT_SECRET"}, {.variable = "PROXY"}};
  Problems problems;
  const Blueprint blueprint =
      make_blueprint(version, {{"PIN", "4711s"}, {"CLIENT_SECRET", "4711s"}, {"PROXY", "http://me:4711s@proxy"}}, {}, problems);
  EXPECT_THAT(to_json(blueprint).dump(), Not(HasSubstr("4711s")));
  EXPECT_THAT(untested_of(blueprint, "a"), Contains("command.--event-ttl"));
  EXPECT_EQ(to_json(make_blueprint(version, blueprint.answers, {}, problems)), to_json(blueprint));
  EXPECT_TRUE(problems.empty());
}

TEST(Blueprint, SaysWhatRunsInstead) {
  EXPECT_FALSE(blueprint_of_compose("version: '2'").is_run());
  EXPECT_EQ(blueprint_of_compose(separated_compose, "v0.1.0").release, "v1.12.7");
  EXPECT_THAT(untested_of(blueprint_of_compose(separated_compose, "v1.12.7", {.release = "v1.34.3"}), ""), Contains("release"));
  const Blueprint alone = blueprint_of_compose(separated_compose, "v1.12.7", {.has_one_host = true});
  EXPECT_FALSE(alone.find("etcd")->running_check->quorum);
  EXPECT_THAT(untested_of(alone, "etcd"), Contains("scale_policy.max"));
}

TEST(SplitCommand, ReadsWhatAShellWouldQuote) {
  runtime::Random random(1);
  for (int round = 0; round < 300; ++round) {
    std::vector<std::string> words(random.below(4));
    std::string line;
    for (std::string& word : words) {
      while (random.below(5) > 0) word += "a -='\"\\"[random.below(7)];
      line += runtime::shell_quoted(word) + " ";
    }
    EXPECT_EQ(split_command(line), words) << line;
  }
}

}  // namespace
}  // namespace skidpad::catalog::blueprint_test
