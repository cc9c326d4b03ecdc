#include "harness/client/proxy.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/http/http.hpp"

namespace skidpad::client {
namespace {

TEST(ProxyUrl, HasTheDefaultPortOfItsScheme) {
  for (const auto& [url, at] :
       {std::pair("http://p", "p:80"), {"https://p/", "p:443"}, {"socks5://me@p", "p:1080"}, {"socks5://p:80", "p:80"}}) {
    EXPECT_EQ(to_text(parse_proxy_url(url).value().at), at);
  }
}

TEST(ProxyUrl, IsRefusedWithoutShowingThePassword) {
  for (const char* url : {"me:secret@p", "ftp://me:secret@p", "http://me:secret@", "http://me:secret@p:0", "http://me:secret%@p",
                          "http://me:secret@p\r\nq"}) {
    const auto proxy = parse_proxy_url(url);
    ASSERT_FALSE(proxy) << url;
    EXPECT_EQ(proxy.error().message.find("secret"), std::string::npos);
  }
}

TEST(ProxyUrl, KeepsAnyPassword) {
  runtime::Random random(1);
  std::string password;
  for (int size = 0; size < 255; ++size, password += static_cast<char>(random.below(256))) {
    EXPECT_EQ(parse_proxy_url("socks5://me:" + runtime::percent_encode(password) + "@p").value().password, password);
  }
}

}  // namespace
}  // namespace skidpad::client
