// What watchers can still be told: the latest events, as far as the memory for them goes.
#include <gtest/gtest.h>

#include "fakes/kube_apiserver/storage/store.hpp"
#include "fakes/kube_apiserver/testing/api_world.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::Runtime;
using runtime::Task;
using testing::ApiWorld;

constexpr const char* big_maps = "/api/v1/namespaces/default/configmaps";

Task<std::string> watch_from(Runtime& runtime, std::string version) {
  const auto answer = co_await testing::send(
      runtime, testing::request_to_api("GET", std::string(big_maps) + "?watch=true&timeoutSeconds=1&resourceVersion=" + version));
  co_return answer.body;
}

TEST(History, HoldsFewerChangesOfBigObjects) {
  ApiWorld world;
  const bool ended = world.run([](Runtime& runtime) -> Task<void> {
    const std::string empty = R"({"metadata":{"name":"big"}})";
    const auto made = co_await testing::send(runtime, testing::request_to_api("POST", big_maps, empty));
    EXPECT_EQ(made.status, 201) << made.body;
    std::vector<std::string> versions = {runtime::text_at(Json::parse(made.body, nullptr, false), {"metadata", "resourceVersion"})};
    constexpr std::size_t size_bytes = 900'000;
    for (std::size_t written = 0; written <= EventStream::history_bytes_max; written += size_bytes) {
      const std::string full =
          R"({"metadata":{"name":"big"},"data":{"a":")" + std::string(size_bytes, static_cast<char>('a' + versions.size() % 26)) + "\"}}";
      const auto changed = co_await testing::send(runtime, testing::request_to_api("PUT", std::string(big_maps) + "/big", full));
      EXPECT_EQ(changed.status, 200) << changed.body.substr(0, 300);
      versions.push_back(runtime::text_at(Json::parse(changed.body, nullptr, false), {"metadata", "resourceVersion"}));
    }
    const std::string all = co_await watch_from(runtime, versions.front());
    EXPECT_NE(all.find("too old resource version"), std::string::npos) << all.substr(0, 300);
    const std::string last = co_await watch_from(runtime, versions[versions.size() - 2]);
    EXPECT_NE(last.find("\"type\":\"MODIFIED\""), std::string::npos) << last.substr(0, 300);
  });
  EXPECT_TRUE(ended);
}

}  // namespace
}  // namespace skidpad::fakes::kube_apiserver
