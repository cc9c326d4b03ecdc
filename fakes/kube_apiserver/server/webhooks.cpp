#include "fakes/kube_apiserver/server/webhooks.hpp"

#include "fakes/kube_apiserver/server/field_owners.hpp"
#include "fakes/kube_apiserver/server/hook_client.hpp"
#include "fakes/kube_apiserver/server/policies.hpp"
#include "fakes/kube_apiserver/server/webhook_patch.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

constexpr const char* mutating_prefix = "/registry/mutatingwebhookconfigurations/";
constexpr const char* validating_prefix = "/registry/validatingwebhookconfigurations/";

ApiError refused(const std::string& hook, const Json& status) {
  const std::string denied = "admission webhook " + in_quotes(hook) + " denied the request";
  const std::string message = text_at(status, {"message"});
  const std::string reason = text_at(status, {"reason"});
  const int code = static_cast<int>(integer_at(status, {"code"}));
  ApiError error(code < 400 ? 400 : code, reason, !message.empty() ? denied + ": " + message : !reason.empty() ? denied + ": " + reason : denied + " without explanation");
  error.details = find(status, {"details"});
  error.retry_after_seconds = static_cast<int>(integer_at(status, {"details", "retryAfterSeconds"}));
  return error;
}

/// What is wrong with a webhook's answer to a review of this version, or "".
std::string answer_problem(const Json& answer, const std::string& uid, const std::string& version, bool mutating) {
  const Json& response = find(answer, {"response"});
  if (!response.is_object()) return "webhook response was absent";
  if (version == "v1beta1") return "";
  const std::string given = text_at(response, {"uid"});
  if (given != uid) return "expected response.uid=" + in_quotes(uid) + ", got " + in_quotes(given);
  if (std::string problem = label_problem(answer, "admission.k8s.io", "AdmissionReview"); !problem.empty()) return problem;
  const bool patched = !text_at(response, {"patch"}).empty();
  const bool typed = find(response, {"patchType"}).is_string();
  if (!mutating && (patched || typed)) return std::string("validating webhook may not return response.") + (patched ? "patch" : "patchType");
  if (patched != typed) return patched ? "webhook returned response.patch but not response.patchType" : "webhook returned response.patchType but not response.patch";
  return typed && text_at(response, {"patchType"}).empty() ? "webhook returned invalid response.patchType of \"\"" : "";
}

bool may_be_asked_in_dry_runs(const Json& hook) {
  const std::string effects = text_at(hook, {"sideEffects"});
  return effects == "None" || effects == "NoneOnDryRun";
}

/// Clients are not told what no header can hold.
bool can_be_told(const std::string& warning) {
  return !warning.empty() && std::none_of(warning.begin(), warning.end(), [](unsigned char c) { return c < ' ' || c == 0x7f; });
}

}  // namespace

void Webhooks::Rounds::ask_again() {
  again.merge(asked);
  asked.clear();
}

bool Webhooks::any() const {
  return context_.store.object_count(mutating_prefix) + context_.store.object_count(validating_prefix) > 0;
}

/// All of one sort, in the order they are called.
std::vector<Webhooks::Hook> Webhooks::hooks(bool mutating) const {
  std::vector<Hook> all;
  context_.store.visit(mutating ? mutating_prefix : validating_prefix, [&](const ObjectPtr& configuration) {
    for (const Json& hook : list_at(configuration->value(), {"webhooks"})) all.push_back({std::string(configuration->name()) + "/" + text_at(hook, {"name"}), hook});
  });
  return all;
}

/// The version in which a webhook wants to see the request, or null if it is none of its business.
ServedVersion Webhooks::version_for(const Request& request, const Json& hook, const char* operation, const Json& object, const Json& old) {
  if (is_exempt(*request.resource)) return nullptr;
  const ObjectPtr home = request.resource->namespaced ? context_.store.cached("/registry/namespaces/" + request.info.object_namespace) : nullptr;
  const Json nowhere;
  const AdmissionAttributes admission(request, operation, object, old, home ? home->value() : nowhere);
  const ServedVersion version = matches_selectors(hook, admission) ? matched_version(context_.store, hook, "rules", admission) : nullptr;
  const Json& conditions = list_at(hook, {"matchConditions"});
  if (!version || conditions.empty()) return version;
  const Json object_seen = seen_in(request, object, *request.resource, *version);
  const Json old_seen = seen_in(request, old, *request.resource, *version);
  AdmissionAttributes seen(request, operation, object_seen, old_seen, admission.home);
  seen.resource = version.get();
  try {
    return meets_conditions(conditions, admission_variables(seen, context_.authorizer)) ? version : nullptr;
  } catch (const client::cel::CelError& error) {
    if (text_at(hook, {"failurePolicy"}, "Fail") == "Ignore") return nullptr;
    throw forbidden(request.resource->group, request.resource->plural, request.info.name, error.message);
  }
}

