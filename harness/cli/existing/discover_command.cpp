#include "harness/cli/existing/discover_command.hpp"

#include <filesystem>
#include <iostream>

#include "harness/cli/existing/adopt_command.hpp"
#include "harness/cli/existing/inventory_file.hpp"
#include "harness/driver/adopted/user_kubeconfig.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {

int discover_cluster(const DiscoverCommand& command) {
  std::error_code error;
  if (std::filesystem::exists(command.out, error)) {
    throw UsageError("--out: " + command.out + " already exists and may contain your edits; expected the name of a new file");
  }
  driver::adopted::DiscoveryOptions options = command.options;
  options.kubeconfig = driver::adopted::absolute_kubeconfig(options.kubeconfig.empty() ? default_kubeconfig() : options.kubeconfig);
  for (std::string* path : {&options.ssh.identity_file, &options.ssh.known_hosts_file}) {
    if (!path->empty()) *path = std::filesystem::absolute(*path).lexically_normal().string();
  }
  const auto found = driver::adopted::discover(options);
  if (!found) throw UsageError(found.error().message);
  for (const std::string& what : found.value().facts.unread) runtime::print_line(std::cerr, "note: " + what);
  const std::string text = inventory_text(found.value());
  if (command.out.empty()) std::cout << text << std::flush;
  else history::write_whole_file(command.out, text);
  return 0;
}

}  // namespace skidpad::cli
