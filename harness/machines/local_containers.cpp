#include "harness/machines/local_containers.hpp"

#include <iterator>
#include <sstream>

#include "harness/machines/node_access.hpp"
#include "harness/machines/node_command.hpp"

namespace skidpad::machines {

namespace {

constexpr const char* list_containers_script = R"SH(running=$("$1" ps --quiet) && [ -n "$running" ] &&
  "$1" container inspect --format '{{.Name}} {{.Config.Hostname}}{{range .NetworkSettings.Networks}} {{.IPAddress}}{{end}}' $running)SH";

bool is_reached_by_ssh(const InventoryNode& node) { return std::holds_alternative<SshAccess>(node.access); }

}  // namespace

Task<std::vector<InventoryNode>> with_local_containers(runtime::Runtime& runtime, std::vector<InventoryNode> nodes,
                                                       std::vector<std::string> engines) {
  const std::unique_ptr<NodeAccess> host = make_host_access(runtime, "this host");
  for (const std::string& engine : engines) {
    if (std::none_of(nodes.begin(), nodes.end(), is_reached_by_ssh)) break;
    const auto listed = co_await host->run(words("/bin/sh", "-c", list_containers_script, "skidpad", engine), "", std::chrono::seconds(10));
    std::istringstream lines(listed ? listed.value().output : "");
    for (std::string line; std::getline(lines, line);) {
      std::istringstream fields(line.starts_with('/') ? line.substr(1) : line);
      std::string name, host_name;
      fields >> name >> host_name;
      const std::set<std::string> addresses(std::istream_iterator<std::string>(fields), {});
      for (InventoryNode& node : nodes) {
        if (is_reached_by_ssh(node) && addresses.contains(node.address) && (node.name == name || node.name == host_name)) {
          node.access = ContainerAccess{engine, name};
        }
      }
    }
  }
  co_return nodes;
}

}  // namespace skidpad::machines
