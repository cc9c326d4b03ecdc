// The single binary. When invoked under the name of a fake or a controller, it runs that component. Under any other name it is the CLI.
#include <sys/auxv.h>

#include <filesystem>

#include "harness/cli/command_line.hpp"
#include "harness/cli/installation.hpp"
#include "harness/driver/sim/sim_driver.hpp"
#include "harness/runtime/real/main.hpp"

namespace {

/// The names under which the program was invoked: the executed file and each symlink from there to the binary, then argument 0. So a user's
/// symlink to fakes/kubelet runs a kubelet.
std::vector<std::string> own_names(const char* argument_0) {
  constexpr std::size_t links_max = 40;  // the kernel's limit
  std::vector<std::string> names;
  for (std::filesystem::path path : {reinterpret_cast<const char*>(::getauxval(AT_EXECFN)), argument_0}) {
    std::error_code is_no_link;
    while (!is_no_link && names.size() < links_max) {
      names.push_back(path.filename());
      if (!path.has_parent_path()) break;
      path = path.parent_path() / std::filesystem::read_symlink(path, is_no_link);
    }
  }
  return names;
}

bool prints_kubernetes_version(const std::string& name) {
  return name == "kube-apiserver" || name == "kube-controller-manager" || name == "kube-scheduler" || name == "kubelet";
}

}  // namespace

int main(int argument_count, char** arguments) {
  using namespace skidpad;
  if (argument_count == 0) return 64;
  const auto components = driver::sim::bundled_programs();
  for (const std::string& name : own_names(arguments[0])) {
    const auto component = components.find(name);
    if (component == components.end()) continue;
    const auto run = prints_kubernetes_version(name) ? runtime::run_kubernetes_component : runtime::run_program;
    return run(argument_count, arguments, *component->second.target<runtime::Program>());
  }
  cli::complete_environment();
  return cli::command_line_main(argument_count, arguments);
}
