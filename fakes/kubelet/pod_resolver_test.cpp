#include "fakes/kubelet/pod_resolver.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/yaml.hpp"

namespace skidpad::fakes::kubelet {

TEST(PodResolver, FollowsPolicyAndConfiguration) {
  const std::string cluster = "search shop.svc.k svc.k k\nnameserver 10.96.0.10\noptions ";
  const std::pair<std::string, std::string> cases[] = {
      {"", cluster + "ndots:5\n"},
      {"hostNetwork: true", ""},
      {"dnsPolicy: Default", ""},
      {"hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet", cluster + "ndots:5\n"},
      {"dnsConfig: {options: [{name: ndots, value: '2'}, {name: use-vc}]}", cluster + "ndots:2 use-vc\n"},
      {"dnsPolicy: None, dnsConfig: {nameservers: [10.96.0.9], searches: [a, b]}", "search a b\nnameserver 10.96.0.9\n"}};
  for (const auto& [spec, expected] : cases) {
    EXPECT_EQ(pod_resolver_configuration(runtime::parse_yaml("{metadata: {namespace: shop}, spec: {" + spec + "}}").value(),
                                         {{"10.96.0.10"}, "k"}),
              expected)
        << spec;
  }
}

}  // namespace skidpad::fakes::kubelet
