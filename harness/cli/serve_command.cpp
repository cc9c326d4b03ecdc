#include "harness/cli/serve_command.hpp"

#include <algorithm>
#include <iostream>

#include "harness/cli/night/night_store.hpp"
#include "harness/cli/served_folder.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/http/http_server.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/usage_error.hpp"
#include "reports/trend.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using runtime::HttpRequest;
using runtime::HttpResponder;
using runtime::HttpResponse;
using runtime::Result;
using runtime::Task;

constexpr char text_type[] = "text/plain; charset=utf-8", page_type[] = "text/html; charset=utf-8";
constexpr std::uint64_t piece = 256 << 10;

HttpResponse answer(int status, const char* type, std::string body) {
  HttpResponse response;
  response.status = status;
  response.headers.add("Content-Type", type);
  response.headers.add("X-Content-Type-Options", "nosniff");
  response.headers.add("Cache-Control", "no-store");
  response.headers.add("Content-Security-Policy",
                       "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; connect-src 'self'; base-uri 'none'; "
                       "form-action 'none'; frame-ancestors 'none'");
  response.body = std::move(body);
  return response;
}

HttpResponse not_found() { return answer(404, text_type, "There is no such run or file.\n"); }

HttpResponse moved_to(std::string place) {
  HttpResponse response = answer(301, text_type, "");
  response.headers.add("Location", std::move(place));
  return response;
}

/// The pages that skidpad writes itself. Everything else is untrusted text, whatever its name.
bool is_page_of_ours(const fs::path& file) { return file.filename() == history::file_name::report || file.filename() == "index.html"; }

class Site {
 public:
  Site(runtime::Runtime& runtime, ServedFolder folder, bool is_local)
      : runtime_(runtime), folder_(std::move(folder)), is_local_(is_local) {}

  Task<void> handle(const HttpRequest& request, HttpResponder& responder) {
    const std::string_view path = request.path();
    constexpr std::string_view files = "/files/";
    const auto file = path.starts_with(files) ? folder_.find(path.substr(files.size())) : std::nullopt;
    std::error_code error;
    if (request.method == "GET" && is_welcome(request) && file && fs::is_regular_file(*file, error)) {
      co_await send_file(*file, responder);
      co_return;
    }
    HttpResponse response = page_for(request, file);
    (void)co_await responder.send(std::move(response));
  }

 private:
  /// Guards against DNS rebinding: another website could point its own name at this machine and read the runs.
  bool is_welcome(const HttpRequest& request) const {
    const std::string_view host = request.headers.get("Host");
    const std::string_view name = host.substr(0, host.rfind(':'));
    return !is_local_ || name == "localhost" || (name.starts_with("127.") && runtime::is_ipv4(name)) || name.empty();
  }

  HttpResponse page_for(const HttpRequest& request, const std::optional<fs::path>& folder) {
    const std::string_view path = request.path();
    constexpr std::string_view runs = "/runs/";
    if (request.method != "GET" && request.method != "HEAD") return answer(405, text_type, "Only GET: nothing can be changed here.\n");
    if (!is_welcome(request)) {
      return answer(403, text_type, "Served for this machine only; open it as http://127.0.0.1 or http://localhost.\n");
    }
    try {
      if (path == "/") return answer(200, page_type, reports::run_list_html(folder_.list()));
      if (path == "/trend") return answer(200, page_type, trend_page());
      if (path == "/metrics") return answer(200, "text/plain; version=0.0.4; charset=utf-8", metrics());
      std::error_code error;
      // For a HEAD request.
      if (folder && !fs::is_directory(*folder, error)) return answer(200, is_page_of_ours(*folder) ? page_type : text_type, "");
      if (folder) return path.ends_with('/') ? answer(200, page_type, list_files(*folder)) : moved_to(std::string(path) + "/");
      if (path.starts_with(runs)) return run_page(path, path.substr(runs.size()));
    } catch (const UsageError& bad) {
      return answer(500, text_type, std::string(bad.what()) + "\n");
    }
    return not_found();
  }

  std::string trend_page() {
    return reports::trend_html(folder_.trend(), [this](const std::string& directory) {
      std::error_code error;
      const fs::path real = fs::canonical(directory, error);
      return error ? "" : "/runs/" + reports::encoded_path(folder_.path_of(real)) + "/";
    });
  }

