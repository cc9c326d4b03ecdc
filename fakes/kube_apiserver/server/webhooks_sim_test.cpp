// Which webhooks are asked about what, and in which form they see it. As a real kube-apiserver v1.33.13 asks them.
#include <gtest/gtest.h>

#include "fakes/kube_apiserver/testing/admission_requests.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::Runtime;
using runtime::Task;
using runtime::text_at;
using testing::ApiWorld;
using testing::ask;
using testing::Reply;

constexpr const char* hooks_url = "https://10.0.0.2:9443/";
constexpr const char* home = "/api/v1/namespaces/default/";

/// "UPDATE deployments/scale autoscaling/v1 Scale", and which objects there are.
std::string review_seen(const Json& asked) {
  const Json& kind = asked["kind"];
  std::string seen = text_at(asked, {"operation"}) + " " + text_at(asked, {"resource", "resource"});
  if (asked.contains("subResource")) seen += "/" + text_at(asked, {"subResource"});
  seen += " " + text_at(kind, {"group"}) + "/" + text_at(kind, {"version"}) + " " + text_at(kind, {"kind"});
  for (const char* object : {"object", "oldObject"}) {
    if (!asked[object].is_null()) seen += std::string(" ") + object + "=" + text_at(asked, {object, "kind"});
  }
  return seen;
}

/// Notes what it is asked, and allows it.
class Witness {
 public:
  Witness(Runtime& runtime, const runtime::KeyPair& pair)
      : server_(runtime, pair,
                [this](const runtime::HttpRequest& request, runtime::HttpResponder& responder) { return answer(request, responder); }) {}
  std::vector<std::string> taken() { return std::exchange(seen_, {}); }
  Task<void> stop() { return server_.stop(); }
  Json last;  ///< the request of the last review

 private:
  Task<void> answer(const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
    last = Json::parse(request.body)["request"];
    seen_.push_back(request.target.substr(1, 1) + " " + review_seen(last));
    runtime::HttpResponse allowed = testing::reviewed({{"uid", last["uid"]}, {"allowed", true}});
    (void)co_await responder.send(std::move(allowed));
  }
  std::vector<std::string> seen_;
  testing::HookServer server_;
};

Task<void> ask_witness_about(Runtime& runtime, Json rules) {
  Json mutating = Json::array({testing::hook_at("m.example.com", std::string(hooks_url) + "m", rules)});
  Json validating = Json::array({testing::hook_at("v.example.com", std::string(hooks_url) + "v", rules)});
  EXPECT_EQ(co_await testing::configure(runtime, "mutating", "m", std::move(mutating)), 201);
  EXPECT_EQ(co_await testing::configure(runtime, "validating", "v", std::move(validating)), 201);
}

Json small_pod(const std::string& name) {
  return {{"metadata", {{"name", name}}}, {"spec", {{"containers", Json::array({{{"name", "c"}, {"image", "i"}}})}}}};
}

/// A story in a world of its own, with the certificate that webhooks are trusted by.
void expect_to_end(Task<void> (*story)(Runtime&, runtime::KeyPair)) {
  ApiWorld world;
  const runtime::KeyPair pair = testing::make_hook_certificate(world);
  EXPECT_TRUE(world.run([story, &pair](Runtime& runtime) { return story(runtime, pair); }));
}

struct Asked {
  const char* method;
  std::string target;
  Json body;
  std::vector<std::string> reviews;
};

