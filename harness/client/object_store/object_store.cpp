#include "harness/client/object_store/object_store.hpp"

#include <algorithm>

#include "harness/client/kubernetes/kubeconfig.hpp"
#include "harness/client/url.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::client {

using runtime::Error;
using runtime::ErrorCode;
using runtime::HttpRequest;
using runtime::HttpResponse;
using runtime::Result;
using runtime::success;
using runtime::Task;

namespace {

/// The text of the first <tag> from a position on; moves behind it. None if there is none.
std::optional<std::string> next_element(std::string_view xml, std::string_view tag, std::size_t& at) {
  const std::string open = "<" + std::string(tag) + ">", close = "</" + std::string(tag) + ">";
  const std::size_t begin = xml.find(open, at);
  if (begin == std::string_view::npos) return std::nullopt;
  const std::size_t end = xml.find(close, begin);
  if (end == std::string_view::npos) return std::nullopt;
  at = end + close.size();
  std::string text;
  const std::string_view raw = xml.substr(begin + open.size(), end - begin - open.size());
  static constexpr std::pair<std::string_view, char> entities[] = {{"&amp;", '&'}, {"&lt;", '<'}, {"&gt;", '>'}, {"&quot;", '"'}, {"&apos;", '\''}, {"&#39;", '\''}, {"&#34;", '"'}};
  for (std::size_t i = 0; i < raw.size();) {
    const auto* entity = std::find_if(std::begin(entities), std::end(entities), [&](const auto& one) { return raw.substr(i).starts_with(one.first); });
    if (entity != std::end(entities)) {
      text += entity->second;
      i += entity->first.size();
    } else {
      text += raw[i++];
    }
  }
  return text;
}

std::string element(std::string_view xml, std::string_view tag) {
  std::size_t at = 0;
  return next_element(xml, tag, at).value_or("");
}

constexpr runtime::Duration first_retry_pause = std::chrono::milliseconds(250);
bool is_worth_retrying(ErrorCode code) { return code == ErrorCode::unavailable || code == ErrorCode::connection_lost; }

constexpr int redirects_max = 3;
bool is_redirect(int status) { return status == 307 || status == 308; }

/// What passes by itself says nothing about the object: who asked for the newest backup must not take an older one for it.
ErrorCode code_of(int status, std::string_view reason) {
  const bool passes = status >= 500 || status == 408 || status == 429 || is_redirect(status) || reason == "RequestTimeout" || reason == "SlowDown" || reason == "OperationAborted";
  if (passes) return ErrorCode::unavailable;
  if (status == 404) return ErrorCode::not_found;
  return status == 401 || status == 403 ? ErrorCode::forbidden : ErrorCode::invalid;
}

runtime::HttpClientOptions http_options(const S3Options& options, const Url& place) {
  runtime::HttpClientOptions http;
  if (place.tls) {
    runtime::TlsClientOptions wanted;
    wanted.ca_pem = options.ca_pem;
    wanted.server_name = place.at.address;
    http.tls = std::move(wanted);
  }
  http.servers = {place.at};
  http.connect_timeout = std::min<runtime::Duration>(options.timeout, std::chrono::seconds(5));
  http.request_timeout = options.timeout;
  return http;
}

class S3Store final : public ObjectStore {
 public:
  S3Store(runtime::Runtime& runtime, S3Options options, const Url& place) : runtime_(runtime), options_(std::move(options)), http_(runtime, http_options(options_, place)), host_(place.host) {}

  Task<Result<void>> put(std::string name, std::string bytes) override {
    HttpRequest request = make("PUT", name, "");
    request.headers.add("Content-Type", "application/octet-stream");
    const runtime::Sha256 digest = runtime::sha256(bytes);  // once: a snapshot may be large
    request.headers.add("x-amz-content-sha256", runtime::to_hex(digest));
    request.headers.add("x-amz-checksum-sha256", runtime::base64_encode(runtime::bytes_of(digest)));  // buckets with Object Lock demand one
    request.body = std::move(bytes);
    auto answer = co_await send(std::move(request), "PUT " + name);
    if (!answer) co_return answer.error();
    co_return success();
  }

  Task<Result<std::string>> get(std::string name) override {
    auto answer = co_await send(make("GET", name, ""), "GET " + name);
    if (!answer) co_return answer.error();
    co_return std::move(answer.value().body);
  }

  Task<Result<void>> remove(std::string name) override {
    auto answer = co_await send(make("DELETE", name, ""), "DELETE " + name);
    if (!answer && answer.error().code != ErrorCode::not_found) co_return answer.error();
    co_return success();
  }

  Task<Result<std::vector<StoredObject>>> list(std::string prefix) override {
    std::vector<StoredObject> objects;
    std::string token;
    for (;;) {
      std::string query = "?list-type=2&max-keys=" + std::to_string(options_.page_size) + "&prefix=" + s3_encode(prefix, false);
      if (!token.empty()) query += "&continuation-token=" + s3_encode(token, false);
      auto answer = co_await send(make("GET", "", query), "list " + prefix);
      if (!answer) co_return answer.error();
      const std::string& xml = answer.value().body;
      std::size_t at = 0;
      while (const auto entry = next_element(xml, "Contents", at)) {
        StoredObject object;
        object.name = element(*entry, "Key");
        object.size_bytes = std::strtoull(element(*entry, "Size").c_str(), nullptr, 10);
        objects.push_back(std::move(object));
      }
      if (element(xml, "IsTruncated") != "true") break;
      const std::string next = element(xml, "NextContinuationToken");
      if (next.empty() || next == token) co_return Error(ErrorCode::corrupt, "list of bucket " + options_.bucket + ": truncated without a token to go on");
      token = next;
    }
    std::sort(objects.begin(), objects.end(), [](const StoredObject& a, const StoredObject& b) { return a.name < b.name; });
    co_return objects;
  }

