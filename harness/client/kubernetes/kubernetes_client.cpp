#include "harness/client/kubernetes/kubernetes_client.hpp"

#include <charconv>

#include "harness/client/kubernetes/api_access.hpp"
#include "harness/client/kubernetes/credential_source.hpp"
#include "harness/client/proxy.hpp"
#include "harness/client/url.hpp"
#include "harness/runtime/json_text.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/shared_json.hpp"

namespace skidpad::client {

using runtime::find;
using runtime::HttpClientOptions;
using runtime::HttpRequest;
using runtime::HttpResponse;
using runtime::HttpStream;
using runtime::integer_at;
using runtime::parse_json;
using runtime::percent_encode;
using runtime::text_at;

namespace {

constexpr Duration token_reread_interval = std::chrono::seconds(60);  // as client-go caches tokenFile
constexpr int conflict_retries_max = 5;

/// A query grown one parameter at a time.
class Query {
 public:
  explicit Query(std::string target) : target_(std::move(target)) {}
  void add(std::string_view name, std::string_view value) {
    if (value.empty()) return;
    target_ += separator_;
    separator_ = '&';
    target_ += name;
    target_ += '=';
    target_ += percent_encode(value);
  }
  void add_flag(std::string_view name, bool value) {
    if (value) add(name, "true");
  }
  std::string take() { return std::move(target_); }

 private:
  std::string target_;
  char separator_ = '?';
};

std::string list_target(const ResourceType& type, const ListOptions& options) {
  Query query(type.path(options.namespace_name));
  query.add("labelSelector", options.label_selector);
  query.add("fieldSelector", options.field_selector);
  if (options.limit > 0) query.add("limit", std::to_string(options.limit));
  query.add("continue", options.continue_token);
  query.add("resourceVersion", options.resource_version);
  query.add("resourceVersionMatch", options.resource_version_match);
  return query.take();
}

std::string write_target(std::string path, const WriteOptions& options) {
  Query query(std::move(path));
  query.add("fieldManager", options.field_manager);
  if (options.dry_run) query.add("dryRun", "All");
  query.add_flag("force", options.force);
  return query.take();
}

std::string_view content_type_of(PatchType type) {
  switch (type) {
    case PatchType::json: return "application/json-patch+json";
    case PatchType::merge: return "application/merge-patch+json";
    case PatchType::strategic: return "application/strategic-merge-patch+json";
    case PatchType::apply: return "application/apply-patch+yaml";
  }
  return "";
}

Json delete_body(const DeleteOptions& options) {
  Json body = Json::object();
  body["kind"] = "DeleteOptions";
  body["apiVersion"] = "v1";
  if (options.grace_period_seconds) body["gracePeriodSeconds"] = *options.grace_period_seconds;
  switch (options.propagation) {
    case Propagation::unset: break;
    case Propagation::orphan: body["propagationPolicy"] = "Orphan"; break;
    case Propagation::background: body["propagationPolicy"] = "Background"; break;
    case Propagation::foreground: body["propagationPolicy"] = "Foreground"; break;
  }
  if (!options.uid.empty()) body["preconditions"]["uid"] = options.uid;
  if (!options.resource_version.empty()) body["preconditions"]["resourceVersion"] = options.resource_version;
  return body;
}

ErrorCode code_from_status(int http_status, std::string_view reason) {
  switch (http_status) {
    case 401: return ErrorCode::unauthorized;
    case 403: return ErrorCode::forbidden;
    case 404: return ErrorCode::not_found;
    case 409: return reason == "AlreadyExists" ? ErrorCode::already_exists : ErrorCode::conflict;
    case 410: return ErrorCode::gone;
    case 408:
    case 504: return ErrorCode::timeout;
    case 429:
    case 500:
    case 502:
    case 503: return ErrorCode::unavailable;
    default: return ErrorCode::invalid;
  }
}

constexpr int tries_when_throttled = 10;  ///< as client-go

/// How long a server that has too much to do wants the same request put off. Leases have their own beat, and no time for that.
std::optional<Duration> wait_asked_for(const HttpResponse& response, std::string_view target) {
  if (response.status != 429 || target.find("/leases") != std::string_view::npos) return std::nullopt;
  const std::string_view text = response.headers.get("Retry-After");
  int seconds = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), seconds);
  if (text.empty() || error != std::errc() || end != text.data() + text.size() || seconds < 0) return std::nullopt;
  return std::chrono::seconds(std::min(seconds, 60));
}

