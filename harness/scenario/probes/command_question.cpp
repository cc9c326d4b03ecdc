// Runs a program of this machine. It inherits few variables, because its output is recorded and skidpad can hide only the secrets that it
// knows.
#include "harness/runtime/last_line.hpp"
#include "harness/scenario/probes/command_site.hpp"

namespace skidpad::scenario::probes {
namespace {

class CommandQuestion final : public Question {
 public:
  explicit CommandQuestion(Setting setting) : setting_(setting), run_(setting.run), probe_(setting.probe) {}

  std::string subject() const override { return std::filesystem::path(probe_.command.front()).filename(); }

  Task<Result<void>> ask() override {
    CO_TRY(runtime::HostCommandSpec spec, co_await site_.spec());
    CO_TRY(complete(spec));
    const auto end = co_await runtime::await_host_command(run_.runtime, spec);
    if (!end) {
      co_return setting_.blame(ErrorCode::invalid, "command",
                               end.error().message + "; expected a program, or a script whose interpreter is installed");
    }
    co_return check(end.value());
  }

 private:
  Result<void> complete(runtime::HostCommandSpec& spec) const {
    const std::string kubeconfig = spec.environment.at("KUBECONFIG");
    spec.words = probe_.command;
    spec.time_max = 2 * setting_.timeout();
    spec.output_bytes_max = answer_bytes_max;
    spec.inherits_environment = false;
    for (const auto& [name, value] : probe_.env) spec.environment[name] = value;
    for (const char* name : {"PATH", "HOME", "USER", "LANG", "TMPDIR"}) {
      if (const std::string value = run_.runtime.environment(name); !value.empty()) spec.environment.emplace(name, value);
    }
    for (const auto& [name, source] : probe_.secret_env) {
      TRY(spec.environment[name], setting_.secrets.read(source));
    }
    spec.environment["KUBECONFIG"] = kubeconfig;
    return runtime::success();
  }

  Result<void> check(const runtime::HostCommandEnd& end) const {
    const std::string output = runtime::last_line_of(end.output), complaint = runtime::last_line_of(end.error_output);
    const std::string& said = complaint.empty() ? output : complaint;
    if (end.code != 0) {
      return Error(ErrorCode::unavailable, subject() + " exited with " + std::to_string(end.code) + (said.empty() ? "" : ": " + said));
    }
    auto matched = check_match(probe_, "the output", end.output);
    if (!matched && !output.empty()) matched.error().message += ", and ends with: " + output;
    return matched;
  }

  Setting setting_;
  RunContext& run_;
  const Probe& probe_;
  CommandSite site_{run_, &setting_.secrets};
};

}  // namespace

std::unique_ptr<Question> make_command_question(Setting setting) { return std::make_unique<CommandQuestion>(setting); }

}  // namespace skidpad::scenario::probes
