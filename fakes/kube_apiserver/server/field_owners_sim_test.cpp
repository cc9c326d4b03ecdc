// Whose fields are whose over several writes, where the recorded cases do not reach.
#include <gtest/gtest.h>

#include "fakes/kube_apiserver/testing/api_world.hpp"
#include "harness/client/kubernetes/object.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::Runtime;
using runtime::Task;
using runtime::text_at;
using testing::ApiWorld;

constexpr const char* last_applied = client::last_applied_annotation;

Task<runtime::HttpResponse> send(Runtime& runtime, std::string method, std::string target, std::string type, Json body) {
  return testing::send(runtime, testing::request_to_api(std::move(method), "/api/v1/namespaces/default/configmaps" + target, body.dump(), std::move(type)));
}

Json config_map(const std::string& value) { return {{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"metadata", {{"name", "a"}}}, {"data", {{"k", value}}}}; }

TEST(FieldOwners, KubectlTakesOverWhatItAppliedFromItsOwnSide) {
  ApiWorld world;
  const bool ended = world.run([](Runtime& runtime) -> Task<void> {
    Json first = config_map("1");
    first["metadata"]["annotations"][last_applied] = config_map("1").dump();
    EXPECT_EQ((co_await send(runtime, "POST", "?fieldManager=kubectl-client-side-apply", "application/json", first)).status, 201);
    const std::string apply = "application/apply-patch+yaml";
    EXPECT_EQ((co_await send(runtime, "PATCH", "/a?fieldManager=other", apply, config_map("2"))).status, 409);
    const runtime::HttpResponse taken = co_await send(runtime, "PATCH", "/a?fieldManager=kubectl", apply, config_map("2"));
    EXPECT_EQ(taken.status, 200);
    const Json now = Json::parse(taken.body);
    EXPECT_EQ(now["data"]["k"], "2");
    EXPECT_EQ(text_at(now, {"metadata", "annotations", last_applied}), config_map("2").dump() + "\n");
    const Json changed = {{"data", {{"k", "3"}}}};
    EXPECT_EQ((co_await send(runtime, "PATCH", "/a?fieldManager=editor", "application/merge-patch+json", changed)).status, 200);
    EXPECT_EQ((co_await send(runtime, "PATCH", "/a?fieldManager=kubectl", apply, config_map("4"))).status, 409) << "somebody has changed it since";
  });
  EXPECT_TRUE(ended);
}

TEST(FieldOwners, KeepTheirTimeWhenTheyOnlyRemoveAField) {
  ApiWorld world;
  const bool ended = world.run([](Runtime& runtime) -> Task<void> {
    Json larger = config_map("1");
    larger["data"]["more"] = "2";
    const auto first = co_await send(runtime, "POST", "?fieldManager=a", "application/json", larger);
    co_await runtime.sleep_for(std::chrono::seconds(2));
    const auto second = co_await send(runtime, "PUT", "/a?fieldManager=a", "application/json", config_map("1"));
    const Json::json_pointer time("/metadata/managedFields/0/time");
    EXPECT_EQ(Json::parse(second.body).at(time), Json::parse(first.body).at(time));
  });
  EXPECT_TRUE(ended);
}

TEST(FieldOwners, ManyUpdatersBecomeOneAndClearedOnesStayAway) {
  ApiWorld world;
  const bool ended = world.run([](Runtime& runtime) -> Task<void> {
    Json object = config_map("0");
    EXPECT_EQ((co_await send(runtime, "POST", "?fieldManager=m0", "application/json", object)).status, 201);
    runtime::HttpResponse last;
    for (int i = 1; i <= 12; ++i) {
      const Json more = {{"data", {{"k" + std::to_string(i), "x"}}}};
      last = co_await send(runtime, "PATCH", "/a?fieldManager=m" + std::to_string(i), "application/merge-patch+json", more);
      co_await runtime.sleep_for(std::chrono::seconds(2));
    }
    const Json managers = Json::parse(last.body)["metadata"]["managedFields"];
    EXPECT_EQ(managers.size(), 10U);
    EXPECT_EQ(managers[0]["manager"], "ancient-changes");
    EXPECT_TRUE(managers[0]["fieldsV1"]["f:data"].contains("f:k3"));
    const Json clear = {{"metadata", {{"managedFields", Json::array({Json::object()})}}}};
    EXPECT_EQ((co_await send(runtime, "PATCH", "/a?fieldManager=m", "application/merge-patch+json", clear)).status, 200);
    const Json change = {{"data", {{"k", "y"}}}};
    last = co_await send(runtime, "PATCH", "/a?fieldManager=m", "application/merge-patch+json", change);
    EXPECT_FALSE(Json::parse(last.body)["metadata"].contains("managedFields"));
    last = co_await send(runtime, "PATCH", "/a?fieldManager=m&force=true", "application/apply-patch+yaml", config_map("z"));
    EXPECT_EQ(last.status, 200) << last.body;
    const Json applied = Json::parse(last.body);
    std::vector<std::string> names;
    for (const Json& manager : applied["metadata"]["managedFields"]) names.push_back(manager["manager"]);
    EXPECT_EQ(names, (std::vector<std::string>{"m", "before-first-apply"}));
  });
  EXPECT_TRUE(ended);
}

}  // namespace
}  // namespace skidpad::fakes::kube_apiserver
