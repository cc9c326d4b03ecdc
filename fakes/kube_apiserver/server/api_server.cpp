#include "fakes/kube_apiserver/server/api_server.hpp"

#include "fakes/kube_apiserver/api/protobuf.hpp"
#include "fakes/kube_apiserver/api/utf8.hpp"
#include "fakes/kube_apiserver/crd/custom_definition.hpp"
#include "fakes/kube_apiserver/crd/custom_resources.hpp"
#include "fakes/kube_apiserver/server/answers.hpp"
#include "fakes/kube_apiserver/server/component_status.hpp"
#include "fakes/kube_apiserver/server/connect.hpp"
#include "fakes/kube_apiserver/server/conversion_webhook.hpp"
#include "fakes/kube_apiserver/server/gzip.hpp"
#include "fakes/kube_apiserver/server/permission.hpp"
#include "fakes/kube_apiserver/server/resource_metrics.hpp"
#include "fakes/kube_apiserver/server/reviews.hpp"
#include "fakes/kube_apiserver/server/yaml_text.hpp"
#include "harness/runtime/release.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

bool is_writing(const std::string& verb) { return verb == "create" || verb == "update" || verb == "patch" || verb == "delete" || verb == "deletecollection"; }

constexpr std::size_t body_bytes_max = 3 * 1024 * 1024;
constexpr std::size_t audit_id_length_max = 64;
constexpr std::size_t gzip_bytes_min = 128 * 1024;

std::string upper(std::string text) {
  for (char& c : text) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  return text;
}

void check_timeout(const std::string& text) {
  runtime::Duration timeout;
  if (text.empty() || runtime::parse_go_duration(text, timeout)) return;
  const bool number = text.find_first_not_of("0123456789.") == std::string::npos;
  throw bad_request("invalid timeout specified in the request URL - time: " + std::string(number ? "missing unit in" : "invalid") + " duration " + in_quotes(text));
}

/// Requests that last as long as the client likes; only watches among them fall under a FlowSchema.
bool is_connection(const RequestInfo& info) {
  const std::string& sub = info.subresource;
  return sub == "log" || sub == "exec" || sub == "attach" || sub == "portforward" || sub == "proxy";
}

runtime::Version release_numbers(const runtime::Runtime& runtime) {
  auto version = runtime::parse_version(runtime::release_of(runtime));
  return version ? std::move(version.value()) : runtime::Version{};
}

std::string warning_header(const std::string& text) {
  std::string escaped;
  for (const char c : text) {
    if (c == '"' || c == '\\') escaped += '\\';
    escaped += c == '\n' ? ' ' : c;
  }
  return "299 - \"" + escaped + "\"";
}

}  // namespace

ApiServer::ApiServer(runtime::Runtime& runtime, Store& store, Authenticator& authenticator, Authorizer& authorizer, ServerOptions options)
    : context_(runtime, store, authenticator, authorizer, std::move(options)),
      release_(release_numbers(runtime)),
      audit_(context_.options.audit ? std::make_unique<AuditLog>(runtime, *context_.options.audit) : nullptr),
      flow_control_(store),
      writer_(context_),
      objects_(context_, writer_),
      subresources_(context_, writer_, objects_),
      deletion_(context_),
      lists_(context_, audit_.get()),
      aggregation_(context_),
      discovery_(context_, aggregation_),
      paths_(context_, discovery_),
      upkeep_(context_, writer_, aggregation_) {}

Task<void> ApiServer::handle(const runtime::HttpRequest& http, runtime::HttpResponder& responder) {
  Request request(http);
  Answer answer;
  bool streamed = false;
  const runtime::Instant started = context_.runtime.now();
  std::int64_t* inflight = nullptr;
  request.query = runtime::parse_query(http.query());
  std::string path;
  if (!runtime::percent_decode(http.path(), path, false)) path = std::string(http.path());
  path = mended_utf8(path);
  for (auto& [key, value] : request.query) {
    key = mended_utf8(key);
    value = mended_utf8(value);
  }
  request.info = parse_request_info(http.method, path, request.query);
  if (request.info.verb != "watch") {
    inflight = is_writing(request.info.verb) ? &context_.metrics.inflight_writing : &context_.metrics.inflight_reading;
    ++*inflight;
  }
  struct Leaving {
    std::int64_t* count;
    ~Leaving() {
      if (count != nullptr) --*count;
    }
  } leaving{inflight};
  request.audit_id = std::string(http.headers.get("Audit-ID").substr(0, audit_id_length_max));
  if (request.audit_id.empty()) request.audit_id = context_.random.uuid();
  co_await answer_request(request, responder, answer, streamed);
  if (audit_ && !request.audit) {
    begin_audit(request);
    note_audit("ResponseStarted", request, answer.status, answer.body);  // nobody: refused before it was received
  } else if (audit_) {
    note_audit("ResponseComplete", request, answer.status, answer.body);
  }
  const RequestInfo& info = request.info;
  if (info.is_resource) {
    const char* scope = !info.name.empty() || info.verb == "create" ? "resource" : !info.object_namespace.empty() ? "namespace" : "cluster";
    context_.metrics.request_done(upper(info.verb), info.group, info.version, info.resource, info.subresource, scope, answer.status, context_.runtime.now() - started, answer.body.size());
    if (request.deprecation) context_.metrics.deprecated_api_used(info.group, info.version, info.resource, info.subresource, request.deprecation->removed_release);
  } else {
    context_.metrics.request_done(upper(info.verb), "", "", "", info.path.substr(0, 40), "", answer.status, context_.runtime.now() - started, answer.body.size());
  }
  if (streamed) co_return;
  runtime::HttpResponse response;
  response.status = answer.status;
  response.headers = std::move(answer.headers);
  add_common_headers(request, response.headers);
  if (!answer.content_type.empty()) response.headers.add("Content-Type", answer.content_type);
  for (auto warning = request.warnings.begin(); warning != request.warnings.end(); ++warning) {  // each is said once
    if (std::find(request.warnings.begin(), warning, *warning) == warning) response.headers.add("Warning", warning_header(*warning));
  }
  response.body = std::move(answer.body);
  if (response.body.size() > gzip_bytes_min && request.info.is_resource && http.headers.get("Accept-Encoding").find("gzip") != std::string_view::npos) {
    response.body = gzip(response.body);
    response.headers.add("Content-Encoding", "gzip");
    response.headers.add("Vary", "Accept-Encoding");
  }
  (void)co_await responder.send(std::move(response));
}