/// A server behind a proxy, such as Rancher's, has its API below a path. "" for others.
std::string path_before_api(const Kubeconfig& config) {
  if (config.servers.empty()) return "";
  const std::string& server = config.servers.front();
  const std::size_t scheme = server.find("://");
  const std::size_t slash = scheme == std::string::npos ? scheme : server.find('/', scheme + 3);
  if (slash == std::string::npos) return "";
  std::string path = server.substr(slash);
  while (path.ends_with('/')) path.pop_back();
  return path;
}

Credentials credentials_in(const Kubeconfig& config) { return {config.token, config.certificate_pem, config.key_pem}; }

HttpClientOptions http_options(Runtime& runtime, const Kubeconfig& config, const ClientOptions& options) {
  HttpClientOptions http;
  if (!config.proxy_url.empty()) http.dial = [&runtime, url = config.proxy_url](runtime::ConnectOptions to) { return connect_through_proxy(runtime, url, std::move(to)); };
  http.connect_timeout = options.connect_timeout;
  http.request_timeout = options.request_timeout;
  bool tls = false;
  for (const std::string& server : config.servers) {
    bool this_tls = false;
    auto endpoint = parse_server_url(server, this_tls);
    if (!endpoint) continue;  // reported by the loader of the kubeconfig; an unusable server is like an unreachable one
    tls = tls || this_tls;
    http.servers.push_back(endpoint.value());
  }
  if (tls) {
    runtime::TlsClientOptions security;
    security.ca_pem = config.ca_pem;
    security.certificate_pem = config.certificate_pem;
    security.key_pem = config.key_pem;
    security.server_name = config.server_name;
    security.insecure = config.insecure;
    http.tls = security;
    http.http2 = true;
  }
  return http;
}

}  // namespace

Result<runtime::Endpoint> parse_server_url(std::string_view url, bool& tls) {
  TRY(Url parts, parse_url(url));
  tls = parts.tls;
  return std::move(parts.at);
}

Error error_from_status(int http_status, std::string_view body, std::string_view doing) {
  std::string message;
  std::string reason;
  if (auto status = parse_json(body); status && status.value().is_object()) {
    message = text_at(status.value(), {"message"});
    reason = text_at(status.value(), {"reason"});
  }
  if (message.empty()) message = std::string(body.substr(0, 200));
  if (message.empty()) message = std::string(runtime::status_text(http_status));
  return Error(code_from_status(http_status, reason), std::string(doing) + ": " + message, http_status, reason);
}

KubernetesClient::KubernetesClient(Runtime& runtime, Kubeconfig config, ClientOptions options)
    : runtime_(runtime), config_(std::move(config)), options_(std::move(options)), http_(runtime, http_options(runtime, config_, options_)) {
  open_watches_.previous = open_watches_.next = &open_watches_;
}

KubernetesClient::~KubernetesClient() {
  while (open_watches_.next != &open_watches_) open_watches_.next->unlink();
  open_watches_.previous = open_watches_.next = nullptr;
}

void KubernetesClient::reconnect() {
  http_.replace_options(http_options(runtime_, config_, options_));
  for (runtime::Link* link = open_watches_.next; link != &open_watches_;) {
    auto& watch = static_cast<OpenWatch&>(*link);
    link = link->next;
    watch.stop();
  }
}

void KubernetesClient::replace_config(Kubeconfig config) {
  config_ = std::move(config);
  token_.clear();
  http_.replace_options(http_options(runtime_, config_, options_));
}

const std::string& KubernetesClient::bearer_token() {
  if (config_.token_file.empty()) return config_.token;
  if (token_.empty() || runtime_.now() - token_read_ >= token_reread_interval) {
    if (auto text = runtime_.disk().read(config_.token_file)) {
      token_ = runtime::word_of(std::move(text.value()));
    }
    token_read_ = runtime_.now();
  }
  return token_.empty() ? config_.token : token_;
}

