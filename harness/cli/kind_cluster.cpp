#include "harness/cli/kind_cluster.hpp"

#include <signal.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <sstream>

#include "harness/cli/kind_prospect.hpp"
#include "harness/driver/adopted/discovery.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/own_environment.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

/// Of clusters that runs made; the number is the maker's process, so that what a killed one left is known.
constexpr std::string_view made_prefix = "skidpad-run-";
constexpr std::size_t shown_bytes_max = 2000;

struct CommandEnd {
  int code = 0;
  std::string output;
};

enum class OnSignal {
  stop,  ///< the command is killed, and runtime::Cancelled thrown: whoever presses ctrl-C wants no cluster to stay
  end    ///< as any program
};

/// To its end, with this program's environment.
CommandEnd run_command(std::vector<std::string> arguments, OnSignal on_signal = OnSignal::stop) {
  runtime::RealRuntimeOptions real;
  real.stops_on_signal = on_signal == OnSignal::stop;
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
  CommandEnd end = run_command(arguments);
  if (end.code == 0) return std::move(end.output);
  const std::size_t cut = end.output.size() > shown_bytes_max ? end.output.size() - shown_bytes_max : 0;
  std::istringstream output(end.output.substr(cut));
  for (std::string line; std::getline(output, line);) runtime::print_line(std::cerr, "    " + line);
  throw std::runtime_error(doing + ": " + fs::path(arguments.front()).filename().string() + " ended with code " + std::to_string(end.code));
}

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

bool lives(const std::string& process_number) {
  const bool number = !process_number.empty() && process_number.size() < 10 && process_number.find_first_not_of("0123456789") == std::string::npos;
  return number && (::kill(std::stoi(process_number), 0) == 0 || errno == EPERM);
}

/// The one that kind uses: docker, podman or nerdctl; "" if there is none.
std::string find_engine() {
  const char* chosen = std::getenv("KIND_EXPERIMENTAL_PROVIDER");
  for (const std::string& name : chosen != nullptr && *chosen != '\0' ? std::vector<std::string>{chosen} : std::vector<std::string>{"docker", "podman", "nerdctl"}) {
    if (std::string path = find_on_path(name); !path.empty()) return path;
  }
  return "";
}

/// An image's whole name; "" if the engine has none of that name. Podman's are not those of Kubernetes: "localhost/skidpad:1" for "skidpad:1".
std::string name_of_image(const std::string& engine, const std::string& image) {
  const CommandEnd end = run_command({engine, "image", "inspect", "--format", "{{index .RepoTags 0}}", image});
  return end.code == 0 ? end.output.substr(0, end.output.find('\n')) : "";
}

}  // namespace

std::string find_kind() {
  if (find_engine().empty()) throw UsageError("--driver: kind needs a container engine, and there is none on PATH; fix: apt-get install docker.io");
  std::string program = find_on_path("kind");
  if (program.empty()) throw UsageError("--driver: the program kind is not on PATH; fix: apt-get install golang-go && GOBIN=/usr/local/bin go install sigs.k8s.io/kind@latest");
  return program;
}

std::string find_workload_image() {
  const std::string image = "skidpad:" + std::string(version), engine = find_engine();
  return engine.empty() || name_of_image(engine, image).empty() ? "" : image;
}

KindCluster::KindCluster(const Installation& installation, KindOptions options) : options_(std::move(options)), program_(find_kind()), directory_(installation.state_directory + "/kind") {
  const std::vector<std::string> there = lines_of(must_run({program_, "get", "clusters"}, "listing kind's clusters"));
  fs::create_directories(directory_);
  if (options_.name.empty()) {
    for (const std::string& name : there) {
      if (name.starts_with(made_prefix) && !lives(name.substr(made_prefix.size()))) must_run({program_, "delete", "cluster", "--name", name}, "removing what a killed run left");
    }
    make(installation);
  } else if (std::find(there.begin(), there.end(), options_.name) == there.end()) {
    throw UsageError("--cluster: kind has no cluster " + options_.name + "; expected one that `kind get clusters` lists, or no --cluster for a new one");
  }
  try {
    if (!options_.workload_image.empty()) load_image();
    driver::adopted::DiscoveryOptions discovery;
    discovery.name = options_.name;
    discovery.kubeconfig = directory_ + "/" + options_.name + ".kubeconfig";
    must_run({program_, "export", "kubeconfig", "--name", options_.name, "--kubeconfig", discovery.kubeconfig}, "getting the cluster's kubeconfig");
    auto found = driver::adopted::discover(discovery);
    if (!found) throw std::runtime_error("inspecting the cluster: " + found.error().message);
    inventory_ = std::move(found.value().inventory);
    inventory_.nodes_max = inventory_.nodes.size();
    inventory_.workload_image = options_.workload_image;
  } catch (...) {
    remove();
    throw;
  }
}

KindCluster::~KindCluster() { remove(); }

void KindCluster::make(const Installation& installation) {
  options_.name = std::string(made_prefix) + std::to_string(::getpid());
  const std::string config = kind_config(installation, options_.topology);
  std::vector<std::string> command{program_, "create", "cluster", "--name", options_.name, "--config", config, "--kubeconfig", directory_ + "/" + options_.name + ".kubeconfig", "--wait", "5m"};
  if (!options_.release.empty()) command.insert(command.end(), {"--image", "kindest/node:" + options_.release});
  std::cerr << "kind makes the cluster " << runtime::printable(options_.name) << " from " << runtime::printable(config) << ", which takes some minutes" << std::endl;
  is_ours_ = true;
  try {
    must_run(command, "making the cluster");
  } catch (...) {
    remove();
    throw;
  }
}

/// Of engines other than docker, kind takes archives only.
void KindCluster::load_image() {
  const std::string engine = find_engine(), doing = "putting the workload's image on the nodes";
  if (fs::path(engine).filename() == "docker") {
    must_run({program_, "load", "docker-image", options_.workload_image, "--name", options_.name}, doing);
    return;
  }
  if (std::string whole = name_of_image(engine, options_.workload_image); !whole.empty()) options_.workload_image = std::move(whole);
  const std::string archive = directory_ + "/" + options_.name + ".tar";
  std::error_code ignored;
  fs::remove(archive, ignored);  // podman adds to none that is there
  must_run({engine, "save", "--output", archive, options_.workload_image}, doing);
  must_run({program_, "load", "image-archive", archive, "--name", options_.name}, doing);
  fs::remove(archive, ignored);
}

void KindCluster::remove() {
  std::error_code ignored;
  fs::remove(directory_ + "/" + options_.name + ".kubeconfig", ignored);
  if (!std::exchange(is_ours_, false)) return;
  const CommandEnd end = run_command({program_, "delete", "cluster", "--name", options_.name}, OnSignal::end);
  if (end.code != 0) std::cerr << "still there: kind's cluster " << runtime::printable(options_.name) << "; kind delete cluster --name " << runtime::printable(options_.name) << " removes it" << std::endl;
}

}  // namespace skidpad::cli
