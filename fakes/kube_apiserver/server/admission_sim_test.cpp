// Admission policies and webhooks, asked over the wire: what they let pass, change, warn of and refuse, and in which words.
#include <gtest/gtest.h>

#include "fakes/kube_apiserver/testing/admission_requests.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::Runtime;
using runtime::Task;
using testing::ApiWorld;
using testing::ask;
using testing::registration;
using testing::Reply;

constexpr const char* maps = "/api/v1/namespaces/default/configmaps";

Json map_named(const std::string& name, const Json& data) { return {{"metadata", {{"name", name}}}, {"data", data}}; }
Json config_map_rules(const Json& operations) { return testing::rules_for("", "v1", "configmaps", operations); }

TEST(AdmissionPolicies, RefuseAndWarnInTheRealServersWords) {
  ApiWorld world;
  const bool ended = world.run([](Runtime& runtime) -> Task<void> {
    Json policy = {{"metadata", {{"name", "small"}}},
                   {"spec",
                    {{"paramKind", {{"apiVersion", "v1"}, {"kind", "ConfigMap"}}},
                     {"matchConstraints", {{"resourceRules", config_map_rules({"CREATE", "UPDATE", "DELETE"})}}},
                     {"matchConditions", Json::array({{{"name", "not-the-limits"}, {"expression", "request.name != 'limits'"}}})},
                     {"variables", Json::array({{{"name", "count"}, {"expression", "object == null ? 0 : has(object.data) ? size(object.data) : 0"}}})},
                     {"validations", Json::array({{{"expression", "variables.count <= int(params.data.most)"}, {"messageExpression", "'%d entries, at most %s'.format([variables.count, params.data.most])"}},
                                                  {{"expression", "request.operation != 'DELETE' || oldObject.metadata.name != 'kept'"}, {"message", "kept for ever"}, {"reason", "Forbidden"}}})}}}};
    Json binding = {{"metadata", {{"name", "everywhere"}}},
                    {"spec", {{"policyName", "small"}, {"validationActions", {"Deny", "Audit"}}, {"paramRef", {{"name", "limits"}, {"namespace", "default"}, {"parameterNotFoundAction", "Deny"}}}}}};
    Json limits = {{"most", "2"}};
    Json limit_map = map_named("limits", limits);
    EXPECT_EQ((co_await ask(runtime, "POST", maps, limit_map)).status, 201);
    EXPECT_EQ((co_await ask(runtime, "POST", std::string(registration) + "validatingadmissionpolicies", policy)).status, 201);
    EXPECT_EQ((co_await ask(runtime, "POST", std::string(registration) + "validatingadmissionpolicybindings", binding)).status, 201);
    Json one = {{"a", "1"}};
    Json three = {{"a", "1"}, {"b", "2"}, {"c", "3"}};
    Json small = map_named("small", one);
    EXPECT_EQ((co_await ask(runtime, "POST", maps, small)).status, 201);
    Json big = map_named("big", three);
    Reply reply = co_await ask(runtime, "POST", maps, big);
    EXPECT_EQ(reply.status, 422);
    EXPECT_EQ(reply.body["reason"], "Invalid");
    EXPECT_EQ(reply.message(), "configmaps \"big\" is forbidden: ValidatingAdmissionPolicy 'small' with binding 'everywhere' denied request: 3 entries, at most 2");
    Json grown = {{"data", three}};
    EXPECT_EQ((co_await ask(runtime, "PATCH", std::string(maps) + "/small", grown)).status, 422);
    Json kept = map_named("kept", one);
    EXPECT_EQ((co_await ask(runtime, "POST", maps, kept)).status, 201);
    reply = co_await ask(runtime, "DELETE", std::string(maps) + "/kept", Json());
    EXPECT_EQ(reply.status, 403);
    EXPECT_EQ(reply.message(), "configmaps \"kept\" is forbidden: ValidatingAdmissionPolicy 'small' with binding 'everywhere' denied request: kept for ever");
    Json warn = {{"spec", {{"validationActions", {"Warn"}}}}};
    EXPECT_EQ((co_await ask(runtime, "PATCH", std::string(registration) + "validatingadmissionpolicybindings/everywhere", warn)).status, 200);
    reply = co_await ask(runtime, "POST", maps, big);
    EXPECT_EQ(reply.status, 201);
    EXPECT_EQ(reply.warning, "299 - \"Validation failed for ValidatingAdmissionPolicy 'small' with binding 'everywhere': 3 entries, at most 2\"");
    Json deny = {{"spec", {{"validationActions", {"Deny"}}}}};
    EXPECT_EQ((co_await ask(runtime, "PATCH", std::string(registration) + "validatingadmissionpolicybindings/everywhere", deny)).status, 200);
    EXPECT_EQ((co_await ask(runtime, "DELETE", std::string(maps) + "/limits", Json())).status, 200);
    Json late = map_named("late", one);
    reply = co_await ask(runtime, "POST", maps, late);
    EXPECT_EQ(reply.message(), "configmaps \"late\" is forbidden: ValidatingAdmissionPolicy 'small' with binding 'everywhere' denied request: failed to configure binding: "
                               "no params found for policy binding with `Deny` parameterNotFoundAction");
  });
  EXPECT_TRUE(ended);
}