HttpClientOptions api_http_options(Runtime& runtime, const Kubeconfig& config, const ClientOptions& options) { return http_options(runtime, config, options); }

std::string api_path_prefix(const Kubeconfig& config) { return path_before_api(config); }

Task<Result<Kubeconfig>> with_current_credentials(Runtime& runtime, Kubeconfig config) {
  if (const auto source = std::exchange(config.credential_source, nullptr)) {
    CO_TRY(const Credentials now, co_await source->current(runtime));
    config.token = now.token;
    if (!now.certificate_pem.empty()) std::tie(config.certificate_pem, config.key_pem) = std::tie(now.certificate_pem, now.key_pem);
  }
  if (const std::string file = std::exchange(config.token_file, ""); !file.empty()) {
    CO_TRY(const std::string token, runtime.disk().read(file));
    config.token = runtime::word_of(token);
  }
  co_return config;
}

Task<Result<void>> KubernetesClient::take_credentials() {
  const std::shared_ptr<CredentialSource> source = config_.credential_source;
  CO_TRY(Credentials now, co_await source->current(runtime_));
  config_.token = std::move(now.token);
  if (now.certificate_pem.empty() || now.certificate_pem == config_.certificate_pem) co_return runtime::success();
  config_.certificate_pem = std::move(now.certificate_pem);
  config_.key_pem = std::move(now.key_pem);
  http_.replace_options(http_options(runtime_, config_, options_));
  co_return runtime::success();
}

Task<bool> KubernetesClient::renew_credentials(std::string token, std::string certificate_pem) {
  config_.credential_source->reject(token, certificate_pem);
  const auto taken = co_await take_credentials();
  co_return taken && (config_.token != token || config_.certificate_pem != certificate_pem);
}

HttpRequest KubernetesClient::make_request(std::string method, std::string target) {
  HttpRequest request;
  request.method = std::move(method);
  request.target = path_before_api(config_) + std::move(target);
  request.headers.add("Accept", "application/json");
  request.headers.add("User-Agent", options_.user_agent);
  const std::string& token = bearer_token();
  if (!token.empty()) request.headers.add("Authorization", "Bearer " + token);
  return request;
}

void KubernetesClient::note_answer(const Result<HttpResponse>& answer) {
  const bool failed = !answer || answer.value().status >= 500;
  if (!failed && answer.value().status > 399) return;
  if (!failed && !served_ && options_.ends_back_off_early) served_again_.notify_all();
  served_ = !failed;
}

Task<void> KubernetesClient::back_off(Duration wait) { (void)co_await served_again_.wait_for(runtime_, wait); }

Task<Result<HttpResponse>> KubernetesClient::send(HttpRequest request, bool write) {
  if (const Duration wait = options_.rate_limit.take(runtime_.now()); wait > Duration::zero()) co_await runtime_.sleep_for(wait);
  Duration timeout = options_.request_timeout;
  // Lease objects are how leadership is kept and given back, so they are never held back by it.
  const bool guarded = write && write_deadline_ && request.target.find("/leases") == std::string::npos;
  if (guarded) {
    const Duration left = write_deadline_() - runtime_.now();
    if (left <= Duration::zero()) {
      Error lost(ErrorCode::forbidden, request.method + " " + request.target + ": not sent, no longer the leader");
      co_return lost;
    }
    timeout = std::min(timeout, left);
  }
  auto response = co_await http_.request(std::move(request), timeout);
  note_answer(response);
  co_return response;
}

