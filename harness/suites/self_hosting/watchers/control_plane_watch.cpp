#include "harness/suites/self_hosting/watchers/control_plane_watch.hpp"

namespace skidpad::scenario {

using client::machines::MachineProviderClient;

namespace {

/// By where it lies and what it is called: keys, kubeconfigs, tokens, Secrets as files and as objects.
bool holds_secret(const std::string& path) {
  if (path.ends_with(".key") || path.ends_with(".conf") || path.ends_with("/tokens.csv")) return true;
  return path.find("secret") != std::string::npos || path.find("/kubeconfig") != std::string::npos;
}

}  // namespace

runtime::Task<suites::self_hosting::ApiServers> api_server_ports(MachineProviderClient& machines, std::string node) {
  constexpr std::string_view flag = "--secure-port=";
  suites::self_hosting::ApiServers seen;
  auto processes = co_await machines.processes(node);
  for (const auto& process : processes ? processes.value() : std::vector<client::machines::MachineProcess>()) {
    if (process.argv.empty() || process.state == "zombie" || runtime::file_name(process.argv.front()) != "kube-apiserver") continue;
    for (const std::string& argument : process.argv) {
      if (argument.starts_with(flag)) ++seen.ports[argument.substr(flag.size())];
    }
  }
  co_return seen;
}

runtime::Task<suites::self_hosting::OpenSecrets> open_secrets(MachineProviderClient& machines, std::string node) {
  suites::self_hosting::OpenSecrets seen;
  for (const char* directory : {"/etc/kubernetes", "/opt/bootstrap"}) {
    auto files = co_await machines.list_files(node, directory);
    if (!files) continue;  // it has no disk yet
    for (const auto& [path, mode] : files.value()) {
      if (holds_secret(path) && (mode & 077) != 0) seen.files.push_back(path);
    }
  }
  co_return seen;
}

}  // namespace skidpad::scenario