Task<void> ApiServer::answer_request(Request& request, runtime::HttpResponder& responder, Answer& answer, bool& streamed) {
  std::optional<ApiError> failure;
  try {
    if (request.http.body.size() > body_bytes_max) throw ApiError(413, "RequestEntityTooLarge", "Request entity too large: limit is 3145728");
    request.user = context_.authenticator.authenticate(request.http);
    direct_calls_.note(request.user, request.http, context_.runtime.wall_now());
    if (audit_) {
      begin_audit(request);
      note_audit("RequestReceived", request, 0, "");
    }
    impersonate(context_.authorizer, request);
    classify(request);
    answer = co_await answer_with_conversions(request, responder, streamed);
  } catch (const ApiError& error) {
    failure.emplace(error);
  } catch (const DecodeError& error) {
    failure.emplace(bad_request(error.what()));
  } catch (const std::exception& error) {
    context_.runtime.log().error("request_failed", {{"method", request.http.method}, {"target", request.http.target}, {"error", error.what()}});
    failure.emplace(internal_error(error.what()));
  }
  if (!failure) co_return;
  if (streamed) co_return;  // the head is gone; the stream just ends
  if (failure->reason == plain_page) {
    answer = Answer(failure->code, failure->message, "text/plain; charset=utf-8");
    answer.headers.add("X-Content-Type-Options", "nosniff");
    co_return;
  }
  try {
    request.representation = Representation{.type = error_type(request.http.headers.get("Accept")), .table_version = ""};
    answer = encode_answer(request, failure->status(), failure->code);
  } catch (const std::exception& error) {  // whatever a client sent, it is not worth the server
    answer = Answer(500, "internal error\n", "text/plain; charset=utf-8");
  }
  const bool without_permission = failure->code == 403 && request.resource == nullptr;
  if (without_permission) answer.headers.add("X-Content-Type-Options", "nosniff");
  if (failure->retry_after_seconds > 0) answer.headers.add("Retry-After", std::to_string(failure->retry_after_seconds));
}

void ApiServer::classify(Request& request) {
  if (is_connection(request.info)) return;
  const FlowControl::Flow* flow = flow_control_.flow_of(request.user, request.info);
  if (flow == nullptr) return;
  context_.metrics.dispatched(flow->names);
  request.flow_schema_uid = flow->schema_uid;
  request.priority_level_uid = flow->level_uid;
}

void ApiServer::begin_audit(Request& request) {
  request.audit = std::make_unique<AuditRecord>();
  request.audit->decision = audit_->policy().decide(request.user, request.info);
  request.audit->id = request.audit_id;
  request.audit->user = request.user;
  request.audit->received_at = runtime::format_rfc3339_micro(context_.runtime.wall_now());
}

void ApiServer::note_audit(const char* stage, const Request& request, int code, const std::string& body) {
  if (!audit_ || !request.audit) return;
  audit_->write(stage, *request.audit, request.info, request.http, code, body);
}