TEST(WebhookReviews, ComeForDeletionsAndSubresourcesToBothSorts) {
  expect_to_end([](Runtime& runtime, runtime::KeyPair pair) -> Task<void> {
    Witness witness(runtime, pair);
    Json account = {{"metadata", {{"name", "default"}}}};
    EXPECT_EQ((co_await ask(runtime, "POST", std::string(home) + "serviceaccounts", account)).status, 201);
    Json pod = small_pod("p");
    EXPECT_EQ((co_await ask(runtime, "POST", std::string(home) + "pods", pod)).status, 201);
    const std::string deployments = "/apis/apps/v1/namespaces/default/deployments";
    Json deployment = {
        {"metadata", {{"name", "d"}}},
        {"spec",
         {{"selector", {{"matchLabels", {{"a", "b"}}}}}, {"template", {{"metadata", {{"labels", {{"a", "b"}}}}}, {"spec", pod["spec"]}}}}}};
    EXPECT_EQ((co_await ask(runtime, "POST", deployments, deployment)).status, 201);
    Json rules = testing::rules_for("*", "*", "*/*", {"*"});
    co_await ask_witness_about(runtime, std::move(rules));
    const std::vector<Asked> all = {
        {"POST",
         std::string(home) + "pods/p/eviction?dryRun=All",
         {{"metadata", {{"name", "p"}}}},
         {"m CREATE pods/eviction policy/v1 Eviction object=Eviction", "v CREATE pods/eviction policy/v1 Eviction object=Eviction"}},
        {"POST",
         std::string(home) + "pods/p/binding",
         {{"metadata", {{"name", "p"}}}, {"target", {{"name", "n"}}}},
         {"m CREATE pods/binding /v1 Binding object=Binding", "v CREATE pods/binding /v1 Binding object=Binding"}},
        {"POST",
         std::string(home) + "pods/p/exec?command=ls&stdout=1",
         Json(),
         {"m CONNECT pods/exec /v1 PodExecOptions object=PodExecOptions", "v CONNECT pods/exec /v1 PodExecOptions object=PodExecOptions"}},
        {"POST",
         std::string(home) + "serviceaccounts/default/token",
         {{"spec", Json::object()}},
         {"m CREATE serviceaccounts/token authentication.k8s.io/v1 TokenRequest object=TokenRequest",
          "v CREATE serviceaccounts/token authentication.k8s.io/v1 TokenRequest object=TokenRequest"}},
        {"POST",
         std::string(home) + "serviceaccounts/nobody/token",
         {{"spec", Json::object()}},
         {"m CREATE serviceaccounts/token authentication.k8s.io/v1 TokenRequest object=TokenRequest"}},
        {"PATCH",
         deployments + "/d/scale",
         {{"spec", {{"replicas", 3}}}},
         {"m UPDATE deployments/scale autoscaling/v1 Scale object=Scale oldObject=Scale",
          "v UPDATE deployments/scale autoscaling/v1 Scale object=Scale oldObject=Scale"}},
        {"PATCH",
         deployments + "/d/status",
         {{"status", {{"replicas", 3}}}},
         {"m UPDATE deployments/status apps/v1 Deployment object=Deployment oldObject=Deployment",
          "v UPDATE deployments/status apps/v1 Deployment object=Deployment oldObject=Deployment"}},
        {"DELETE",
         deployments + "/d",
         {{"propagationPolicy", "Background"}},
         {"m DELETE deployments apps/v1 Deployment oldObject=Deployment", "v DELETE deployments apps/v1 Deployment oldObject=Deployment"}},
        {"DELETE",
         std::string(home) + "serviceaccounts",
         Json(),
         {"m DELETE serviceaccounts /v1 ServiceAccount oldObject=ServiceAccount",
          "v DELETE serviceaccounts /v1 ServiceAccount oldObject=ServiceAccount"}},
    };
    for (const Asked& each : all) {
      (void)co_await ask(runtime, each.method, each.target, each.body);
      EXPECT_EQ(witness.taken(), each.reviews) << each.method << " " << each.target;
      if (std::string_view(each.method) == "DELETE") {
        EXPECT_EQ(witness.last["options"]["kind"], "DeleteOptions");
        EXPECT_EQ(text_at(witness.last, {"options", "propagationPolicy"}), text_at(each.body, {"propagationPolicy"}));
      }
    }
    co_await witness.stop();
  });
}

TEST(WebhookReviews, ShowTheVersionThatTheRulesName) {
  expect_to_end([](Runtime& runtime, runtime::KeyPair pair) -> Task<void> {
    Witness witness(runtime, pair);
    Json rules = testing::rules_for("autoscaling", "v1", "horizontalpodautoscalers", {"CREATE"});
    Json exact = testing::hook_at("v.example.com", std::string(hooks_url) + "v", rules);
    Json equivalent = exact;
    exact["matchPolicy"] = "Exact";
    Json list = Json::array({exact});
    EXPECT_EQ(co_await testing::configure(runtime, "validating", "exact", list), 201);
    const std::string scalers = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers";
    Json cpu = {{"type", "Resource"}, {"resource", {{"name", "cpu"}, {"target", {{"type", "Utilization"}, {"averageUtilization", 50}}}}}};
    Json scaler = {{"metadata", {{"name", "a"}}},
                   {"spec", {{"maxReplicas", 3}, {"scaleTargetRef", {{"kind", "D"}, {"name", "d"}}}, {"metrics", Json::array({cpu})}}}};
    EXPECT_EQ((co_await ask(runtime, "POST", scalers, scaler)).status, 201);
    EXPECT_TRUE(witness.taken().empty());
    list = Json::array({equivalent});
    EXPECT_EQ(co_await testing::configure(runtime, "validating", "equivalent", list), 201);
    scaler["metadata"]["name"] = "b";
    EXPECT_EQ((co_await ask(runtime, "POST", scalers, scaler)).status, 201);
    EXPECT_EQ(witness.taken(),
              std::vector<std::string>{
                  "v CREATE horizontalpodautoscalers autoscaling/v1 HorizontalPodAutoscaler object=HorizontalPodAutoscaler"});
    EXPECT_EQ(witness.last["object"]["apiVersion"], "autoscaling/v1");
    EXPECT_EQ(witness.last["object"]["spec"]["targetCPUUtilizationPercentage"], 50);
    EXPECT_EQ(witness.last["requestKind"]["version"], "v2");
    co_await witness.stop();
  });
}