Task<Result<std::string>> KubernetesClient::send_text(std::string method, std::string target, std::string body, std::string content_type,
                                                      bool write, std::string doing) {
  bool may_renew = config_.credential_source != nullptr;
  for (int tries = 1;; ++tries) {
    Credentials sent;
    if (config_.credential_source) {
      CO_TRY(co_await take_credentials());
      sent = credentials_in(config_);
    }
    HttpRequest request = make_request(method, target);
    if (!body.empty()) {
      request.headers.add("Content-Type", content_type);
      request.body = body;
    }
    auto response = co_await send(std::move(request), write);
    if (!response) co_return runtime::wrap(response.error(), doing);
    if (response.value().status == 401 && std::exchange(may_renew, false)) {  // it had no effect, so it can be repeated
      const bool is_renewed = co_await renew_credentials(sent.token, sent.certificate_pem);
      if (is_renewed) continue;
    }
    const auto wait = tries < tries_when_throttled ? wait_asked_for(response.value(), target) : std::nullopt;
    if (wait) {
      co_await runtime_.sleep_for(*wait);
      continue;
    }
    if (response.value().status > 399) co_return error_from_status(response.value().status, response.value().body, doing);
    co_return std::move(response.value().body);
  }
}

Task<Result<Json>> KubernetesClient::send_json(std::string method, std::string target, std::string body, std::string content_type,
                                               bool write) {
  std::string doing = method + " " + std::string(std::string_view(target).substr(0, target.find('?')));
  auto answer = co_await send_text(std::move(method), std::move(target), std::move(body), std::move(content_type), write, doing);
  if (!answer) co_return answer.error();
  auto object = parse_json(answer.value());
  if (!object) co_return runtime::wrap(object.error(), doing);
  co_return std::move(object.value());
}

Task<Result<std::string>> KubernetesClient::raw(std::string method, std::string target, std::string body, std::string content_type) {
  std::string doing = method + " " + target;
  const bool write = method != "GET" && method != "HEAD";
  return send_text(std::move(method), std::move(target), std::move(body), std::move(content_type), write, std::move(doing));
}

Task<Result<Json>> KubernetesClient::get(ResourceType type, std::string namespace_name, std::string name) {
  ASSERT(!name.empty());
  return send_json("GET", type.path(namespace_name, name), "", "", false);
}

Task<Result<ObjectPointer>> KubernetesClient::get_shared(ResourceType type, std::string namespace_name, std::string name) {
  ASSERT(!name.empty());
  const std::string path = type.path(namespace_name, name);
  CO_TRY(std::string text, co_await raw("GET", path));
  if (text.ends_with('\n')) text.pop_back();
  if (ObjectPointer object = runtime::read_shared_json(text)) co_return object;
  co_return runtime::wrap(parse_json(text).error(), "GET " + path);
}

Task<Result<ObjectList>> KubernetesClient::list(ResourceType type, ListOptions options) {
  const std::string target = list_target(type, options);
  std::string doing = "GET " + target.substr(0, target.find('?'));
  auto body = co_await send_text("GET", target, "", "", false, doing);
  if (!body) co_return body.error();
  auto list = lists_.read(type, target, body.value());
  if (!list) co_return runtime::wrap(list.error(), doing);
  co_return std::move(list.value());
}

Task<Result<ObjectList>> KubernetesClient::list_all(ResourceType type, ListOptions options, std::int64_t page_size) {
  ObjectList all;
  options.limit = page_size;
  for (;;) {
    auto page = co_await list(type, options);
    if (!page && page.error().code == ErrorCode::gone && !options.continue_token.empty()) {
      // The token expired while we read: begin again, whole this time, as client-go's pager does.
      all.items.clear();
      options.continue_token.clear();
      options.limit = 0;
      continue;
    }
    if (!page) co_return page.error();
    for (ObjectPointer& item : page.value().items) all.items.push_back(std::move(item));
    all.resource_version = page.value().resource_version;
    options.continue_token = page.value().continue_token;
    options.resource_version.clear();
    options.resource_version_match.clear();
    if (options.continue_token.empty()) co_return all;
  }
}

Task<Result<Watch>> KubernetesClient::watch(ResourceType type, WatchOptions options) {
  Query query(type.path(options.namespace_name));
  query.add("watch", "true");
  query.add_flag("allowWatchBookmarks", options.bookmarks);
  query.add("labelSelector", options.label_selector);
  query.add("fieldSelector", options.field_selector);
  query.add("resourceVersion", options.resource_version);
  if (options.timeout > Duration::zero()) {
    query.add("timeoutSeconds", std::to_string(std::chrono::duration_cast<std::chrono::seconds>(options.timeout).count()));
  }
  std::string doing = "watch " + type.plural;
  auto stream = co_await open_stream(query.take(), std::move(doing));
  if (!stream) co_return stream.error();
  Watch watch(std::move(stream.value()));
  co_return std::move(watch);
}

