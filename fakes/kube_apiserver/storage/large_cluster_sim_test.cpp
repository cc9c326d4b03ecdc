// With more than 100 nodes, lists and watches come from indexes, and say the same.
#include <gtest/gtest.h>

#include "fakes/kube_apiserver/testing/api_world.hpp"

namespace skidpad::fakes::kube_apiserver::large_cluster_sim_test {

using runtime::Runtime;
using runtime::Task;
using runtime::text_at;

const std::string pods = "/api/v1/namespaces/default/pods";

Task<std::string> call(Runtime& runtime, std::string method, std::string target, std::string body = "") {
  const auto answer = co_await testing::send(runtime, testing::request_to_api(method, target, body));
  EXPECT_LT(answer.status, 300) << answer.body;
  co_return answer.body;
}

std::string named(const std::string& name) { return R"({"metadata":{"name":")" + name + R"("}})"; }
std::string pod(const std::string& name, const std::string& node) {
  return R"({"metadata":{"name":")" + name + R"("},"spec":{"nodeName":")" + node + R"(","containers":[{"name":"c","image":"i"}]}})";
}

std::string names_in(const std::string& text) {
  const Json list = Json::parse(text);
  std::string names;
  for (const Json& item : list["items"]) names += text_at(item, {"metadata", "name"});
  return names;
}

Task<void> change_pods(Runtime& runtime) {
  co_await runtime.sleep_for(std::chrono::seconds(1));
  co_await call(runtime, "POST", pods, pod("d", "n2"));
  co_await call(runtime, "POST", pods, pod("e", "n1"));
  co_await call(runtime, "DELETE", pods + "/b?gracePeriodSeconds=0");
}

Task<void> list_and_watch(Runtime& runtime) {
  for (int i = 0; i <= 100; ++i) co_await call(runtime, "POST", "/api/v1/nodes", named("n" + std::to_string(i)));
  co_await call(runtime, "POST", "/api/v1/namespaces/default/serviceaccounts", named("default"));
  co_await call(runtime, "POST", pods, pod("a", "n1"));
  co_await call(runtime, "POST", pods, pod("b", "n1"));
  co_await call(runtime, "POST", pods, pod("c", "n2"));
  const std::string of_node = pods + "?fieldSelector=spec.nodeName%3Dn1";
  const std::string before = co_await call(runtime, "GET", of_node);
  const std::string page = co_await call(runtime, "GET", pods + "?limit=1");
  const std::string token = text_at(Json::parse(page), {"metadata", "continue"});
  runtime::TaskGroup others(runtime.stop());
  others.spawn("changes", change_pods(runtime));
  const std::string watched = co_await call(runtime, "GET", of_node + "&watch=true&timeoutSeconds=3");
  const std::string after = co_await call(runtime, "GET", of_node);
  const std::string rest = co_await call(runtime, "GET", pods + "?continue=" + token);
  const std::string node = co_await call(runtime, "GET", "/api/v1/nodes?fieldSelector=metadata.name%3Dn1");
  EXPECT_EQ(names_in(before), "ab");
  EXPECT_EQ(names_in(after), "ae");
  EXPECT_EQ(names_in(rest), "bc");
  EXPECT_EQ(names_in(node), "n1");
  EXPECT_NE(watched.find(R"("name":"e")"), std::string::npos);
  EXPECT_NE(watched.find("DELETED"), std::string::npos);
  EXPECT_EQ(watched.find(R"("name":"d")"), std::string::npos);
}

TEST(LargeCluster, ListsPagesAndWatchesOfOneNodeAreExact) { EXPECT_TRUE(testing::ApiWorld().run(list_and_watch)); }

}  // namespace skidpad::fakes::kube_apiserver::large_cluster_sim_test