/// Adds a container to pods, as service meshes do, and names what has no name yet.
Task<void> add_sidecar(const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
  const Json asked = Json::parse(request.body)["request"];
  Json operations = Json::array({{{"op", "add"}, {"path", "/spec/containers/-"}, {"value", {{"name", "side"}, {"image", "mesh"}}}}});
  if (!asked["object"]["metadata"].contains("name")) operations.push_back({{"op", "add"}, {"path", "/metadata/name"}, {"value", "named"}});
  if (asked["object"]["spec"]["containers"].size() > 1) operations = Json::array();
  runtime::HttpResponse changed = testing::reviewed(
      {{"uid", asked["uid"]}, {"allowed", true}, {"patchType", "JSONPatch"}, {"patch", runtime::base64_encode(operations.dump())}});
  (void)co_await responder.send(std::move(changed));
}

TEST(MutatingWebhooks, AddContainersThatTheServerCompletes) {
  expect_to_end([](Runtime& runtime, runtime::KeyPair pair) -> Task<void> {
    testing::HookServer hooks(runtime, pair, add_sidecar);
    Json account = {{"metadata", {{"name", "default"}}}};
    EXPECT_EQ((co_await ask(runtime, "POST", std::string(home) + "serviceaccounts", account)).status, 201);
    Json hook = Json::array({testing::hook_at("m.example.com", hooks_url, testing::rules_for("", "v1", "pods", {"CREATE"}))});
    EXPECT_EQ(co_await testing::configure(runtime, "mutating", "m", hook), 201);
    Json pod = small_pod("");
    pod["metadata"] = {{"generateName", "p-"}};
    const Reply reply = co_await ask(runtime, "POST", std::string(home) + "pods", pod);
    EXPECT_EQ(reply.status, 201);
    EXPECT_EQ(reply.body["metadata"]["name"], "named");
    const Json& spec = reply.body["spec"];
    EXPECT_EQ(spec["volumes"].size(), 1U);
    EXPECT_EQ(spec["containers"].size(), 2U);
    for (const Json& container : spec["containers"]) EXPECT_EQ(container["volumeMounts"][0]["name"], spec["volumes"][0]["name"]);
    EXPECT_EQ((co_await ask(runtime, "GET", std::string(home) + "pods/named")).status, 200);
    co_await hooks.stop();
  });
}

/// Answers with what the object holds, where "UID" stands for the review's.
Task<void> answer_as_told(const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
  const Json asked = Json::parse(request.body)["request"];
  runtime::HttpResponse answer;
  answer.headers.add("Content-Type", "application/json");
  answer.body = text_at(asked, {"object", "data", "answer"});
  const std::size_t place = answer.body.find("UID");
  if (place != std::string::npos) answer.body.replace(place, 3, text_at(asked, {"uid"}));
  (void)co_await responder.send(std::move(answer));
}

struct Nonsense {
  const char* answer;
  int status;  ///< if a failure counts
  const char* message;
};

