// Runs a program of this machine. It inherits few variables, because its output is recorded and skidpad can hide only the secrets that it knows.
#include "harness/client/kubernetes/api_access.hpp"
#include "harness/driver/adopted/private_kubeconfig.hpp"
#include "harness/runtime/real/host_command.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/probes/route.hpp"

namespace skidpad::scenario::probes {
namespace {

std::string last_line_of(std::string_view text) {
  text = text.substr(0, text.find_last_not_of(" \r\n") + 1);
  return std::string(text.substr(text.rfind('\n') + 1));
}

class CommandQuestion final : public Question {
 public:
  explicit CommandQuestion(Setting setting) : setting_(setting), run_(setting.run), probe_(setting.probe) {}

  std::string subject() const override { return std::filesystem::path(probe_.command.front()).filename(); }

  Task<Result<void>> ask() override {
    CO_TRY(co_await update_kubeconfig());
    CO_TRY(const runtime::HostCommandSpec spec, command_spec());
    const auto command = runtime::HostCommand::start(spec);
    if (!command) co_return setting_.blame(ErrorCode::invalid, "command", command.error().message + "; expected a program, or a script whose interpreter is installed");
    for (;;) {
      if (const auto end = command.value()->poll()) co_return check(*end);
      co_await run_.runtime.sleep_for(std::chrono::milliseconds(5));
    }
  }

 private:
  Task<Result<void>> update_kubeconfig() {
    client::Kubeconfig api = co_await reachable_api(run_);
    CO_TRY(client::Kubeconfig config, co_await client::with_current_credentials(run_.runtime, std::move(api)));
    config.namespace_name = run_.plan.workload_namespace;
    for (const std::string& secret : {config.key_pem, config.token, config.proxy_url}) setting_.secrets.add(secret);
    const std::string text = client::write_kubeconfig(config);
    if (text == kubeconfig_text_) co_return runtime::success();
    CO_TRY(kubeconfig_, driver::adopted::PrivateKubeconfig::with_text(run_.runtime.disk(), text));
    kubeconfig_text_ = text;
    co_return runtime::success();
  }

  Result<runtime::HostCommandSpec> command_spec() const {
    runtime::HostCommandSpec spec{.words = probe_.command, .environment = probe_.env, .time_max = 2 * setting_.timeout(), .output_bytes_max = answer_bytes_max, .inherits_environment = false};
    if (run_.plan.scenario.loaded.files) spec.working_directory = run_.plan.scenario.loaded.files->folder;
    for (const char* name : {"PATH", "HOME", "USER", "LANG", "TMPDIR"}) {
      if (const std::string value = run_.runtime.environment(name); !value.empty()) spec.environment.emplace(name, value);
    }
    for (const auto& [name, source] : probe_.secret_env) {
      TRY(spec.environment[name], setting_.secrets.read(source));
    }
    spec.environment["KUBECONFIG"] = kubeconfig_->path();
    spec.environment.emplace("KUBECACHEDIR", kubeconfig_->path() + "-cache");  // clusters of different runs share their address
    return spec;
  }

  Result<void> check(const runtime::HostCommandEnd& end) const {
    const std::string output = last_line_of(end.output), complaint = last_line_of(end.error_output);
    const std::string& said = complaint.empty() ? output : complaint;
    if (end.code != 0) return Error(ErrorCode::unavailable, subject() + " exited with " + std::to_string(end.code) + (said.empty() ? "" : ": " + said));
    auto matched = check_match(probe_, "the output", end.output);
    if (!matched && !output.empty()) matched.error().message += ", and ends with: " + output;
    return matched;
  }

  Setting setting_;
  RunContext& run_;
  const Probe& probe_;
  std::unique_ptr<driver::adopted::PrivateKubeconfig> kubeconfig_;
  std::string kubeconfig_text_;
};

}  // namespace

std::unique_ptr<Question> make_command_question(Setting setting) { return std::make_unique<CommandQuestion>(setting); }

}  // namespace skidpad::scenario::probes
