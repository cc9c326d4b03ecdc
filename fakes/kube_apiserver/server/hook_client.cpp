#include "fakes/kube_apiserver/server/hook_client.hpp"

#include "fakes/kube_apiserver/api/go_decoder.hpp"
#include "fakes/kube_apiserver/server/backend.hpp"
#include "fakes/kube_apiserver/server/request_body.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::text_at;

/// The message that Kubernetes' clients give for an error status, including one whose body they cannot parse.
std::string refusal_text(const runtime::HttpResponse& answer) {
  if (const auto body = runtime::parse_json(answer.body);
      body && text_at(body.value(), {"kind"}) == "Status" && text_at(body.value(), {"apiVersion"}) == "v1") {
    return text_at(body.value(), {"message"});
  }
  static const std::map<int, const char*> known = {
      {400, "the server rejected our request for an unknown reason"},
      {401, "the server has asked for the client to provide credentials"},
      {404, "the server could not find the requested resource"},
      {405, "the server does not allow this method on the requested resource"},
      {409, "the server reported a conflict"},
      {422, "the server rejected our request due to an error in our request"},
      {429, "the server has received too many requests and has asked us to try again later"},
      {503, "the server is currently unable to handle the request"},
      {504, "the server was unable to return a response in the time allotted, but may still be processing the request"}};
  if (const auto text = known.find(answer.status); text != known.end()) return text->second;
  if (answer.status < 500) {
    return "the server responded with the status code " + std::to_string(answer.status) + " but did not return more information";
  }
  const bool readable = answer.headers.get("Content-Type").substr(0, 5) == "text/" && !answer.body.empty();
  return "an error on the server (" + in_quotes(readable ? answer.body : "unknown") + ") has prevented the request from succeeding";
}

/// In the words of Go's client.
std::string failure_text(const runtime::Error& error) {
  if (error.code == runtime::ErrorCode::timeout) return "context deadline exceeded";
  if (const std::size_t distrust = error.message.find("x509: "); distrust != std::string::npos) {
    return "tls: failed to verify certificate: " + error.message.substr(distrust);
  }
  return error.message.find("connection closed") != std::string::npos ? "EOF" : error.message;
}

Type review_type(const std::string& kind, const Type& response) {
  Type made = local_struct("v1." + kind, {{"kind", "s"}, {"apiVersion", "s"}, {"response", "a"}});
  made.fields[2].type = &response;
  return made;
}

/// The type of the review that a webhook returns.
const Type& answer_type(const std::string& kind) {
  static const Type admission_response = [] {
    Type made = local_struct("v1.AdmissionResponse", {{"uid", "s"},
                                                      {"allowed", "b"},
                                                      {"status", "meta.v1.Status"},
                                                      {"patch", "B"},
                                                      {"patchType", "s"},
                                                      {"auditAnnotations", "{s"},
                                                      {"warnings", "[s"}});
    made.fields[0].go_type = "types.UID";
    made.fields[4].go_type = "v1.PatchType";
    return made;
  }();
  static const Type conversion_response = [] {
    Type made = local_struct("v1.ConversionResponse", {{"uid", "s"}, {"convertedObjects", "[a"}, {"result", "meta.v1.Status"}});
    made.fields[1].go_type = "[]runtime.RawExtension";
    return made;
  }();
  static const Type admission = review_type("AdmissionReview", admission_response);
  static const Type conversion = review_type("ConversionReview", conversion_response);
  return kind == "ConversionReview" ? conversion : admission;
}

/// Why a text is not a valid response to a review of this kind and version; "" if it is valid. It may omit apiVersion and kind.
std::string body_problem(const std::string& text, const std::string& api_version, const std::string& kind) {
  if (std::string problem = version_and_kind_problem(text); !problem.empty()) return problem;
  const Json answer = Json::parse(text);
  const std::string given = text_at(answer, {"apiVersion"}, api_version);
  const std::string given_kind = text_at(answer, {"kind"}, kind);
  const std::size_t slash = given.find('/');
  if (slash != std::string::npos && given.find('/', slash + 1) != std::string::npos) return "unexpected GroupVersion string: " + given;
  const bool same_kind = given_kind.empty() || given_kind == kind;
  if (given.empty() || (given == api_version && same_kind)) return json_type_problem(text, answer_type(kind));
  const std::string group = api_version.substr(0, api_version.find('/') + 1);
  if (same_kind && (given == group + "v1" || given == group + "v1beta1")) {
    return "converting (" + given.substr(group.size()) + "." + kind + ") to (" + api_version.substr(group.size()) + "." + kind +
           "): unknown conversion";
  }
  return "no kind " + in_quotes(given_kind) + " is registered for version " + in_quotes(given) + " in scheme \"pkg/runtime/scheme.go:100\"";
}

}  // namespace

std::string known_review_version(const Json& versions) {
  const auto known =
      std::find_if(versions.begin(), versions.end(), [](const Json& version) { return version == "v1" || version == "v1beta1"; });
  return known == versions.end() ? "" : known->get<std::string>();
}

std::string label_problem(const Json& answer, const std::string& group, const std::string& kind) {
  const std::string api_version = text_at(answer, {"apiVersion"});
  const std::string given = text_at(answer, {"kind"});
  if (!api_version.empty() && !given.empty()) return "";
  return "expected webhook response of " + group + "/v1, Kind=" + kind + ", got " + (api_version.empty() ? "/" : api_version) +
         ", Kind=" + given;
}

Task<runtime::Result<Json>> ask_hook(ServerContext& context, Json configuration, std::int64_t timeout_seconds, Json review) {
  using Failed = runtime::Error;
  BackendAddress address = backend_address(context.store, configuration);
  address.client.request_timeout = std::chrono::seconds(timeout_seconds);
  const std::string& url = address.url;
  const std::size_t host = url.find("://") + 3;
  const std::size_t slash = url.find('/', host);
  const std::string asked = "timeout=" + std::to_string(timeout_seconds) + "s";
  runtime::HttpRequest request;
  request.method = "POST";
  request.target = (slash == std::string::npos ? "/" : url.substr(slash)) + (url.find('?') == std::string::npos ? "?" : "&") + asked;
  request.headers.add("Content-Type", "application/json");
  request.headers.add("Accept", "application/json, */*");
  request.headers.add("User-Agent", "kube-apiserver-admission");
  const std::string api_version = text_at(review, {"apiVersion"});
  const std::string kind = text_at(review, {"kind"});
  request.body = review.dump();
  const std::string shown = "Post \"" + url + "?" + asked + "\": ";
  if (!address.problem.empty()) co_return Failed(runtime::ErrorCode::not_found, shown + address.problem);
  runtime::HttpClient client(context.runtime, address.client);
  auto answer = co_await client.request(std::move(request), std::chrono::seconds(timeout_seconds));
  if (!answer) co_return Failed(answer.error().code, shown + failure_text(answer.error()));
  const runtime::HttpResponse& response = answer.value();
  if (response.status < 200 || response.status > 206) co_return Failed(runtime::ErrorCode::invalid, refusal_text(response));
  if (response.body.empty()) {
    const std::string_view type = response.headers.get("Content-Type");
    co_return Failed(runtime::ErrorCode::invalid, "0-length response with status code: " + std::to_string(response.status) +
                                                      " and content type: " + std::string(type.empty() ? "application/json" : type));
  }
  const std::string problem = body_problem(response.body, api_version, kind);
  if (!problem.empty()) co_return Failed(runtime::ErrorCode::invalid, problem);
  co_return Json::parse(response.body);
}

}  // namespace skidpad::fakes::kube_apiserver