TEST(WebhookAnswers, ThatAreNoneFailTheRequestOrAreIgnored) {
  expect_to_end([](Runtime& runtime, runtime::KeyPair pair) -> Task<void> {
    testing::HookServer hooks(runtime, pair, answer_as_told);
    const std::vector<Nonsense> answers = {
        {"", 500, "failed to call webhook: 0-length response with status code: 200 and content type: application/json"},
        {"hello", 500,
         "failed to call webhook: couldn't get version/kind; json parse error: invalid character 'h' looking for beginning of value"},
        {"[]", 500,
         "failed to call webhook: couldn't get version/kind; json parse error: json: cannot unmarshal array into Go value of type struct { "
         "APIVersion string \"json:\\\"apiVersion,omitempty\\\"\"; Kind string \"json:\\\"kind,omitempty\\\"\" }"},
        {"{}", 500, "received invalid webhook response: webhook response was absent"},
        {R"({"apiVersion":"admission.k8s.io/v1beta1","kind":"AdmissionReview"})", 500,
         "failed to call webhook: converting (v1beta1.AdmissionReview) to (v1.AdmissionReview): unknown conversion"},
        {R"({"apiVersion":"a/b/c","kind":"AdmissionReview"})", 500, "failed to call webhook: unexpected GroupVersion string: a/b/c"},
        {R"({"response":{"uid":"UID","allowed":true}})", 500,
         "received invalid webhook response: expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got /, Kind="},
        {R"({"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","response":[]})", 500,
         "failed to call webhook: json: cannot unmarshal array into Go struct field AdmissionReview.response of type v1.AdmissionResponse"},
        {R"({"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","response":{"uid":"UID","allowed":"yes"}})", 500,
         "failed to call webhook: json: cannot unmarshal string into Go struct field AdmissionResponse.response.allowed of type bool"},
        {R"({"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","response":{"uid":"other","allowed":true}})", 500, ""},
        {R"({"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","response":{"uid":"UID"}})", 400,
         "denied the request without explanation"},
        {R"({"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","response":{"uid":"UID","status":{"reason":"Because"}}})", 400,
         "denied the request: Because"},
    };
    for (const char* policy : {"Fail", "Ignore"}) {
      Json hook =
          Json::array({testing::hook_at("v.example.com", hooks_url, testing::rules_for("", "v1", "configmaps", {"CREATE"}), policy)});
      EXPECT_EQ(co_await testing::configure(runtime, "validating", "v", hook), 201);
      for (const Nonsense& each : answers) {
        Json map = {{"metadata", {{"generateName", "a"}}}, {"data", {{"answer", each.answer}}}};
        const Reply reply = co_await ask(runtime, "POST", std::string(home) + "configmaps", map);
        const bool ignored = each.status == 500 && std::string_view(policy) == "Ignore";
        EXPECT_EQ(reply.status, ignored ? 201 : each.status) << policy << " " << each.answer;
        const std::string expected = each.status == 500
                                         ? std::string("Internal error occurred: failed calling webhook \"v.example.com\": ") + each.message
                                         : std::string("admission webhook \"v.example.com\" ") + each.message;
        if (!ignored) EXPECT_EQ(reply.message().substr(0, expected.size()), expected);
      }
      EXPECT_EQ((co_await ask(runtime, "DELETE", std::string(testing::registration) + "validatingwebhookconfigurations/v")).status, 200);
    }
    co_await hooks.stop();
  });
}

TEST(WebhookAnswers, SayWhyNobodyCanBeAsked) {
  expect_to_end([](Runtime& runtime, runtime::KeyPair pair) -> Task<void> {
    Witness witness(runtime, pair);
    Json service = {{"metadata", {{"name", "s"}}}, {"spec", {{"ports", Json::array({{{"port", 80}}})}}}};
    EXPECT_EQ((co_await ask(runtime, "POST", std::string(home) + "services", service)).status, 201);
    const auto at_service = [](const char* name, int port) {
      return Json{{"service", {{"namespace", "default"}, {"name", name}, {"path", "/p"}, {"port", port}}}};
    };
    const std::vector<std::pair<Json, std::string>> obstacles = {
        {at_service("nobody", 443), "\"https://nobody.default.svc:443/p?timeout=2s\": service \"nobody\" not found"},
        {at_service("s", 81), "\"https://s.default.svc:81/p?timeout=2s\": no service port 81 found for service \"s\""},
        {Json{{"url", hooks_url}},
         "\"https://10.0.0.2:9443/?timeout=2s\": tls: failed to verify certificate: x509: certificate signed by unknown authority"},
    };
    for (const auto& [place, problem] : obstacles) {
      Json hook = testing::hook_at("v.example.com", hooks_url, testing::rules_for("", "v1", "configmaps", {"CREATE"}));
      hook["clientConfig"] = place;
      Json hooks = Json::array({hook});
      EXPECT_EQ(co_await testing::configure(runtime, "validating", "v", hooks), 201);
      Json map = {{"metadata", {{"name", "a"}}}};
      EXPECT_EQ((co_await ask(runtime, "POST", std::string(home) + "configmaps", map)).message(),
                "Internal error occurred: failed calling webhook \"v.example.com\": failed to call webhook: Post " + problem);
      EXPECT_EQ((co_await ask(runtime, "DELETE", std::string(testing::registration) + "validatingwebhookconfigurations/v")).status, 200);
    }
    EXPECT_TRUE(witness.taken().empty());
    co_await witness.stop();
  });
}

}  // namespace
}  // namespace skidpad::fakes::kube_apiserver
