/// @file admission_requests.hpp
/// For tests of admission: requests that send and receive JSON, and webhook configurations that point to a HookServer.
#pragma once

#include "fakes/kube_apiserver/testing/hook_server.hpp"

namespace skidpad::fakes::kube_apiserver::testing {

inline constexpr const char* registration = "/apis/admissionregistration.k8s.io/v1/";

struct Reply {
  Reply() {}
  int status = 0;
  Json body;
  std::string warning;
  std::string message() const { return runtime::text_at(body, {"message"}); }
};

inline Task<Reply> ask(runtime::Runtime& runtime, std::string method, std::string target, Json body = Json()) {
  const char* type = method == "PATCH" ? "application/merge-patch+json" : "application/json";
  const runtime::HttpResponse answer =
      co_await send(runtime, request_to_api(std::move(method), std::move(target), body.is_null() ? "" : body.dump(), type));
  Reply reply;
  reply.status = answer.status;
  reply.body = Json::parse(answer.body, nullptr, false);
  reply.warning = std::string(answer.headers.get("Warning"));
  co_return reply;
}

/// Rules of a webhook or a policy, for one resource.
inline Json rules_for(const std::string& group, const std::string& version, const std::string& resource, const Json& operations) {
  return Json::array({{{"apiGroups", {group}}, {"apiVersions", {version}}, {"operations", operations}, {"resources", {resource}}}});
}

inline Json hook_at(const std::string& name, const std::string& url, Json rules, const std::string& policy = "Fail") {
  return {{"name", name},
          {"clientConfig", {{"url", url}, {"caBundle", hook_authority()}}},
          {"rules", std::move(rules)},
          {"failurePolicy", policy},
          {"sideEffects", "None"},
          {"timeoutSeconds", 2},
          {"admissionReviewVersions", {"v1"}}};
}

/// @param sort  "mutating" or "validating"
inline Task<int> configure(runtime::Runtime& runtime, std::string sort, std::string name, Json hooks) {
  Json configuration = {{"metadata", {{"name", std::move(name)}}}, {"webhooks", std::move(hooks)}};
  const Reply reply = co_await ask(runtime, "POST", registration + sort + "webhookconfigurations", std::move(configuration));
  co_return reply.status;
}

/// An AdmissionReview with this response.
inline runtime::HttpResponse reviewed(const Json& response) {
  runtime::HttpResponse answer;
  answer.headers.add("Content-Type", "application/json");
  answer.body = Json{{"apiVersion", "admission.k8s.io/v1"}, {"kind", "AdmissionReview"}, {"response", response}}.dump();
  return answer;
}

}  // namespace skidpad::fakes::kube_apiserver::testing