void ApiServer::find_resource(Request& request) {
  const RequestInfo& info = request.info;
  if (info.path.find("//") != std::string::npos && info.subresource != "proxy") throw unknown_resource();
  request.resource = find_built_in(info.group, info.version, info.resource);
  if (request.resource == nullptr) {
    if (!request.custom) request.custom = with_conversions(CustomResources::of(context_.store).find(info.group, info.version, info.resource));
    request.resource = request.custom.get();
  }
  const auto no_page = [] { return ApiError(404, plain_page, "404 page not found\n"); };
  if (request.resource == nullptr) {
    const auto& all = built_in_resources();
    const bool known = std::any_of(all.begin(), all.end(), [&](const Resource& each) { return each.group == info.group; });
    throw known ? unknown_resource() : no_page();
  }
  const Resource& resource = *request.resource;
  const bool reads_all = info.verb == "list" || info.verb == "watch";
  if (!resource.namespaced && !info.object_namespace.empty() && resource.kind != "Namespace") throw resource.custom ? no_page() : unknown_resource();
  if (resource.custom && resource.namespaced && info.object_namespace.empty() && !reads_all) throw no_page();
  if (resource.namespaced && info.object_namespace.empty() && !info.name.empty() && !reads_all && info.verb != "deletecollection") throw unknown_resource();
  request.deprecation = deprecation_of(resource, release_);
  if (request.deprecation && !request.deprecation->warning.empty()) request.warnings.push_back(request.deprecation->warning);
  if (!info.subresource.empty()) {
    request.sub = resource.subresource(info.subresource);
    if (request.sub == nullptr && resource.custom && (info.subresource == "status" || info.subresource == "scale")) throw not_found(resource, info.name);
    if (request.sub == nullptr) throw unknown_resource();
  }
}

Task<Answer> ApiServer::answer_with_conversions(Request& request, runtime::HttpResponder& responder, bool& streamed) {
  const std::string name = request.info.name;
  for (;;) {
    Answer answer;
    std::optional<ConversionNeeded> needed;
    try {
      answer = co_await dispatch(request, responder, streamed);
    } catch (const ConversionNeeded& objects) {
      needed.emplace(objects);
    }
    if (!needed || streamed) co_return answer;
    co_await convert(context_, request, std::move(*needed));
    request.info.name = name;
    request.warnings.clear();
  }
}

Task<Answer> ApiServer::dispatch(Request& request, runtime::HttpResponder& responder, bool& streamed) {
  authorize(context_.authorizer, request);
  const RequestInfo& info = request.info;
  if (ObjectPtr api = context_.store.is_ready() ? aggregation_.api_elsewhere(info.path) : nullptr) co_return co_await aggregation_.answer(request, std::move(api), responder, streamed);
  if (!info.is_resource) co_return co_await paths_.answer(request);
  if (!context_.store.is_ready()) {
    ApiError error(503, "ServiceUnavailable", "the server is currently unable to handle the request");
    error.retry_after_seconds = 1;
    throw error;
  }
  if (info.group == "metrics.k8s.io" && serves_resource_metrics(context_.options)) co_return co_await resource_metrics(context_, request);
  if (info.verb != "watch" && !is_connection(info)) check_timeout(query_value(request.query, "timeout"));
  find_resource(request);
  const Resource& resource = *request.resource;
  const bool reads = info.verb == "get" || info.verb == "list" || info.verb == "watch";
  const bool replaces_list = info.verb == "watch" && query_flag(request.query, "sendInitialEvents") && query_flag(request.query, "allowWatchBookmarks");
  const Offer offer{.transformed = true, .list = info.verb == "list", .stream = info.verb == "watch", .custom = resource.custom != nullptr, .no_tables = replaces_list};
  request.representation = negotiate(request.http.headers.get("Accept"), offer);
  request.dry_run = query_has(request.query, "dryRun");
  const std::string& method = request.http.method;
  if (method == "HEAD") throw method_not_allowed();
  if (resource.kind == "ComponentStatus" && resource.group.empty()) co_return co_await component_status(context_, request);
  if (request.sub != nullptr) {
    const std::string verb = info.verb;
    if (std::find(request.sub->verbs.begin(), request.sub->verbs.end(), verb) == request.sub->verbs.end()) throw method_not_allowed();
    if (is_connection(info)) co_return co_await connect(context_, request, responder, streamed);
    co_return co_await subresources_.answer(request);
  }
  const bool collection = info.name.empty() || info.verb == "list" || info.verb == "watch" || info.verb == "deletecollection";
  if (collection && method != "GET" && method != "POST" && method != "DELETE") throw method_not_allowed();
  const bool nameless = resource.verbs.size() == 1 && resource.has_verb("create");  // reviews are not kept, so none has a path
  if (!collection && nameless) throw unknown_resource();
  if (!collection && method == "POST") throw method_not_allowed();
  if (!resource.has_verb(info.verb)) throw method_not_allowed();
  if (resource.namespaced && info.object_namespace.empty() && !reads) throw method_not_allowed();
  if (info.verb == "get") co_return co_await objects_.get(request);
  if (info.verb == "list") co_return co_await lists_.list(request);
  if (info.verb == "watch") {
    co_await lists_.watch(request, responder, streamed);
    co_return Answer();
  }
  if (info.verb == "create") {
    if (resource.group == "authorization.k8s.io" || resource.group == "authentication.k8s.io") co_return co_await review(context_, request);
    if (resource.kind == "Binding") co_return co_await subresources_.bind(request);
    co_return co_await objects_.create(request);
  }
  if (info.verb == "update") co_return co_await objects_.replace(request);
  if (info.verb == "patch") co_return co_await objects_.patch(request);
  if (info.verb == "delete") co_return co_await deletion_.remove(request);
  if (info.verb == "deletecollection") co_return co_await deletion_.remove_collection(request);
  throw method_not_allowed();
}

}  // namespace skidpad::fakes::kube_apiserver
