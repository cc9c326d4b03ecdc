// Documents that kubectl keeps on its disk, and what it asks to learn whether they are still right. As a real kube-apiserver v1.32.13
// answers.
#include <gtest/gtest.h>

#include "fakes/kube_apiserver/testing/api_world.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::Runtime;
using runtime::Task;
using testing::ApiWorld;

Task<runtime::HttpResponse> get(Runtime& runtime, std::string path, std::string known, std::string accept) {
  runtime::HttpRequest request = testing::request_to_api("GET", path);
  if (!accept.empty()) request.headers.add("Accept", accept);
  if (!known.empty()) request.headers.add("If-None-Match", known);
  co_return co_await testing::send(runtime, std::move(request));
}

TEST(DocumentTags, SpareClientsWhatTheyHave) {
  ApiWorld world;
  const bool ended = world.run([](Runtime& runtime) -> Task<void> {
    const std::pair<const char*, const char*> documents[] = {
        {"/apis", "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"},
        {"/openapi/v2", ""},
        {"/openapi/v3/apis/apps/v1", ""}};
    for (const auto& [path, accept] : documents) {
      const auto first = co_await get(runtime, path, "", accept);
      const std::string tag(first.headers.get("Etag"));
      EXPECT_EQ(first.status, 200) << path;
      EXPECT_FALSE(tag.empty()) << path;
      const auto again = co_await get(runtime, path, tag, accept);
      EXPECT_EQ(again.status, 304) << path;
      EXPECT_EQ(again.body, "") << path;
      const auto changed = co_await get(runtime, path, "\"0\"", accept);
      EXPECT_EQ(changed.status, 200) << path;
    }
  });
  EXPECT_TRUE(ended);
}

TEST(DocumentTags, AddressesWithAHashNeverChange) {
  ApiWorld world;
  const bool ended = world.run([](Runtime& runtime) -> Task<void> {
    const auto index = co_await get(runtime, "/openapi/v3", "", "");
    const std::string address = runtime::text_at(Json::parse(index.body, nullptr, false), {"paths", "apis/apps/v1", "serverRelativeURL"});
    const auto document = co_await get(runtime, address, "", "");
    EXPECT_EQ(document.status, 200) << address;
    EXPECT_EQ(document.headers.get("Cache-Control"), "public, immutable");
    EXPECT_EQ(document.headers.get("Expires"), "Fri, 01 Jan 2027 00:00:00 UTC");
    const auto older = co_await get(runtime, "/openapi/v3/apis/apps/v1?hash=0", "", "");
    EXPECT_EQ(older.status, 301);
    EXPECT_EQ(older.headers.get("Location"), address);
  });
  EXPECT_TRUE(ended);
}

}  // namespace
}  // namespace skidpad::fakes::kube_apiserver