/// Answers reviews: marks what it is asked to mark, refuses what is called "refused".
Task<void> answer_review(const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
  const Json review = Json::parse(request.body);
  const Json& asked = review["request"];
  Json response = {{"uid", asked["uid"]}, {"allowed", true}};
  if (request.target.compare(0, 5, "/mark") == 0) {
    const Json patch = Json::array({{{"op", "add"}, {"path", "/data/marked"}, {"value", asked["operation"]}}});
    response["patchType"] = "JSONPatch";
    response["patch"] = runtime::base64_encode(patch.dump());
  } else if (request.target.compare(0, 6, "/patch") == 0) {  // as the name of the object says: what, and with which type
    const std::string name = asked["name"];
    if (name != "typed") response["patch"] = runtime::base64_encode(asked["object"]["data"]["patch"].get<std::string>());
    if (name != "untyped") response["patchType"] = "JSONPatch";
  } else if (request.target.compare(0, 5, "/tell") == 0) {
    response["allowed"] = false;
    response["status"] = {{"code", 422}, {"details", {{"causes", Json::array({{{"field", "x"}, {"message", "y"}}})}}}};
    response["status"]["message"] = asked["operation"].get<std::string>() + " " + asked["resource"]["resource"].get<std::string>() + "/" + asked["subResource"].get<std::string>() + " " + asked["kind"]["kind"].get<std::string>();
  } else if (asked["name"] == "refused") {
    response["allowed"] = false;
    response["status"] = {{"code", 403}, {"message", "not this name"}};
    response["warnings"] = {"think again"};
  }
  runtime::HttpResponse answer;
  answer.headers.add("Content-Type", "application/json");
  answer.body = Json{{"apiVersion", "admission.k8s.io/v1"}, {"kind", "AdmissionReview"}, {"response", response}}.dump();
  (void)co_await responder.send(std::move(answer));
}

Json map_hook(const std::string& name, const std::string& url, const std::string& policy) { return testing::hook_at(name, url, config_map_rules({"CREATE", "UPDATE"}), policy); }