  HttpResponse run_page(std::string_view path, std::string_view encoded) {
    const auto directory = folder_.find(encoded);
    std::error_code error;
    if (!directory || !fs::is_regular_file(*directory / history::file_name::header, error)) return not_found();
    if (!path.ends_with('/')) return moved_to(std::string(path) + "/");
    const fs::path report = *directory / history::file_name::report;
    if (fs::is_regular_file(report, error)) return answer(200, page_type, history::read_file(report.string()));
    return answer(200, page_type, reports::live_run_html(history::read_run_directory(directory->string()), folder_.path_of(*directory)));
  }

  std::string list_files(const fs::path& folder) const {
    std::vector<reports::ListedFile> files;
    std::error_code error;
    for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
      std::error_code gone;
      const bool is_folder = at->is_directory(gone);
      files.push_back({at->path().filename().string() + (is_folder ? "/" : ""), is_folder ? 0 : at->file_size(gone)});
    }
    std::sort(files.begin(), files.end(), [](const auto& a, const auto& b) { return a.name < b.name; });
    return reports::file_list_html(folder_.path_of(folder), files);
  }

  std::string metrics() {
    const reports::RunList list = folder_.list();
    std::map<std::string, int> counts{{"running", 0}, {"pass", 0}, {"fail", 0}, {"unknown", 0}, {"not_applicable", 0}, {"broken_off", 0}};
    for (const reports::ListedRun& run : list.runs) {
      ++counts[run.is_running ? "running" : counts.contains(run.verdict) ? run.verdict : "broken_off"];
    }
    std::string text = "# TYPE skidpad_runs gauge\n# HELP skidpad_runs Run directories, by verdict or state.\n";
    for (const auto& [state, count] : counts) text += "skidpad_runs{state=\"" + state + "\"} " + std::to_string(count) + "\n";
    return text + reports::trend_metrics(folder_.trend());
  }

  /// In pieces, since logs can be long.
  Task<void> send_file(fs::path file, HttpResponder& responder) {
    runtime::HttpHeaders headers = answer(200, is_page_of_ours(file) ? page_type : text_type, "").headers;
    const Result<void> started = co_await responder.start_stream(200, std::move(headers));
    if (!started) co_return;
    for (std::uint64_t at = 0;;) {
      Result<std::string> bytes = runtime_.disk().read_from(file.string(), at, piece);
      if (!bytes || bytes.value().empty()) break;
      at += bytes.value().size();
      const Result<void> written = co_await responder.write_chunk(std::move(bytes).value());
      if (!written) co_return;
    }
    (void)co_await responder.end_stream();
  }

  runtime::Runtime& runtime_;
  ServedFolder folder_;
  bool is_local_;
};

}  // namespace

int serve(const ServeCommand& command) {
  const auto at = runtime::parse_endpoint(command.listen);
  if (!at) {
    throw UsageError("--listen: " + command.listen + ": " + at.error().message + "; expected an address and a port such as 127.0.0.1:8080");
  }
  if (is_in_store(command.directory)) {
    throw UsageError(command.directory + ": only folders can be served; fix: skidpad merge " + command.directory +
                     " --out night && skidpad serve night");
  }
  ServedFolder folder(command.directory);
  runtime::RealRuntimeOptions options;
  options.program = "skidpad";
  options.stops_on_signal = true;
  options.log_level = runtime::LogLevel::warning;
  runtime::RealRuntime runtime(options);
  runtime::ListenOptions listen;
  listen.at = at.value();
  auto listener = runtime.network().listen(std::move(listen));
  if (!listener) throw UsageError("--listen: " + command.listen + ": " + listener.error().message);
  const runtime::Endpoint local = listener.value()->local();
  const bool is_local = local.address.starts_with("127.");
  std::cout << "http://" << runtime::to_text(local.address == "0.0.0.0" ? runtime::Endpoint{"localhost", local.port} : local)
            << "/  runs below " << runtime::printable(command.directory) << "; Ctrl-C ends it" << std::endl;
  if (!is_local) std::cerr << "note: everybody who reaches this machine can read them" << std::endl;
  Site site(runtime, std::move(folder), is_local);
  runtime::HttpServer server(runtime,
                             [&site](const HttpRequest& request, HttpResponder& responder) { return site.handle(request, responder); });
  try {
    runtime.run_until_complete(server.serve(std::move(listener).value()));
  } catch (const runtime::Cancelled&) {
    // Ctrl-C
  }
  return 0;
}

}  // namespace skidpad::cli