/// Asks one webhook. Throws if it refuses, or fails and must not. The response, or null if there is none that counts.
Task<Json> Webhooks::review_by(Request& request, Json hook, bool mutating, ServedVersion version, const char* operation, Json object, Json old) {
  const std::string name = text_at(hook, {"name"});
  if (request.dry_run && !may_be_asked_in_dry_runs(hook)) throw bad_request("admission webhook " + in_quotes(name) + " does not support dry run");
  const Json nowhere;
  AdmissionAttributes admission(request, operation, object, old, nowhere);
  admission.resource = version.get();
  const std::string uid = context_.random.uuid();
  Json body = admission_request(admission, uid);
  body["object"] = object;
  body["oldObject"] = old;
  const std::string review_version = known_review_version(list_at(hook, {"admissionReviewVersions"}));
  Json review = {{"kind", "AdmissionReview"}, {"apiVersion", "admission.k8s.io/" + review_version}, {"request", std::move(body)}};
  Json configuration = find(hook, {"clientConfig"});
  const std::int64_t seconds = integer_at(hook, {"timeoutSeconds"}, 10);
  const auto answer = co_await ask_hook(context_, std::move(configuration), seconds, std::move(review));
  std::string problem = answer ? answer_problem(answer.value(), uid, review_version, mutating) : "failed to call webhook: " + answer.error().message;
  if (answer && !problem.empty()) problem.insert(0, "received invalid webhook response: ");
  if (!problem.empty()) {
    if (text_at(hook, {"failurePolicy"}, "Fail") == "Ignore") co_return Json();
    throw internal_error("failed calling webhook " + in_quotes(name) + ": " + problem);
  }
  Json response = find(answer.value(), {"response"});
  for (const Json& warning : list_at(response, {"warnings"})) {
    if (can_be_told(warning.get<std::string>())) request.warnings.push_back(warning.get<std::string>());
  }
  if (!runtime::bool_at(response, {"allowed"})) throw refused(name, find(response, {"status"}));
  co_return response;
}

/// The object as one mutating webhook wants it.
Task<Json> Webhooks::changed_by(Request& request, Json hook, ServedVersion version, const char* operation, Json object, Json old) {
  Json seen = seen_in(request, object, *request.resource, *version);
  Json old_seen = seen_in(request, std::move(old), *request.resource, *version);
  const Json response = co_await review_by(request, hook, true, version, operation, seen, std::move(old_seen));
  const Json operations = patch_in(response);
  if (operations.empty()) co_return object;
  const std::string name = text_at(hook, {"name"});
  if (object.is_null()) throw internal_error("admission webhook " + in_quotes(name) + " attempted to modify the object, which is not supported for this operation");
  Json made = patched_by_webhook(request, seen, operations, *version);
  co_return made == seen ? object : seen_in(request, std::move(made), *version, *request.resource);
}

Task<Json> Webhooks::mutate_once(Request& request, const char* operation, Json object, Json old, Rounds& rounds) {
  const bool second = std::exchange(rounds.begun, true);
  if (second && object != rounds.result) rounds.ask_again();
  for (Hook& hook : hooks(true)) {
    const ServedVersion version = version_for(request, hook.body, operation, object, old);
    if (!version || (second && !rounds.again.contains(hook.id))) continue;
    Json next = co_await changed_by(request, hook.body, version, operation, object, old);
    if (next != object) {
      object = std::move(next);
      rounds.changed = true;
      rounds.ask_again();
    }
    if (text_at(hook.body, {"reinvocationPolicy"}) == "IfNeeded") rounds.asked.insert(hook.id);
  }
  rounds.result = object;
  co_return object;
}

Task<Json> Webhooks::mutate(Request& request, const char* operation, Json object, Json old) {
  Rounds rounds;
  Json wished = co_await mutate_once(request, operation, std::move(object), old, rounds);
  if (!rounds.changed) co_return wished;
  co_return co_await mutate_once(request, operation, std::move(wished), std::move(old), rounds);
}

Task<void> Webhooks::admit(Request& request, const char* operation, Json object, Json old) {
  std::optional<ApiError> refusal;
  for (Hook& hook : hooks(false)) {
    const ServedVersion version = version_for(request, hook.body, operation, object, old);
    if (!version) continue;
    Json seen = seen_in(request, object, *request.resource, *version);
    Json old_seen = seen_in(request, old, *request.resource, *version);
    try {
      (void)co_await review_by(request, hook.body, false, version, operation, std::move(seen), std::move(old_seen));
    } catch (const ApiError& error) {
      if (!refusal) refusal.emplace(error);
    }
  }
  if (refusal) throw *refusal;
}

Task<Json> complete_asked(ServerContext& context, Request& request, const char* operation, Json object) {
  const bool created = std::string_view(operation) == "CREATE";
  const std::string& home = request.info.object_namespace;
  if (created && text_at(object, {"metadata", "namespace"}, home) != home) throw bad_request("the namespace of the provided object does not match the namespace sent on the request");
  if (created && !home.empty()) object["metadata"]["namespace"] = home;
  Webhooks webhooks(context);
  if (!webhooks.any()) co_return object;
  if (created && request.sub != nullptr && find(object, {"metadata", "managedFields"}).is_null()) own_asked(object, request, context.now_text());
  co_return co_await webhooks.mutate(request, operation, std::move(object), Json());
}

Task<void> judge_asked(ServerContext& context, Request& request, const char* operation, Json object) {
  admit_by_policies(context, request, operation, object, Json());
  Webhooks webhooks(context);
  if (webhooks.any()) co_await webhooks.admit(request, operation, std::move(object), Json());
}

}  // namespace skidpad::fakes::kube_apiserver