Task<Result<runtime::HttpStream>> KubernetesClient::open_stream(std::string target, std::string doing) {
  Credentials sent;
  if (config_.credential_source) {
    CO_TRY(co_await take_credentials());
    sent = credentials_in(config_);
  }
  auto stream = co_await http_.open_stream(make_request("GET", target));
  if (stream && stream.value().status() == 401 && config_.credential_source) {
    const bool is_renewed = co_await renew_credentials(sent.token, sent.certificate_pem);
    if (is_renewed) stream = co_await http_.open_stream(make_request("GET", target));
  }
  if (!stream) co_return runtime::wrap(stream.error(), doing);
  if (stream.value().status() > 399) {
    std::string body;
    for (;;) {
      auto more = co_await stream.value().read_some();
      if (!more || more.value().empty() || body.size() > 65536) break;
      body += more.value();
    }
    co_return error_from_status(stream.value().status(), body, doing);
  }
  co_return std::move(stream);
}

namespace {

struct EventLine {
  std::string type;
  ObjectPointer object;  ///< null if there is none
};

/// API servers write {"type":"ADDED","object":{...}}. The object is read by its own text: then it shares its value with all who have read
/// the same version of it, be it from another watch or from the store.
Result<EventLine> read_event(std::string_view line) {
  constexpr std::string_view before_type = "{\"type\":\"", before_object = "\",\"object\":";
  EventLine event;
  if (line.starts_with(before_type) && line.ends_with('}')) {
    const std::string_view rest = line.substr(before_type.size());
    const std::size_t type_end = rest.find('"');
    if (rest.substr(std::min(type_end, rest.size())).starts_with(before_object)) {
      event.object = runtime::read_shared_json(rest.substr(type_end + before_object.size(), rest.size() - type_end - before_object.size() - 1));
      event.type = rest.substr(0, type_end);
      if (event.object != nullptr) return event;
    }
  }
  TRY(Json whole, parse_json(line));
  event.type = text_at(whole, {"type"});
  if (whole.is_object() && whole.contains("object")) event.object = std::make_shared<const Json>(std::move(whole["object"]));
  return event;
}

}  // namespace

Task<Result<std::optional<WatchEvent>>> Watch::next() {
  for (;;) {
    auto line = co_await stream_.read_line();
    if (!line) co_return line.error();
    if (!line.value()) co_return std::optional<WatchEvent>();
    if (line.value()->empty()) continue;
    auto read = read_event(*line.value());
    if (!read) co_return runtime::wrap(read.error(), "watch event");
    const std::string& type = read.value().type;
    ObjectPointer& object = read.value().object;
    if (object == nullptr) {
      Error corrupt(ErrorCode::corrupt, "watch event without object");
      co_return corrupt;
    }
    if (type == "ERROR") {
      const int status = int(integer_at(*object, {"code"}, 500));
      co_return error_from_status(status, object->dump(), "watch");
    }
    WatchEventType event_type = WatchEventType::bookmark;
    if (type == "ADDED") {
      event_type = WatchEventType::added;
    } else if (type == "MODIFIED") {
      event_type = WatchEventType::modified;
    } else if (type == "DELETED") {
      event_type = WatchEventType::deleted;
    } else if (type != "BOOKMARK") {
      continue;  // a newer server's event: nothing we could do with it
    }
    std::optional<WatchEvent> event;
    event.emplace(event_type, std::move(object));
    co_return event;
  }
}

Task<Result<Json>> KubernetesClient::create(ResourceType type, Json object, WriteOptions options) {
  if (!object.contains("apiVersion")) object["apiVersion"] = type.api_version();
  if (!object.contains("kind")) object["kind"] = type.kind;
  return send_json("POST", write_target(type.path(namespace_of(object)), options), runtime::json_text(object), "application/json", true);
}

