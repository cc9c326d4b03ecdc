#include "harness/scenario/controller_call.hpp"

#include <algorithm>
#include <span>

#include "harness/cluster/own_controller.hpp"
#include "harness/fault/processes.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::scenario {
namespace {

/// In the order of runtime::FileCall.
constexpr std::string_view file_verbs[] = {"READ", "WRITE", "RENAME", "REMOVE"};
constexpr std::string_view methods[] = {"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"};
constexpr std::size_t path_size_max = 500;  ///< after its first slash

bool begins_with_one_of(std::span<const std::string_view> verbs, std::string_view text) {
  return std::ranges::any_of(verbs,
                             [text](std::string_view verb) { return text.starts_with(verb) && text.substr(verb.size()).starts_with(' '); });
}

Callee callee_of(const runtime::HttpRequest& request) {
  if (request.headers.get("Authorization").starts_with("AWS4")) return Callee::backup_store;
  if (request.path().starts_with("/v3/")) return Callee::etcd;
  return request.path().starts_with("/api") ? Callee::api : Callee::other;
}

/// Whether the request only reads. etcd's gateway uses POST for reads too.
bool only_asks_etcd(const runtime::HttpRequest& request) {
  constexpr std::string_view questions[] = {"/range", "/list", "/status", "/hash", "/hashkv", "/snapshot", "/watch"};
  if (request.path().ends_with("/alarm")) return request.body.find("ACTIVATE") == std::string::npos;
  return std::ranges::any_of(questions, [&request](std::string_view question) { return request.path().ends_with(question); });
}

bool is_call_pattern(std::string_view text) {
  if (!is_file_call(text) && !begins_with_one_of(methods, text)) return false;
  text.remove_prefix(text.find(' ') + 1);
  return text.starts_with('/') && text.size() - 1 <= path_size_max &&
         text.find_first_not_of("-ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._~/%:*") == std::string_view::npos;
}

}  // namespace

ControllerCall describe_call(std::string process, const runtime::HttpRequest& request) {
  const Callee callee = callee_of(request);
  const bool is_read = request.method == "GET" || request.method == "HEAD" || (callee == Callee::etcd && only_asks_etcd(request));
  return {
      .process = std::move(process), .text = request.method + " " + std::string(request.path()), .callee = callee, .is_write = !is_read};
}

ControllerCall describe_call(std::string process, runtime::FileCall call, const std::string& path) {
  return {.process = std::move(process),
          .text = std::string(file_verbs[static_cast<std::size_t>(call)]) + " " + path,
          .callee = Callee::disk,
          .is_write = call != runtime::FileCall::read};
}

bool is_file_call(std::string_view text) { return begins_with_one_of(file_verbs, text); }

std::string site_of_file(const std::string& path) {
  constexpr int folders_max = 3;  // deeper ones are named after pods and members
  std::size_t slash = 0;
  for (int folders = 0; folders < folders_max && path.find('/', slash + 1) != std::string::npos; ++folders) {
    slash = path.find('/', slash + 1);
  }
  const std::string name = runtime::file_name(path);
  return path.substr(0, slash) + "/*" + name.substr(std::min(name.rfind('.'), name.size()));
}

std::string site_of(const runtime::PromiseBase& awaited_by) {
  std::string site;
  for (const runtime::PromiseBase* frame = &awaited_by; frame != nullptr; frame = frame->caller) {
    const std::string_view file = frame->file;
    if (file.find("harness/runtime/") != std::string_view::npos || file.find("harness/client/") != std::string_view::npos) continue;
    site.append(site.empty() ? "" : " < ").append(file.substr(file.rfind('/') + 1)).append(":").append(std::to_string(frame->line));
  }
  return site;
}

language::TextRule call_pattern_rule() {
  static const std::string pattern = "^(?:" + runtime::joined(methods, "|") + "|" + runtime::joined(file_verbs, "|") +
                                     ") /[-A-Za-z0-9._~/%:*]{0," + std::to_string(path_size_max) + "}$";
  return {pattern, is_call_pattern,
          "an HTTP method in capitals and a path without a query, such as \"PATCH /api/v1/nodes/*\"; or READ, WRITE, RENAME or REMOVE and "
          "a file"};
}

bool is_bundled_controller(std::string_view process) {
  const fault::ProcessType* const type = fault::find_process(process);
  return type != nullptr && (type->self_hosted_only || !type->controller.empty()) && process != cluster::own_controller_word;
}

}  // namespace skidpad::scenario