 private:
  HttpRequest make(std::string method, const std::string& name, const std::string& query) const {
    HttpRequest request;
    request.method = std::move(method);
    request.target = "/" + s3_encode(options_.bucket, false) + (name.empty() ? "" : "/" + s3_encode(name, true)) + query;
    request.headers.add("Host", host_);
    return request;
  }

  /// Every request of this client can be repeated without harm.
  Task<Result<HttpResponse>> send(HttpRequest request, std::string doing) {
    runtime::Duration pause = first_retry_pause;
    for (int attempt = 1;; ++attempt, pause *= 2) {
      auto answer = co_await send_once(request, doing);
      if (answer || attempt >= options_.attempts_max || !is_worth_retrying(answer.error().code)) co_return answer;
      co_await runtime_.sleep_for(runtime_.random().between(pause, 2 * pause));
    }
  }

  Task<Result<HttpResponse>> send_once(const HttpRequest& request, std::string doing) {
    doing = "S3 " + options_.endpoint + " bucket " + options_.bucket + ": " + doing;
    HttpRequest signed_request = request;
    sign_s3(signed_request, options_.credentials, options_.region, runtime_.wall_now());
    auto answer = co_await http_.request(std::move(signed_request), options_.timeout);
    for (int redirects = 0; answer && is_redirect(answer.value().status) && redirects < redirects_max; ++redirects) {
      // A new bucket is served elsewhere for some hours, until its name has gone round.
      auto elsewhere = parse_url(answer.value().headers.get("Location"));
      if (!elsewhere) break;
      auto redirected = send_to(std::move(elsewhere.value()), request);
      answer = co_await std::move(redirected);
    }
    if (!answer) co_return runtime::wrap(answer.error(), doing);
    const int status = answer.value().status;
    if (status >= 200 && status < 300) co_return std::move(answer.value());
    const std::string reason = element(answer.value().body, "Code");
    co_return Error(code_of(status, reason), doing + ": " + (reason.empty() ? "status " + std::to_string(status) : reason + ": " + element(answer.value().body, "Message")), status, reason);
  }

  Task<Result<HttpResponse>> send_to(Url place, HttpRequest request) {
    request.target = place.target.empty() ? "/" : place.target;
    request.headers.set("Host", place.host);
    sign_s3(request, options_.credentials, options_.region, runtime_.wall_now());
    runtime::HttpClient client(runtime_, http_options(options_, place));
    co_return co_await client.request(std::move(request), options_.timeout);
  }

  runtime::Runtime& runtime_;
  S3Options options_;
  runtime::HttpClient http_;
  std::string host_;
};

class DirectoryStore final : public ObjectStore {
 public:
  DirectoryStore(runtime::Runtime& runtime, std::string path) : runtime_(runtime), path_(std::move(path)) {}

  Task<Result<void>> put(std::string name, std::string bytes) override {
    const std::string path = path_ + "/" + name;
    CO_TRY(runtime_.disk().make_directories(runtime::parent_path(path)));
    co_return runtime_.disk().write_atomically(path, bytes, 0600);
  }
  Task<Result<std::string>> get(std::string name) override { co_return runtime_.disk().read(path_ + "/" + name); }
  Task<Result<void>> remove(std::string name) override {
    auto removed = runtime_.disk().remove(path_ + "/" + name);
    if (!removed && removed.error().code != ErrorCode::not_found) co_return removed.error();
    co_return success();
  }
  Task<Result<std::vector<StoredObject>>> list(std::string prefix) override {
    std::vector<StoredObject> objects;
    const std::size_t slash = prefix.rfind('/');
    const std::string folder = slash == std::string::npos ? "" : prefix.substr(0, slash + 1);
    auto names = runtime_.disk().list(path_ + "/" + folder);
    if (!names && names.error().code == ErrorCode::not_found) co_return objects;
    if (!names) co_return names.error();
    for (const std::string& name : names.value()) {
      const auto status = runtime_.disk().status(path_ + "/" + folder + name);
      StoredObject object;
      object.name = folder + name;
      if (!status || status.value().is_directory || !object.name.starts_with(prefix)) continue;
      object.size_bytes = status.value().size_bytes;
      objects.push_back(std::move(object));
    }
    co_return objects;
  }

 private:
  runtime::Runtime& runtime_;
  std::string path_;
};

}  // namespace

Task<Result<std::unique_ptr<ObjectStore>>> open_s3(runtime::Runtime& runtime, S3Options options) {
  auto endpoint = parse_url(options.endpoint);
  if (!endpoint) co_return runtime::wrap(endpoint.error(), "S3 endpoint");
  const Url& place = endpoint.value();
  if (place.target.size() > 1) co_return Error(ErrorCode::invalid, "S3 endpoint " + options.endpoint + ": has a path; expected http://HOST:PORT or https://HOST");
  std::unique_ptr<ObjectStore> store = std::make_unique<S3Store>(runtime, std::move(options), place);
  co_return store;
}

std::unique_ptr<ObjectStore> open_directory(runtime::Runtime& runtime, std::string path) { return std::make_unique<DirectoryStore>(runtime, std::move(path)); }

}  // namespace skidpad::client
