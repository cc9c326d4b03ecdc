#include "harness/scenario/install/manifest_doubts.hpp"

#include <gmock/gmock.h>

#include "harness/scenario/loader.hpp"

namespace skidpad::scenario::manifest_doubts_test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

std::string object(const std::string& kind, const std::string& rest) {
  const std::string version = kind == "Deployment" ? "apps/v1" : "v1", place = kind.starts_with("Cluster") ? "" : ", namespace: shop";
  return "---\n{apiVersion: " + version + ", kind: " + kind + ", metadata: {name: web" + place + "}, " + rest + "}\n";
}

std::string web(const std::string& container, const std::string& pod = "") {
  return object("Deployment", "spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web, " + container +
                                  "}], " + pod + "}}}");
}

std::vector<std::string> doubts(const std::string& manifests, const std::string& images = "{'*': stand_in}") {
  const Scenario scenario = parse_scenario("images: " + images + "\nfaults: [{kind: power_off, target: all_workers}]", "a.yaml");
  std::vector<std::string> found;
  for (const history::Untested& one : doubts_about_manifests({{parse_manifests(manifests, "all.yaml")}}, scenario.images)) {
    found.push_back(one.subject + ": " + one.why);
  }
  return found;
}

const char* const port = "ports: [{name: http, containerPort: 8080}], ";

TEST(ManifestDoubts, NameAProbeOfAPortThatThePodOmits) {
  const std::string probe = "readinessProbe: {httpGet: {port: 80}}, livenessProbe: {tcpSocket: {port: 80}}";
  EXPECT_THAT(doubts(web(port + probe)), ElementsAre(HasSubstr("Deployment shop/web: container web is probed at port 80,")));
  EXPECT_THAT(doubts(web(probe)), IsEmpty());
  EXPECT_THAT(doubts(web(port + probe), "{web: /bin/true}"), IsEmpty());
  EXPECT_THAT(doubts(web(port + std::string("readinessProbe: {grpc: {port: 8080}}, startupProbe: {httpGet: {port: http}}"))), IsEmpty());
  EXPECT_THAT(doubts(web(port + probe) + web(port)), IsEmpty()) << "an upgrade has mended it";
}

TEST(ManifestDoubts, NameAServiceForAPortThatItsPodsOmit) {
  const auto service = [](const std::string& one) { return object("Service", "spec: {selector: {app: web}, ports: [{" + one + "}]}"); };
  EXPECT_THAT(doubts(web(port) + service("port: 80")),
              ElementsAre(HasSubstr("Service shop/web: it targets port 80 of Deployment shop/web,")));
  EXPECT_THAT(doubts(web(port) + service("port: 8080, targetPort: 81")), ElementsAre(HasSubstr("port 81 ")));
  for (const char* sound : {"port: 8080", "port: 80, targetPort: 8080", "port: 80, targetPort: http"}) {
    EXPECT_THAT(doubts(web(port) + service(sound)), IsEmpty()) << sound;
  }
  EXPECT_THAT(doubts(service("port: 80")), IsEmpty());
  const std::string cache =
      "---\n{apiVersion: v1, kind: Pod, metadata: {name: cache, namespace: shop, labels: {app: web}}, "
      "spec: {containers: [{name: c, image: c, ports: [{containerPort: 6379}]}]}}\n";
  EXPECT_THAT(doubts(web(port) + cache + service("port: 8080")), ElementsAre(HasSubstr("port 8080 of Pod shop/cache")));
}

TEST(ManifestDoubts, NameABudgetThatSelectsNothing) {
  const auto with = [](const std::string& spec) { return doubts(web("") + object("PodDisruptionBudget", "spec: {" + spec + "}")); };
  EXPECT_THAT(with("selector: {matchLabels: {app: wbe}}"), ElementsAre(HasSubstr("may protect nothing")));
  EXPECT_THAT(with("minAvailable: 1"), ElementsAre(HasSubstr("may protect nothing")));
  EXPECT_THAT(with("selector: {matchLabels: {app: web}}"), IsEmpty());
  EXPECT_THAT(with("selector: {}"), IsEmpty());
}

TEST(ManifestDoubts, NameASubPathThatIsNoFile) {
  const auto mounts = [](const std::string& path, const std::string& volume) {
    return doubts(web("volumeMounts: [{name: v, mountPath: /a, subPath: " + path + "}]", "volumes: [{name: v, " + volume + "}]") +
                  object("ConfigMap", "data: {a.conf: a}") + object("Secret", "stringData: {key: a}"));
  };
  const std::string renamed = "configMap: {name: web, items: [{key: a.conf, path: etc/b.conf}]}";
  EXPECT_THAT(mounts("b.conf", "configMap: {name: web}"), ElementsAre(HasSubstr("subPath b.conf is no file of ConfigMap shop/web")));
  EXPECT_THAT(mounts("a.conf", "secret: {secretName: web}"), ElementsAre(HasSubstr("Secret shop/web")));
  EXPECT_THAT(mounts("a.conf", renamed), ElementsAre(HasSubstr("subPath a.conf")));
  EXPECT_THAT(mounts("a.conf", "configMap: {name: web}"), IsEmpty());
  EXPECT_THAT(mounts("key", "secret: {secretName: web}"), IsEmpty());
  EXPECT_THAT(mounts("etc", renamed), IsEmpty());
  EXPECT_THAT(mounts("data", "emptyDir: {}"), IsEmpty());
}

TEST(ManifestDoubts, NameAnAutoscalerWithoutRequests) {
  const auto scaler = [](const std::string& metrics) {
    return object("HorizontalPodAutoscaler", "spec: {scaleTargetRef: {kind: Deployment, name: web}, metrics: [" + metrics + "]}");
  };
  const std::string limited = web("resources: {limits: {cpu: 1}}");
  EXPECT_THAT(doubts(web("") + scaler("")), ElementsAre(HasSubstr("utilization of cpu")));
  EXPECT_THAT(doubts(limited + scaler("{resource: {name: memory, target: {type: Utilization}}}")), ElementsAre(HasSubstr("of memory")));
  EXPECT_THAT(doubts(limited + scaler("")), IsEmpty());
  EXPECT_THAT(doubts(web("") + scaler("{resource: {name: cpu, target: {type: AverageValue}}}")), IsEmpty());
  EXPECT_THAT(doubts(web("") + scaler("") + object("LimitRange", "spec: {}")), IsEmpty());
}

TEST(ManifestDoubts, NameABindingWithoutItsRole) {
  const auto binding = [](const std::string& role) { return object("RoleBinding", "roleRef: {" + role + "}"); };
  EXPECT_THAT(doubts(binding("kind: Role, name: view")), ElementsAre(HasSubstr("its Role view is not among")));
  EXPECT_THAT(doubts(binding("kind: ClusterRole, name: web") + object("Role", "rules: []")), ElementsAre(HasSubstr("ClusterRole web")));
  EXPECT_THAT(doubts(binding("kind: Role, name: web") + object("Role", "rules: []")), IsEmpty());
  EXPECT_THAT(doubts(binding("kind: ClusterRole, name: web") + object("ClusterRole", "rules: []")), IsEmpty());
  EXPECT_THAT(doubts(binding("kind: ClusterRole, name: view")), IsEmpty());
}

}  // namespace
}  // namespace skidpad::scenario::manifest_doubts_test