TEST(AdmissionWebhooks, ChangeAndRefuseAndTheirFailureCountsAsTheirPolicySays) {
  ApiWorld world;
  const runtime::KeyPair pair = testing::make_hook_certificate(world);
  const bool ended = world.run([&](Runtime& runtime) -> Task<void> {
    testing::HookServer hooks(runtime, pair, answer_review);
    Json mutating = {{"metadata", {{"name", "m"}}}, {"webhooks", Json::array({map_hook("mark.example.com", "https://10.0.0.2:9443/mark", "Fail"), map_hook("lost.example.com", "https://10.0.0.2:9444/", "Ignore")})}};
    Json validating = {{"metadata", {{"name", "v"}}}, {"webhooks", Json::array({map_hook("refuse.example.com", "https://10.0.0.2:9443/refuse", "Fail")})}};
    EXPECT_EQ((co_await ask(runtime, "POST", std::string(registration) + "mutatingwebhookconfigurations", mutating)).status, 201);
    EXPECT_EQ((co_await ask(runtime, "POST", std::string(registration) + "validatingwebhookconfigurations", validating)).status, 201);
    Json data = {{"a", "1"}};
    Json good = map_named("good", data);
    Reply reply = co_await ask(runtime, "POST", maps, good);
    EXPECT_EQ(reply.status, 201);
    EXPECT_EQ(reply.body["data"]["marked"], "CREATE");
    Json change = {{"data", {{"a", "2"}}}};
    reply = co_await ask(runtime, "PATCH", std::string(maps) + "/good", change);
    EXPECT_EQ(reply.status, 200);
    EXPECT_EQ(reply.body["data"]["marked"], "UPDATE");
    Json bad = map_named("refused", data);
    reply = co_await ask(runtime, "POST", maps, bad);
    EXPECT_EQ(reply.status, 403);
    EXPECT_EQ(reply.message(), "admission webhook \"refuse.example.com\" denied the request: not this name");
    EXPECT_EQ(reply.warning, "299 - \"think again\"");
    EXPECT_EQ((co_await ask(runtime, "GET", std::string(maps) + "/refused", Json())).status, 404);
    Json strict = {{"webhooks", Json::array({map_hook("lost.example.com", "https://10.0.0.2:9444/", "Fail")})}};
    EXPECT_EQ((co_await ask(runtime, "PATCH", std::string(registration) + "mutatingwebhookconfigurations/m", strict)).status, 200);
    Json other = map_named("other", data);
    reply = co_await ask(runtime, "POST", maps, other);
    EXPECT_EQ(reply.status, 500);
    const std::string expected = "Internal error occurred: failed calling webhook \"lost.example.com\": failed to call webhook: Post \"https://10.0.0.2:9444/?timeout=2s\": ";
    EXPECT_EQ(reply.message().substr(0, expected.size()), expected);
    co_await hooks.stop();
  });
  EXPECT_TRUE(ended);
}

struct Misfit {
  const char* name;
  const char* patch;
  const char* message;
};

TEST(AdmissionWebhooks, FailTheRequestWithAnswersThatDoNotFit) {
  ApiWorld world;
  const runtime::KeyPair pair = testing::make_hook_certificate(world);
  const bool ended = world.run([&](Runtime& runtime) -> Task<void> {
    testing::HookServer hooks(runtime, pair, answer_review);
    const std::string started = "failed calling webhook \"patch.example.com\": received invalid webhook response: ";
    Json mutating = {{"metadata", {{"name", "m"}}}, {"webhooks", Json::array({map_hook("patch.example.com", "https://10.0.0.2:9443/patch", "Fail")})}};
    EXPECT_EQ((co_await ask(runtime, "POST", std::string(registration) + "mutatingwebhookconfigurations", mutating)).status, 201);
    const std::vector<Misfit> misfits = {
        {"add", R"([{"op":"add","path":"/metadata/labels/x","value":"y"}])", "add operation does not apply: doc is missing path: \"/metadata/labels/x\": missing value"},
        {"remove", R"([{"op":"remove","path":"/nope"}])", "error in remove for path: '/nope': Unable to remove nonexistent key: nope: missing value"},
        {"remove-below", R"([{"op":"remove","path":"/a/b"}])", "remove operation does not apply: doc is missing path: \"/a/b\": missing value"},
        {"replace-below", R"([{"op":"replace","path":"/a/b","value":1}])", "replace operation does not apply: doc is missing path: /a/b: missing value"},
        {"test", R"([{"op":"test","path":"/data","value":1}])", "testing value /data failed: test failed"},
        {"unknown", R"([{"op":"foo","path":"/data"}])", "Unexpected kind: foo"},
        {"number", R"([{"op":"add","path":"/data","value":5}])", "json: cannot unmarshal number into Go struct field ConfigMap.data of type map[string]string"},
        {"typed", "", "webhook returned response.patchType but not response.patch"},
        {"untyped", "[]", "webhook returned response.patch but not response.patchType"},
    };
    for (const Misfit& misfit : misfits) {
      Json data = {{"patch", misfit.patch}};
      Json map = map_named(misfit.name, data);
      const Reply reply = co_await ask(runtime, "POST", maps, map);
      const std::string message = std::string(misfit.message).substr(0, 7) == "webhook" ? started + misfit.message : misfit.message;
      EXPECT_EQ(reply.status, 500) << misfit.name;
      EXPECT_EQ(reply.message(), "Internal error occurred: " + message);
    }
    EXPECT_EQ((co_await ask(runtime, "DELETE", std::string(registration) + "mutatingwebhookconfigurations/m", Json())).status, 200);
    Json validating = {{"metadata", {{"name", "v"}}}, {"webhooks", mutating["webhooks"]}};
    EXPECT_EQ((co_await ask(runtime, "POST", std::string(registration) + "validatingwebhookconfigurations", validating)).status, 201);
    Json empty = {{"patch", "[]"}};
    Json map = map_named("judged", empty);
    EXPECT_EQ((co_await ask(runtime, "POST", maps, map)).message(), "Internal error occurred: " + started + "validating webhook may not return response.patch");
    co_await hooks.stop();
  });
  EXPECT_TRUE(ended);
}

