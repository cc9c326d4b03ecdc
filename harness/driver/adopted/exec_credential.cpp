#include "harness/driver/adopted/exec_credential.hpp"

#include <unistd.h>

#include <cstdlib>

#include "harness/runtime/base64.hpp"
#include "harness/runtime/interactive.hpp"
#include "harness/runtime/real/own_environment.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::driver::adopted {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::Task;
using runtime::text_at;
using namespace std::chrono_literals;

namespace {

constexpr runtime::Duration answer_within = 60s;
constexpr std::size_t error_bytes_max = 500;

Json* named_entry(Json& document, const char* list, const std::string& name) {
  const auto found = document.find(list);
  if (found == document.end() || !found->is_array()) return nullptr;
  for (Json& entry : *found) {
    if (text_at(entry, {"name"}) == name) return &entry;
  }
  return nullptr;
}

/// "aws" is found on PATH, "./login" beside the kubeconfig.
std::string executable_of(const std::string& command, const std::string& directory) {
  if (command.starts_with('/')) return command;
  if (command.find('/') != std::string::npos) return directory + "/" + command;
  const char* path = std::getenv("PATH");
  std::string rest = path == nullptr ? "" : path;
  while (!rest.empty()) {
    const std::size_t end = std::min(rest.find(':'), rest.size());
    const std::string candidate = rest.substr(0, end) + "/" + command;
    if (::access(candidate.c_str(), X_OK) == 0) return candidate;
    rest.erase(0, end + 1);
  }
  return "";
}

runtime::ProcessSpec process_of(const Json& exec, std::string executable) {
  runtime::ProcessSpec spec;
  spec.executable = std::move(executable);
  for (const Json& argument : runtime::list_at(exec, {"args"})) spec.arguments.push_back(argument.is_string() ? argument.get<std::string>() : argument.dump());
  spec.environment = runtime::own_environment();
  for (const Json& variable : runtime::list_at(exec, {"env"})) spec.environment[text_at(variable, {"name"})] = text_at(variable, {"value"});
  Json info;
  info["apiVersion"] = text_at(exec, {"apiVersion"});
  info["kind"] = "ExecCredential";
  info["spec"]["interactive"] = false;
  spec.environment["KUBERNETES_EXEC_INFO"] = info.dump();
  return spec;
}

Task<void> collect(runtime::InteractiveProcess& process, std::string& said) {
  for (;;) {
    std::string more = co_await process.read_error();
    if (more.empty()) co_return;
    if (said.size() < error_bytes_max) said += more;
  }
}

Task<void> end_late(runtime::Runtime& runtime, runtime::InteractiveProcess& process, bool& late) {
  co_await runtime.sleep_for(answer_within);
  late = true;
  process.signal(runtime::Signal::kill);
}

/// What it printed.
Task<Result<std::string>> run_command(runtime::RealRuntime& runtime, runtime::ProcessSpec spec) {
  auto* processes = dynamic_cast<runtime::InteractiveProcesses*>(&runtime.processes());
  ASSERT(processes != nullptr);
  const std::string program = runtime::file_name(spec.executable);
  auto started = processes->start(std::move(spec), runtime::InteractiveOptions{});
  if (!started) co_return started.error();
  runtime::InteractiveProcess& process = *started.value();
  std::string printed, said;
  bool late = false;
  runtime::TaskGroup beside(runtime.stop());
  beside.spawn("errors", collect(process, said));
  beside.spawn("limit", end_late(runtime, process, late));
  for (;;) {
    std::string more = co_await process.read_output();
    if (more.empty()) break;
    printed += more;
  }
  const runtime::ExitStatus status = co_await process.wait();
  co_await beside.stop_and_join();
  if (late) co_return Error(ErrorCode::timeout, program + " gave no credentials within a minute");
  if (status.code == 0) co_return printed;
  while (!said.empty() && said.back() == '\n') said.pop_back();
  co_return Error(ErrorCode::unauthorized, program + " ended with code " + std::to_string(status.code) + (said.empty() ? "" : ": " + said));
}

}  // namespace

Result<UserAccess> load_user_access(runtime::RealRuntime& runtime, const std::string& path, const std::string& context) {
  const std::string doing = "reading kubeconfig " + path;
  auto text = runtime.disk().read(path);
  if (!text) return wrap(text.error(), doing);
  auto read = runtime::parse_yaml(text.value());
  if (!read) return wrap(read.error(), doing);
  Json document = std::move(read.value());
  const std::string directory = runtime::parent_path(path);
  UserAccess access;
  Json* chosen = named_entry(document, "contexts", context);
  Json* user = chosen == nullptr ? nullptr : named_entry(document, "users", text_at(*chosen, {"context", "user"}));
  const Json exec = user == nullptr ? Json() : runtime::find(*user, {"user", "exec"});
  if (exec.is_object()) {
    const std::string who = "the user " + text_at(*user, {"name"}) + " of kubeconfig " + path;
    if (text_at(exec, {"interactiveMode"}) == "Always") return Error(ErrorCode::unsupported, who + " logs in at a terminal; expected a token, such as `kubectl create token` gives");
    const std::string command = text_at(exec, {"command"});
    std::string executable = executable_of(command, directory);
    if (executable.empty()) return Error(ErrorCode::not_found, who + " gets its credentials from " + command + ", which is not on PATH" + (text_at(exec, {"installHint"}).empty() ? "" : "; " + text_at(exec, {"installHint"})));
    auto printed = runtime.run_until_complete(run_command(runtime, process_of(exec, std::move(executable))));
    if (!printed) return wrap(printed.error(), who);
    const auto credential = runtime::parse_json(printed.value());
    const Json& status = credential ? runtime::find(credential.value(), {"status"}) : Json();
    const std::string token = text_at(status, {"token"}), certificate = text_at(status, {"clientCertificateData"});
    if (token.empty() && certificate.empty()) return Error(ErrorCode::invalid, who + ": " + command + " printed no ExecCredential with a token or a certificate");
    Json& settings = (*user)["user"];
    settings.erase("exec");
    if (!token.empty()) settings["token"] = token;
    if (!certificate.empty()) {
      settings["client-certificate-data"] = runtime::base64_encode(certificate);
      settings["client-key-data"] = runtime::base64_encode(text_at(status, {"clientKeyData"}));
    }
    access.valid_until = text_at(status, {"expirationTimestamp"});
  }
  auto config = client::parse_kubeconfig(document.dump(), runtime.disk(), directory, context);
  if (!config) return wrap(config.error(), doing);
  access.config = std::move(config.value());
  return access;
}

}  // namespace skidpad::driver::adopted
