#include "harness/cluster/proxy_routing.hpp"

#include <gtest/gtest.h>

namespace skidpad::cluster::proxy_routing_test {

const ProxyAccess proxy{{"192.0.2.1", 4000}, "authority"};

Json example() {
  return Json::parse(R"({"spec": {"template": {"metadata": {"labels": {"app": "a"}}, "spec": {"containers": [{"name": "plain"},
    {"name": "particular", "env": [{"name": "KUBERNETES_SERVICE_HOST", "value": "api"}, {"name": "B", "value": "b"}],
     "volumeMounts": [{"name": "own", "mountPath": "/var/run/secrets/kubernetes.io/serviceaccount/"}]}]}}}})");
}

Json& container(Json& deployment, std::size_t index) { return deployment["spec"]["template"]["spec"]["containers"][index]; }

TEST(ProxyRouting, IsUndoneExactlyAndKeepsWhatOthersChanged) {
  Json routed = example(), expected = example();
  route_through_proxy(routed, {{"192.0.2.9", 1}, "of a killed run", "10.96.0.9"}, true);
  route_through_proxy(routed, proxy, true);
  EXPECT_EQ(proxy_of(routed), "192.0.2.1:4000");
  EXPECT_EQ(container(routed, 1)["env"][0]["value"], "192.0.2.1");
  EXPECT_EQ(container(routed, 1)["volumeMounts"], container(routed, 0)["volumeMounts"]);
  container(routed, 0)["image"] = container(expected, 0)["image"] = "newer";
  EXPECT_TRUE(remove_proxy_route(routed));
  EXPECT_EQ(routed, expected);
  EXPECT_FALSE(remove_proxy_route(routed));
}

TEST(ProxyRouting, GivesNoTokenToAContainerThatHadNone) {
  Json routed = example(), before = example();
  route_through_proxy(routed, proxy, false);
  EXPECT_EQ(container(routed, 0), container(before, 0));
  EXPECT_NE(container(routed, 1), container(before, 1));
}

TEST(ProxyRouting, LeavesAMalformedDeploymentForTheApiToRefuse) {
  for (const char* place : {"/spec", "/spec/template/metadata/annotations", "/spec/template/spec/volumes",
                            "/spec/template/spec/containers/0", "/spec/template/spec/containers/0/env"}) {
    Json malformed = example();
    malformed[Json::json_pointer(place)] = "text";
    route_through_proxy(malformed, proxy, true);
    EXPECT_EQ(malformed[Json::json_pointer(place)], "text") << place;
  }
}

TEST(ProxyRouting, ByNameLetsInitContainersTrustTheProxyAndRoutesSidecars) {
  const Json before =
      Json::parse(R"({"spec": {"template": {"metadata": {}, "spec": {"containers": [{"name": "a"}], "hostAliases": [{"ip": "192.0.2.7"}],
      "initContainers": [{"name": "once"}, {"name": "sidecar", "restartPolicy": "Always"}]}}}})");
  Json routed = before;
  route_through_proxy(routed, {proxy.at, proxy.ca_pem, "10.96.0.9"}, true);
  const Json pod = routed["spec"]["template"]["spec"];
  EXPECT_EQ(pod["hostAliases"][1]["hostnames"], Json(api_service_names()));
  for (const Json& container : pod["initContainers"]) {
    EXPECT_EQ(container["volumeMounts"], pod["containers"][0]["volumeMounts"]);
    EXPECT_EQ(container.contains("env"), container["name"] == "sidecar");
  }
  EXPECT_TRUE(remove_proxy_route(routed));
  EXPECT_EQ(routed, before);
}

}  // namespace skidpad::cluster::proxy_routing_test
