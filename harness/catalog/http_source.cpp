// Fetches a catalog from a web server: one archive, or plain files found through the server's directory listings.
#include <algorithm>

#include "harness/catalog/source.hpp"
#include "harness/client/url.hpp"
#include "harness/runtime/archive.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/http/http_client.hpp"

namespace skidpad::catalog {
namespace {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::Task;

constexpr int redirects_max = 5;
constexpr std::size_t served_files_max = 20'000, folder_depth_max = 6, archive_bytes_max = 64 << 20;
constexpr char trusted_authorities[] = "/etc/ssl/certs/ca-certificates.crt";

/// The names that a page links to below itself: folders end in a slash.
std::vector<std::string> names_in(std::string_view page) {
  std::vector<std::string> names;
  for (std::size_t at = 0; (at = page.find("href=", at)) != page.npos;) {
    at += 5;
    const char quote = at < page.size() ? page[at] : ' ';
    if (quote != '"' && quote != '\'') continue;
    const std::string_view link = page.substr(at + 1, page.find(quote, at + 1) - at - 1);
    std::string name;
    if (!runtime::percent_decode(link.starts_with("./") ? link.substr(2) : link, name, false)) continue;
    const std::string_view bare = std::string_view(name).substr(0, name.size() - (name.ends_with('/') ? 1 : 0));
    const bool is_name = !bare.empty() && !bare.starts_with('.') && bare.find_first_of("/?#:\\") == bare.npos;
    if (is_name && std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
  }
  return names;
}

class HttpFetch {
 public:
  HttpFetch(runtime::Runtime& runtime, SourceOptions options) : runtime_(runtime), options_(std::move(options)) {}

  Task<Result<std::string>> run() {
    std::map<std::string, std::string> files;
    if (options_.location.kind == SourceKind::archive) {
      CO_TRY(std::string bytes, co_await get(options_.location.address));
      auto unpacked = runtime::read_archive(bytes, {.odd_entries = runtime::OddEntries::left_out, .bytes_max = 256 << 20});
      if (!unpacked) co_return Error(ErrorCode::corrupt, "the archive " + unpacked.error().message);
      files = std::move(unpacked.value());
      drop_common_folder(files);
    } else {
      std::string root = options_.location.address;
      if (!root.ends_with('/')) root += '/';
      CO_TRY(co_await collect(root, "", 0, files));
    }
    // An error page, or a server without directory listings, must not replace the last good copy.
    if (std::none_of(files.begin(), files.end(), [](const auto& file) { return file.first.find("compose.y") != std::string::npos; })) {
      const Error nothing(
          ErrorCode::not_found,
          options_.location.address + " holds no templates; expected infra-templates/NAME/config.yml and numbered folders beside it");
      co_return nothing;
    }
    co_return store(files);
  }

 private:
  /// Git hosting sites pack a repository into one folder that is named after the commit. This strips that folder.
  static void drop_common_folder(std::map<std::string, std::string>& files) {
    if (files.empty()) return;
    const std::string first = files.begin()->first.substr(0, files.begin()->first.find('/') + 1);
    const bool is_common = !first.empty() && !first.ends_with("templates/") &&
                           std::all_of(files.begin(), files.end(), [&](const auto& file) { return file.first.starts_with(first); });
    if (!is_common) return;
    std::map<std::string, std::string> inner;
    for (auto& [name, bytes] : files) inner[name.substr(first.size())] = std::move(bytes);
    files = std::move(inner);
  }

  Task<Result<void>> collect(std::string url, std::string folder, std::size_t depth, std::map<std::string, std::string>& files) {
    CO_TRY(const std::string page, co_await get(url));
    for (const std::string& name : names_in(page)) {
      if (files.size() >= served_files_max) {
        const Error many(ErrorCode::invalid, options_.location.address + " has more than " + std::to_string(served_files_max) + " files");
        co_return many;
      }
      const std::string path = folder + name;
      if (name.ends_with('/')) {
        if (depth == folder_depth_max) continue;
        CO_TRY(co_await collect(url + runtime::percent_encode(name.substr(0, name.size() - 1)) + "/", path, depth + 1, files));
      } else if (depth > 0) {
        CO_TRY(files[path], co_await get(url + runtime::percent_encode(name)));
      }
    }
    co_return runtime::success();
  }

  Task<Result<std::string>> get(std::string address) {
    const std::string first_host = host_of(address);
    for (int redirects = 0; redirects <= redirects_max; ++redirects) {
      CO_TRY(const client::Url url, client::parse_url(address));
      runtime::HttpClient& http = client_for(url);
      runtime::HttpRequest request;
      request.target = url.target.empty() ? "/" : url.target;
      request.headers.set("Host", url.host);
      request.headers.set("User-Agent", "skidpad");
      // Do not send the credentials to another host after a redirect.
      if (!options_.location.password.empty() && host_of(address) == first_host) {
        request.headers.set("Authorization", "Basic " + runtime::base64_encode(options_.location.user + ":" + options_.location.password));
      }
      auto answer = co_await http.request(std::move(request), options_.time_max);
      if (!answer) co_return wrap(answer.error(), "GET " + address);
      const int status = answer.value().status;
      if (status == 200 && answer.value().body.size() <= archive_bytes_max) co_return std::move(answer.value().body);
      const std::string next(answer.value().headers.get("Location"));
      if (status < 300 || status >= 400 || next.empty()) {
        const Error refused(ErrorCode::unavailable,
                            "GET " + address + ": " +
                                (status == 200 ? "more than " + std::to_string(archive_bytes_max) + " bytes"
                                               : std::to_string(status) + " " + std::string(runtime::status_text(status))));
        co_return refused;
      }
      address = next.starts_with('/') ? (url.tls ? "https://" : "http://") + url.host + next : next;
    }
    const Error lost(ErrorCode::unavailable,
                     "GET " + options_.location.address + ": sent on more than " + std::to_string(redirects_max) + " times");
    co_return lost;
  }

  static std::string host_of(const std::string& address) {
    const auto url = client::parse_url(address);
    return url ? (url.value().tls ? "https://" : "http://") + url.value().host : "";
  }

  runtime::HttpClient& client_for(const client::Url& url) {
    std::unique_ptr<runtime::HttpClient>& client = clients_[(url.tls ? "https://" : "http://") + url.host];
    if (client) return *client;
    runtime::HttpClientOptions options;
    options.servers = {url.at};
    if (url.tls) {
      runtime::TlsClientOptions tls;
      const auto trusted = runtime_.disk().read(trusted_authorities, 16 << 20);
      tls.ca_pem = options_.ca_pem.empty() && trusted ? trusted.value() : options_.ca_pem;
      tls.server_name = url.at.address;
      options.tls = std::move(tls);
    }
    client = std::make_unique<runtime::HttpClient>(runtime_, std::move(options));
    return *client;
  }

  /// Writes the files beside the last good copy, and then replaces it.
  Result<std::string> store(const std::map<std::string, std::string>& files) {
    runtime::Disk& disk = runtime_.disk();
    const std::string fresh = options_.cache + "/fresh", current = options_.cache + "/current";
    (void)disk.remove_recursively(fresh);
    for (const auto& [name, bytes] : files) {
      TRY(disk.make_directories(runtime::parent_path(fresh + "/" + name), 0700));
      TRY(disk.write(fresh + "/" + name, bytes, 0600));
    }
    (void)disk.remove_recursively(current);
    TRY(disk.rename(fresh, current));
    return current;
  }

  runtime::Runtime& runtime_;
  SourceOptions options_;
  std::map<std::string, std::unique_ptr<runtime::HttpClient>> clients_;
};

}  // namespace

Task<Result<std::string>> fetch_by_http(runtime::Runtime& runtime, SourceOptions options) {
  HttpFetch fetch(runtime, std::move(options));
  co_return co_await fetch.run();
}

}  // namespace skidpad::catalog
