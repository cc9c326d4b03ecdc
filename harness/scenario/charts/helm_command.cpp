#include "harness/scenario/charts/helm_command.hpp"

#include <re2/re2.h>

#include <fstream>

#include "harness/runtime/printable.hpp"
#include "harness/scenario/charts/post_render.hpp"

namespace skidpad::scenario {

std::string complaint_of_helm(const std::string& error_output) {
  const std::size_t error = ("\n" + error_output).find("\nError: ");
  std::string text;
  std::size_t depth = 0;
  for (const char letter : error == std::string::npos ? error_output : error_output.substr(error + 7)) {
    if (letter == '{' && depth++ == 0) text += "{...}";
    if (depth == 0) text += letter;
    if (letter == '}' && depth > 0) --depth;
  }
  static const RE2 spaces(R"(\s+)"), mutable_fields("updates to statefulset spec for fields other than [^&]* are forbidden");
  RE2::GlobalReplace(&text, spaces, " ");
  RE2::GlobalReplace(&text, mutable_fields, "an immutable field, such as selector, serviceName or volumeClaimTemplates, has changed");
  text.erase(text.find_last_not_of(' ') + 1);
  return runtime::printable(text);
}

/// Helm 3 takes a program, and Helm 4 a plugin. The files are in the cache folder, which is deleted with the kubeconfig.
Task<runtime::Result<void>> HelmCommand::add_post_renderer(runtime::HostCommandSpec& spec, const Json& edits) {
  runtime::HostCommandSpec asking = spec;
  asking.words = {"helm", "version", "--template={{.Version}}"};
  CO_TRY(const runtime::HostCommandEnd version, co_await runtime::await_host_command(run_.runtime, asking));
  const std::string plugins = spec.environment.at("KUBECACHEDIR") + "/plugins", folder = plugins + "/skidpad";
  const std::string& program = run_.plan.options.skidpad_program;
  const Json plugin{
      {"apiVersion", "v1"},      {"type", "postrenderer/v1"},
      {"name", "skidpad"},       {"version", "1.0.0"},
      {"runtime", "subprocess"}, {"runtimeConfig", {{"platformCommand", Json::array({{{"command", "${SKIDPAD_POST_RENDERER}"}}})}}}};
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  std::filesystem::permissions(plugins, std::filesystem::perms::owner_all, error);
  const bool is_written = (std::ofstream(folder + "/edits.json") << edits.dump() << std::flush) &&
                          (std::ofstream(folder + "/plugin.yaml") << plugin.dump() << std::flush);
  if (!is_written) co_return runtime::Error(runtime::ErrorCode::io, "write to " + folder);
  const bool takes_program = version.output.starts_with("v3.");
  if (!takes_program) spec.environment.insert({{"HELM_PLUGINS", plugins}, {"SKIDPAD_POST_RENDERER", program}});
  spec.words.push_back("--post-renderer=" + (takes_program ? program : "skidpad"));
  for (const std::string& argument : {std::string(post_render_verb), folder + "/edits.json"}) {
    spec.words.push_back("--post-renderer-args=" + argument);
  }
  co_return runtime::success();
}

Task<runtime::Result<runtime::HostCommandEnd>> HelmCommand::run_to_end(std::vector<std::string> words, std::vector<std::string> arguments,
                                                                       Json edits) {
  CO_TRY(runtime::HostCommandSpec spec, co_await site_.spec());
  for (const char* name : {"CONTEXT", "APISERVER", "TOKEN", "ASUSER", "ASGROUPS", "CAFILE", "TLS_SERVER_NAME"}) {
    spec.environment[std::string("HELM_KUBE") + name] = "";
  }
  spec.environment.insert({{"HELM_DRIVER", "secret"}, {"HELM_DEBUG", "false"}, {"HELM_MAX_HISTORY", "0"}});
  spec.words = {"helm"};
  spec.words.insert(spec.words.end(), words.begin(), words.end());
  spec.words.push_back("--namespace=" + namespace_name_);
  if (words.front() != "get") spec.words.push_back("--timeout=" + runtime::format_go_duration(timeout_));
  if (!edits.empty()) {
    CO_TRY(co_await add_post_renderer(spec, edits));
  }
  spec.words.emplace_back("--");
  spec.words.insert(spec.words.end(), arguments.begin(), arguments.end());
  spec.time_max = (2 * timeout_) + std::chrono::minutes(1);
  spec.output_bytes_max = manifest_bytes_max;
  co_return co_await runtime::await_host_command(run_.runtime, spec);
}

Task<HelmEnd> HelmCommand::run(std::vector<std::string> words, std::vector<std::string> arguments, Json edits) {
  auto ran = co_await run_to_end(std::move(words), std::move(arguments), std::move(edits));
  HelmEnd end;
  if (!ran) end.why = "cannot " + ran.error().message;
  else if (ran.value().timed_out) end.why = "it did not end in time";
  else if (ran.value().code > 1) end.why = "it ended with exit code " + std::to_string(ran.value().code);
  if (!end.why.empty()) co_return end;
  end.exited = true;
  end.output = std::move(ran.value().output);
  if (ran.value().code != 0) end.why = ran.value().error_output.empty() ? "it gave no reason" : complaint_of_helm(ran.value().error_output);
  co_return end;
}

}  // namespace skidpad::scenario