Task<Result<Json>> KubernetesClient::update(ResourceType type, Json object, WriteOptions options) {
  ASSERT(!name_of(object).empty());
  if (!object.contains("apiVersion")) object["apiVersion"] = type.api_version();
  if (!object.contains("kind")) object["kind"] = type.kind;
  return send_json("PUT", write_target(type.path(namespace_of(object), name_of(object)), options), runtime::json_text(object), "application/json", true);
}

Task<Result<Json>> KubernetesClient::update_status(ResourceType type, Json object, WriteOptions options) {
  ASSERT(!name_of(object).empty());
  if (!object.contains("apiVersion")) object["apiVersion"] = type.api_version();
  if (!object.contains("kind")) object["kind"] = type.kind;
  return send_json("PUT", write_target(type.path(namespace_of(object), name_of(object), "status"), options), runtime::json_text(object),
                   "application/json", true);
}

Task<Result<Json>> KubernetesClient::patch(ResourceType type, std::string namespace_name, std::string name, PatchType patch_type,
                                           Json patch, std::string subresource, WriteOptions options) {
  ASSERT(!name.empty());
  return send_json("PATCH", write_target(type.path(namespace_name, name, subresource), options), runtime::json_text(patch),
                   std::string(content_type_of(patch_type)), true);
}

Task<Result<Json>> KubernetesClient::remove(ResourceType type, std::string namespace_name, std::string name, DeleteOptions options) {
  ASSERT(!name.empty());
  return send_json("DELETE", type.path(namespace_name, name), delete_body(options).dump(), "application/json", true);
}

Task<Result<Json>> KubernetesClient::remove_collection(ResourceType type, ListOptions which, DeleteOptions options) {
  return send_json("DELETE", list_target(type, which), delete_body(options).dump(), "application/json", true);
}

Task<Result<Json>> KubernetesClient::evict(std::string namespace_name, std::string pod, DeleteOptions options) {
  Json body = Json::object();
  body["apiVersion"] = "policy/v1";
  body["kind"] = "Eviction";
  body["metadata"]["name"] = pod;
  body["metadata"]["namespace"] = namespace_name;
  Json delete_options = delete_body(options);
  delete_options.erase("kind");
  delete_options.erase("apiVersion");
  if (!delete_options.empty()) body["deleteOptions"] = std::move(delete_options);
  return send_json("POST", types::pods.path(namespace_name, pod, "eviction"), runtime::json_text(body), "application/json", true);
}

Task<Result<Json>> KubernetesClient::bind(std::string namespace_name, std::string pod, std::string pod_uid, std::string node) {
  Json body = Json::object();
  body["apiVersion"] = "v1";
  body["kind"] = "Binding";
  body["metadata"]["name"] = pod;
  body["metadata"]["namespace"] = namespace_name;
  if (!pod_uid.empty()) body["metadata"]["uid"] = pod_uid;
  body["target"]["apiVersion"] = "v1";
  body["target"]["kind"] = "Node";
  body["target"]["name"] = node;
  return send_json("POST", types::pods.path(namespace_name, pod, "binding"), runtime::json_text(body), "application/json", true);
}

Task<Result<Json>> KubernetesClient::subresource(std::string method, ResourceType type, std::string namespace_name, std::string name,
                                                 std::string subresource, Json body) {
  const bool write = method != "GET";
  return send_json(std::move(method), type.path(namespace_name, name, subresource), body.is_null() ? "" : runtime::json_text(body), "application/json",
                   write);
}

Task<Result<Json>> KubernetesClient::update_with_retry(ResourceType type, std::string namespace_name, std::string name, Change change,
                                                       bool status) {
  Duration wait = std::chrono::milliseconds(10);
  for (int attempt = 1;; ++attempt) {
    auto current = co_await get(type, namespace_name, name);
    if (!current) co_return current.error();
    if (!change(current.value())) co_return std::move(current.value());
    auto updating = status ? update_status(type, std::move(current.value())) : update(type, std::move(current.value()));
    auto updated = co_await std::move(updating);
    if (updated || updated.error().code != ErrorCode::conflict || attempt >= conflict_retries_max) co_return updated;
    const Duration jittered = runtime_.random().between(wait, wait * 2);
    co_await runtime_.sleep_for(jittered);
    wait *= 2;
  }
}

}  // namespace skidpad::client
