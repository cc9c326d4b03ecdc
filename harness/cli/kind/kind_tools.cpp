#include "harness/cli/kind/kind_tools.hpp"

#include <cstdlib>
#include <iostream>
#include <sstream>

#include "harness/cli/installation.hpp"
#include "harness/cluster/portable_objects.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/own_environment.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {

CommandEnd run_tool(std::vector<std::string> arguments) {
  runtime::RealRuntimeOptions real;
  real.stops_on_signal = true;
  real.log_level = runtime::LogLevel::warning;
  runtime::RealRuntime runtime(real);
  runtime::ProcessSpec spec;
  spec.executable = arguments.front();
  spec.arguments.assign(arguments.begin() + 1, arguments.end());
  spec.environment = runtime::own_environment();
  auto ended = runtime.run_until_complete(runtime.processes().run(std::move(spec), 1 << 20));
  if (!ended) return {127, ended.error().message};
  return {ended.value().status.code, std::move(ended.value().output)};
}

std::string must_run(const std::vector<std::string>& arguments, const std::string& doing) {
  constexpr std::size_t shown_bytes_max = 4000;
  CommandEnd end = run_tool(arguments);
  if (end.code == 0) return std::move(end.output);
  std::istringstream output(end.output.substr(end.output.size() - std::min(end.output.size(), shown_bytes_max)));
  for (std::string line; std::getline(output, line);) runtime::print_line(std::cerr, "    " + line);
  throw std::runtime_error(doing + " failed with exit code " + std::to_string(end.code));
}

std::string find_engine() {
  if (const char* chosen = std::getenv("KIND_EXPERIMENTAL_PROVIDER"); chosen != nullptr && *chosen != '\0') return find_on_path(chosen);
  // Search in the same order as kind. The name alone is not enough, because Podman also installs itself as docker.
  std::string docker = find_on_path("docker");
  if (!docker.empty() && run_tool({docker, "-v"}).output.starts_with("Docker version")) return docker;
  for (const char* name : {"nerdctl", "podman"}) {
    if (std::string path = find_on_path(name); !path.empty()) return path;
  }
  return docker;
}

std::string find_kind() {
  if (find_engine().empty()) {
    throw UsageError("--driver: kind needs a container engine, and there is none on PATH; fix: " + std::string(engine_advice));
  }
  std::string program = find_on_path("kind");
  if (program.empty()) throw UsageError("--driver: the program kind is not on PATH; fix: " + std::string(kind_advice));
  return program;
}

std::string as_node_tag(const std::string& release) { return release.starts_with('v') ? release : "v" + release; }

std::string node_image(const std::string& release) {
  const char* variable = std::getenv("SKIDPAD_NODE_IMAGE");
  std::string chosen = variable == nullptr ? "" : variable;
  if (release.empty()) return chosen;
  return cluster::with_tag(chosen.empty() ? "kindest/node" : chosen, as_node_tag(release));
}

}  // namespace skidpad::cli