TEST(AdmissionWebhooks, JudgeEvictionsBindingsAndTokens) {
  ApiWorld world;
  const runtime::KeyPair pair = testing::make_hook_certificate(world);
  const bool ended = world.run([&](Runtime& runtime) -> Task<void> {
    testing::HookServer hooks(runtime, pair, answer_review);
    const std::string home = "/api/v1/namespaces/default/";
    Json account = {{"metadata", {{"name", "robot"}}}};
    Json pod = {{"metadata", {{"name", "p"}}}, {"spec", {{"serviceAccountName", "robot"}, {"containers", Json::array({{{"name", "c"}, {"image", "i"}}})}}}};
    EXPECT_EQ((co_await ask(runtime, "POST", home + "serviceaccounts", account)).status, 201);
    EXPECT_EQ((co_await ask(runtime, "POST", home + "pods", pod)).status, 201);
    Json hook = map_hook("tell.example.com", "https://10.0.0.2:9443/tell", "Fail");
    hook["rules"] = Json::array({{{"apiGroups", {"*"}}, {"apiVersions", {"*"}}, {"operations", {"*"}}, {"resources", {"*/*"}}}});
    Json validating = {{"metadata", {{"name", "v"}}}, {"webhooks", Json::array({hook})}};
    EXPECT_EQ((co_await ask(runtime, "POST", std::string(registration) + "validatingwebhookconfigurations", validating)).status, 201);
    Json eviction = {{"metadata", {{"name", "p"}}}};
    Json binding = {{"metadata", {{"name", "p"}}}, {"target", {{"kind", "Node"}, {"name", "n"}}}};
    Json token = {{"spec", Json::object()}};
    const std::string denied = "admission webhook \"tell.example.com\" denied the request: ";
    Reply reply = co_await ask(runtime, "POST", home + "pods/p/eviction", eviction);
    EXPECT_EQ(reply.message(), denied + "CREATE pods/eviction Eviction");
    EXPECT_EQ(reply.body["details"]["causes"][0]["field"], "x");
    EXPECT_EQ((co_await ask(runtime, "POST", home + "pods/p/binding", binding)).message(), denied + "CREATE pods/binding Binding");
    EXPECT_EQ((co_await ask(runtime, "POST", home + "serviceaccounts/robot/token", token)).message(), denied + "CREATE serviceaccounts/token TokenRequest");
    validating["webhooks"][0]["rules"][0]["operations"] = {"DELETE"};
    EXPECT_EQ((co_await ask(runtime, "PATCH", std::string(registration) + "validatingwebhookconfigurations/v", validating)).status, 200);
    EXPECT_EQ((co_await ask(runtime, "POST", home + "pods/p/eviction", eviction)).status, 201) << "an eviction is no deletion";
    co_await hooks.stop();
  });
  EXPECT_TRUE(ended);
}

}  // namespace
}  // namespace skidpad::fakes::kube_apiserver
