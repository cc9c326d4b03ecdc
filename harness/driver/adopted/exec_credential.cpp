#include "harness/driver/adopted/exec_credential.hpp"

#include <unistd.h>

#include <cstdlib>

#include "harness/driver/adopted/renewed_credentials.hpp"
#include "harness/driver/adopted/user_kubeconfig.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/interactive.hpp"
#include "harness/runtime/json_text.hpp"
#include "harness/runtime/real/own_environment.hpp"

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

/// "aws" is found on PATH.
std::string executable_of(const std::string& command) {
  if (command.starts_with('/')) return command;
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

/// What a plugin with `provideClusterInfo` is told.
Json cluster_info_of(const Json& cluster, const client::Kubeconfig& config) {
  Json info = {{"server", config.servers.front()},
               {"tls-server-name", config.server_name},
               {"insecure-skip-tls-verify", config.insecure},
               {"proxy-url", config.proxy_url}};
  info["certificate-authority-data"] = runtime::base64_encode(config.ca_pem);
  for (const Json& extension : runtime::list_at(cluster, {"cluster", "extensions"})) {
    if (text_at(extension, {"name"}) == "client.authentication.k8s.io/exec") info["config"] = runtime::find(extension, {"extension"});
  }
  return info;
}

runtime::ProcessSpec process_of(const Json& exec, std::string executable, Json cluster_info) {
  runtime::ProcessSpec spec;
  spec.executable = std::move(executable);
  for (const Json& argument : runtime::list_at(exec, {"args"})) {
    spec.arguments.push_back(argument.is_string() ? argument.get<std::string>() : argument.dump());
  }
  spec.environment = runtime::own_environment();
  for (const Json& variable : runtime::list_at(exec, {"env"})) spec.environment[text_at(variable, {"name"})] = text_at(variable, {"value"});
  Json info;
  info["apiVersion"] = text_at(exec, {"apiVersion"});
  info["kind"] = "ExecCredential";
  info["spec"]["interactive"] = false;
  if (runtime::find(exec, {"provideClusterInfo"}) == true) info["spec"]["cluster"] = std::move(cluster_info);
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

Task<void> end_late(runtime::Runtime& runtime, runtime::InteractiveProcess& process, const std::atomic<bool>& is_abandoned, bool& late) {
  for (const runtime::Instant due = runtime.now() + answer_within; runtime.now() < due && !is_abandoned;) co_await runtime.sleep_for(100ms);
  late = true;
  process.signal(runtime::Signal::kill);
}

/// What it printed.
Task<Result<std::string>> run_command(runtime::RealRuntime& runtime, runtime::ProcessSpec spec, const std::atomic<bool>& is_abandoned) {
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
  beside.spawn("limit", end_late(runtime, process, is_abandoned, late));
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

Result<IssuedCredentials> ask_plugin(runtime::RealRuntime& runtime, const runtime::ProcessSpec& plugin,
                                     const std::atomic<bool>& is_abandoned) {
  TRY(const std::string printed, runtime.run_until_complete(run_command(runtime, plugin, is_abandoned)));
  const auto credential = runtime::parse_json(printed);
  const Json status = credential ? runtime::find(credential.value(), {"status"}) : Json();
  IssuedCredentials issued{
      .credentials = {text_at(status, {"token"}), text_at(status, {"clientCertificateData"}), text_at(status, {"clientKeyData"})}};
  if (issued.credentials.token.empty() && issued.credentials.certificate_pem.empty()) {
    return Error(ErrorCode::invalid, runtime::file_name(plugin.executable) + " printed no ExecCredential with a token or a certificate");
  }
  if (runtime::WallTime expires; runtime::parse_rfc3339(text_at(status, {"expirationTimestamp"}), expires)) issued.expires = expires;
  return issued;
}

Result<std::shared_ptr<client::CredentialSource>> start_plugin(runtime::RealRuntime& runtime, const Json& exec, Json cluster_info) {
  if (text_at(exec, {"interactiveMode"}) == "Always") {
    return Error(ErrorCode::unsupported, "logs in at a terminal; expected a token, such as `kubectl create token` gives");
  }
  const std::string command = text_at(exec, {"command"}), hint = text_at(exec, {"installHint"});
  std::string executable = executable_of(command);
  if (executable.empty()) {
    return Error(ErrorCode::not_found,
                 "gets its credentials from " + command + ", which is not on PATH" + (hint.empty() ? "" : "; " + hint));
  }
  const runtime::ProcessSpec plugin = process_of(exec, std::move(executable), std::move(cluster_info));
  TRY(IssuedCredentials first, ask_plugin(runtime, plugin, false));
  return renewed_credentials(std::move(first), runtime.wall_now(), [plugin](const std::atomic<bool>& is_abandoned) {
    runtime::RealRuntime own;
    return ask_plugin(own, plugin, is_abandoned);
  });
}

}  // namespace

Result<UserAccess> load_user_access(runtime::RealRuntime& runtime, const std::string& path, const std::string& context) {
  TRY(Json document, read_context(runtime.disk(), path, context));
  Json& users = document["users"];
  const Json exec = users.empty() ? Json() : runtime::find(users[0], {"user", "exec"});
  if (exec.is_object()) users[0]["user"].erase("exec");
  auto parsed = client::parse_kubeconfig(runtime::json_text(document), runtime.disk(), "/");
  if (!parsed) return wrap(parsed.error(), "reading kubeconfig " + path);
  UserAccess access;
  access.context = text_at(document, {"current-context"});
  client::Kubeconfig& config = access.config = std::move(parsed.value());
  if (!config.token_file.empty()) {
    config.credential_source = token_file_credentials(std::exchange(config.token_file, ""), config.token);
  } else if (exec.is_object()) {
    auto source = start_plugin(runtime, exec, cluster_info_of(document["clusters"][0], config));
    if (!source) return wrap(source.error(), "the user " + config.user_name + " of kubeconfig " + path);
    config.credential_source = std::move(source.value());
  }
  return access;
}

}  // namespace skidpad::driver::adopted
