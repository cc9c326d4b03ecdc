#include "harness/client/url.hpp"

#include <gtest/gtest.h>

namespace skidpad::client {
namespace {

TEST(Url, GivesItsParts) {
  struct Case {
    std::string_view url, address, host, target;
    int port;
    bool tls;
  };
  const Case cases[] = {
      {"https://10.0.0.1:6443", "10.0.0.1", "10.0.0.1:6443", "", 6443, true},
      {"https://rancher.example/k8s/clusters/c-m-1234", "rancher.example", "rancher.example", "/k8s/clusters/c-m-1234", 443, true},
      {"http://localhost/?a=b", "localhost", "localhost", "/?a=b", 80, false},
      {"http://store?uploads", "store", "store", "?uploads", 80, false},
      {"https://[::1]:6443/", "::1", "[::1]:6443", "/", 6443, true},
      {"https://[fd00::7]", "fd00::7", "[fd00::7]", "", 443, true},
  };
  for (const Case& it : cases) {
    auto parts = parse_url(it.url);
    ASSERT_TRUE(parts) << it.url;
    EXPECT_EQ(parts.value().at.address, it.address);
    EXPECT_EQ(parts.value().host, it.host);
    EXPECT_EQ(parts.value().target, it.target);
    EXPECT_EQ(parts.value().at.port, it.port);
    EXPECT_EQ(parts.value().tls, it.tls);
  }
}

TEST(Url, IsRefusedWithTheCause) {
  for (const auto& [url, says] : {std::pair{"10.0.0.1:6443", "neither https:// nor http://"},
                                  {"https://", "no host"},
                                  {"https://:6443", "no host"},
                                  {"https://a:b", "no valid port"},
                                  {"https://a:0", "no valid port"},
                                  {"https://a:70000", "no valid port"}}) {
    const auto parts = parse_url(url);
    ASSERT_FALSE(parts) << url;
    EXPECT_NE(parts.error().message.find(says), std::string::npos) << parts.error().message;
  }
}

}  // namespace
}  // namespace skidpad::client
