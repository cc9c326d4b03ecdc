// Custom resources whose versions a webhook converts: written and read in both, listed, watched and deleted; and what happens without it.
#include <gtest/gtest.h>

#include "fakes/kube_apiserver/testing/hook_server.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::Runtime;
using runtime::Task;
using testing::ApiWorld;

constexpr const char* first_version = "/apis/example.com/v1/namespaces/default/boxes";
constexpr const char* second_version = "/apis/example.com/v2/namespaces/default/boxes";

Task<runtime::HttpResponse> send_json(Runtime& runtime, std::string method, std::string target, Json body) {
  const char* type = method == "PATCH" ? "application/merge-patch+json" : "application/json";
  co_return co_await testing::send(runtime,
                                   testing::request_to_api(std::move(method), std::move(target), body.is_null() ? "" : body.dump(), type));
}

/// v1 has {"spec":{"size":"2x3"}}, v2 {"spec":{"width":2,"height":3}}. About boxes called "odd" it does not say in which version it
/// answers.
Task<void> convert_boxes(const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
  const Json review = Json::parse(request.body);
  const Json& asked = review["request"];
  Json converted = asked["objects"];
  for (Json& box : converted) {
    box["apiVersion"] = asked["desiredAPIVersion"];
    Json& spec = box["spec"];
    if (spec.contains("size")) {
      const std::string size = spec["size"];
      const std::size_t cross = size.find('x');
      spec = {{"width", std::stoi(size.substr(0, cross))}, {"height", std::stoi(size.substr(cross + 1))}};
    } else {
      spec = {{"size", spec["width"].dump() + "x" + spec["height"].dump()}};
    }
    box["metadata"]["labels"]["converted"] = "yes";
    box["metadata"]["resourceVersion"] = "1";  // none of its business
  }
  runtime::HttpResponse answer;
  answer.headers.add("Content-Type", "application/json");
  const Json response = {{"uid", asked["uid"]}, {"convertedObjects", converted}, {"result", {{"status", "Success"}}}};
  const char* version = converted[0]["metadata"]["name"] == "odd" ? "" : "apiextensions.k8s.io/v1";
  answer.body = Json{{"apiVersion", version}, {"kind", "ConversionReview"}, {"response", response}}.dump();
  (void)co_await responder.send(std::move(answer));
}

Json version_of_boxes(const std::string& name, bool stored, const Json& fields) {
  const Json spec = {{"type", "object"}, {"properties", fields}};
  return {{"name", name},
          {"served", true},
          {"storage", stored},
          {"schema", {{"openAPIV3Schema", {{"type", "object"}, {"properties", {{"spec", spec}}}}}}}};
}

Json definition_of_boxes() {
  const Json text = {{"size", {{"type", "string"}}}};
  const Json numbers = {{"width", {{"type", "integer"}}}, {"height", {{"type", "integer"}}}};
  const Json webhook = {{"clientConfig", {{"url", "https://10.0.0.2:9443/convert"}, {"caBundle", testing::hook_authority()}}},
                        {"conversionReviewVersions", {"v1"}}};
  return {{"metadata", {{"name", "boxes.example.com"}}},
          {"spec",
           {{"group", "example.com"},
            {"scope", "Namespaced"},
            {"names", {{"plural", "boxes"}, {"kind", "Box"}}},
            {"conversion", {{"strategy", "Webhook"}, {"webhook", webhook}}},
            {"versions", Json::array({version_of_boxes("v1", true, text), version_of_boxes("v2", false, numbers)})}}}};
}

Task<void> ask_for_both_versions(Runtime& runtime, runtime::KeyPair pair) {
  testing::HookServer hooks(runtime, pair, convert_boxes);
  Json definition = definition_of_boxes();
  EXPECT_EQ((co_await send_json(runtime, "POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition)).status, 201);
  co_await runtime.sleep_for(std::chrono::seconds(10));  // until it is served

  Json made = {{"apiVersion", "example.com/v2"}, {"kind", "Box"}, {"metadata", {{"name", "a"}}}, {"spec", {{"width", 2}, {"height", 3}}}};
  runtime::HttpResponse answer = co_await send_json(runtime, "POST", second_version, made);
  EXPECT_EQ(answer.status, 201) << answer.body;
  Json box = Json::parse(answer.body);
  EXPECT_EQ(box["spec"], made["spec"]);
  const Json uid = box["metadata"]["uid"];
  box = Json::parse((co_await send_json(runtime, "GET", std::string(first_version) + "/a", Json())).body);
  EXPECT_EQ(box["spec"], Json({{"size", "2x3"}}));
  EXPECT_EQ(box["metadata"]["uid"], uid);
  EXPECT_EQ(box["metadata"]["labels"]["converted"], "yes");
  EXPECT_NE(box["metadata"]["resourceVersion"], "1");

  Json wider = {{"spec", {{"width", 4}}}};
  answer = co_await send_json(runtime, "PATCH", std::string(second_version) + "/a", wider);
  EXPECT_EQ(answer.status, 200) << answer.body;
  box = Json::parse((co_await send_json(runtime, "GET", std::string(first_version) + "/a", Json())).body);
  EXPECT_EQ(box["spec"], Json({{"size", "4x3"}}));
  const Json list = Json::parse((co_await send_json(runtime, "GET", second_version, Json())).body);
  EXPECT_EQ(list["items"][0]["spec"], Json({{"width", 4}, {"height", 3}}));
  answer = co_await send_json(runtime, "GET", std::string(second_version) + "?watch=true&timeoutSeconds=1", Json());
  EXPECT_NE(answer.body.find("\"width\":4"), std::string::npos) << answer.body;

  Json odd = {{"apiVersion", "example.com/v1"}, {"kind", "Box"}, {"metadata", {{"name", "odd"}}}, {"spec", {{"size", "1x1"}}}};
  EXPECT_EQ((co_await send_json(runtime, "POST", first_version, odd)).status, 201);
  answer = co_await send_json(runtime, "GET", std::string(second_version) + "/odd", Json());
  EXPECT_EQ(runtime::text_at(Json::parse(answer.body), {"message"}),
            "conversion webhook for example.com/v1, Kind=Box failed: expected webhook response of apiextensions.k8s.io/v1, "
            "Kind=ConversionReview, got /, Kind=ConversionReview");

  co_await hooks.stop();
  answer = co_await send_json(runtime, "GET", std::string(second_version) + "/a", Json());
  EXPECT_EQ(answer.status, 500);
  const std::string refusal =
      "conversion webhook for example.com/v1, Kind=Box failed: Post \"https://10.0.0.2:9443/convert?timeout=30s\": ";
  EXPECT_EQ(runtime::text_at(Json::parse(answer.body), {"message"}).substr(0, refusal.size()), refusal);
  EXPECT_EQ((co_await send_json(runtime, "GET", std::string(first_version) + "/a", Json())).status, 200);  // as it is stored
}

TEST(ConversionWebhooks, TurnCustomResourcesIntoTheVersionThatIsAskedFor) {
  ApiWorld world;
  const runtime::KeyPair pair = testing::make_hook_certificate(world);
  const bool ended = world.run([&pair](Runtime& runtime) { return ask_for_both_versions(runtime, pair); });
  EXPECT_TRUE(ended);
}

}  // namespace
}  // namespace skidpad::fakes::kube_apiserver
