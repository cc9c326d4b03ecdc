#include "fakes/kube_apiserver/server/conversion_webhook.hpp"

#include "fakes/kube_apiserver/server/answers.hpp"
#include "fakes/kube_apiserver/server/hook_client.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

constexpr std::int64_t conversion_timeout_seconds = 30;

/// What is wrong with the answer as a whole, or "".
std::string answer_problem(const Json& answer, const std::string& uid, const std::string& version) {
  if (std::string problem = version == "v1" ? label_problem(answer, "apiextensions.k8s.io", "ConversionReview") : ""; !problem.empty()) {
    return problem;
  }
  const Json& response = find(answer, {"response"});
  if (!response.is_object()) return "no response provided";
  if (version == "v1" && text_at(response, {"uid"}) != uid) {
    return "expected response.uid=" + in_quotes(uid) + ", got " + in_quotes(text_at(response, {"uid"}));
  }
  const std::string status = text_at(response, {"result", "status"});
  if (status == "Success") return "";
  const std::string message = text_at(response, {"result", "message"});
  return message.empty() ? "response.result.status was '" + status + "', not 'Success'" : message;
}

/// Reports a change to a field that a webhook must not change.
std::string identity_problem(const Json& asked, const Json& converted, const std::string& api_version) {
  const std::string given = text_at(converted, {"apiVersion"});
  const std::string invalid_type = " returned invalid object at index 0: invalid ";
  if (given != api_version) return invalid_type + "groupVersion (expected " + api_version + ", received " + given + ")";
  if (find(converted, {"kind"}) != find(asked, {"kind"})) {
    return invalid_type + "kind (expected " + text_at(asked, {"kind"}) + ", received " + text_at(converted, {"kind"}) + ")";
  }
  if (!find(converted, {"metadata"}).is_object()) return " returned invalid metadata: missing metadata in converted object";
  for (const auto& [key, shown] : {std::pair("name", "name"), std::pair("namespace", "namespace"), std::pair("uid", "UID")}) {
    const std::string before = text_at(asked, {"metadata", key});
    const std::string after = text_at(converted, {"metadata", key});
    if (before != after) return std::string(" returned invalid object: must have the same ") + shown + ": " + before + " != " + after;
  }
  return "";
}

}  // namespace

std::shared_ptr<const Resource> with_conversions(std::shared_ptr<const Resource> resource) {
  if (!resource || !resource->custom || !resource->custom->conversion_webhook.is_object()) return resource;
  auto custom = std::make_shared<CustomDefinition>(*resource->custom);
  custom->conversions = std::make_shared<Conversions>();
  auto copy = std::make_shared<Resource>(*resource);
  copy->custom = std::move(custom);
  return copy;
}

Task<void> convert(ServerContext& context, const Request& request, ConversionNeeded needed) {
  const std::shared_ptr<const CustomDefinition> custom = request.resource->custom;
  const Json& webhook = custom->conversion_webhook;
  const std::string uid = context.random.uuid();
  const std::string from = text_at(needed.objects.front(), {"apiVersion"});
  const std::string title = "conversion webhook for " + from + ", Kind=" + request.resource->kind;
  const std::string review_version = known_review_version(list_at(webhook, {"conversionReviewVersions"}));
  if (review_version.empty()) throw plain_error("no supported conversion review versions");
  Json review = {{"kind", "ConversionReview"},
                 {"apiVersion", "apiextensions.k8s.io/" + review_version},
                 {"request", {{"uid", uid}, {"desiredAPIVersion", needed.api_version}, {"objects", needed.objects}}}};
  Json configuration = find(webhook, {"clientConfig"});
  const auto answer = co_await ask_hook(context, std::move(configuration), conversion_timeout_seconds, std::move(review));
  const std::string problem = answer ? answer_problem(answer.value(), uid, review_version) : answer.error().message;
  if (!problem.empty()) throw plain_error(title + " failed: " + problem);
  const Json& converted = list_at(answer.value(), {"response", "convertedObjects"});
  const std::size_t count = needed.objects.size();
  if (converted.size() != count) {
    throw plain_error(title + " returned " + std::to_string(converted.size()) + " objects, expected " + std::to_string(count));
  }
  for (std::size_t i = 0; i < count; ++i) {
    const std::string difference = identity_problem(needed.objects[i], converted[i], needed.api_version);
    if (!difference.empty()) throw plain_error(title + difference);
    custom->conversions->note(needed.objects[i], needed.api_version, converted[i]);
  }
}

Task<void> convert_ahead(ServerContext& context, const Request& request, const std::vector<ObjectPtr>& objects) {
  if (!request.resource->custom || !request.resource->custom->conversions) co_return;
  ConversionNeeded all;
  for (const ObjectPtr& object : objects) {
    try {
      if (object) (void)in_version(request, object->value());
    } catch (const ConversionNeeded& one) {
      all.api_version = one.api_version;
      all.objects.insert(all.objects.end(), one.objects.begin(), one.objects.end());
    }
  }
  if (!all.objects.empty()) co_await convert(context, request, std::move(all));
}

}  // namespace skidpad::fakes::kube_apiserver
