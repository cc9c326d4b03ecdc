#include "harness/machines/node_power.hpp"

#include "harness/machines/container_power.hpp"

namespace skidpad::machines {

namespace {

using client::RedfishAccess;

std::vector<std::string> by_ipmi(const IpmiAccess& access, const std::string& verb) {
  std::vector<std::string> command{"ipmitool", "-I", access.interface, "-H", access.host};
  if (access.port != 623) command.insert(command.end(), {"-p", std::to_string(access.port)});
  if (!access.user.empty()) command.insert(command.end(), {"-U", access.user});
  if (!access.password_file.empty()) command.insert(command.end(), {"-f", access.password_file});
  command.insert(command.end(), {"chassis", "power", verb});
  return command;
}

std::vector<std::string> by_redfish(const RedfishAccess& access, const std::string& verb, const std::string& skidpad) {
  std::vector<std::string> command{skidpad, "power", verb, "--redfish=" + access.url};
  const auto add = [&command](const char* flag, const std::string& value) {
    if (!value.empty()) command.push_back(flag + value);
  };
  add("--user=", access.user);
  add("--password-file=", access.password_file);
  add("--system=", access.system);
  add("--ca-file=", access.ca_file);
  if (access.insecure) command.emplace_back("--insecure");
  return command;
}

}  // namespace

std::vector<std::string> power_command(const InventoryNode& node, bool on, const std::string& skidpad) {
  const std::vector<std::string>& own = on ? node.power_on : node.power_off;
  if (!own.empty()) return own;
  if (const auto* ipmi = std::get_if<IpmiAccess>(&node.controller)) return by_ipmi(*ipmi, on ? "on" : "off");
  if (const auto* redfish = std::get_if<RedfishAccess>(&node.controller)) return by_redfish(*redfish, on ? "on" : "off", skidpad);
  const auto* container = std::get_if<ContainerAccess>(&node.access);
  return container == nullptr ? std::vector<std::string>()
                              : container_command(on ? ContainerStep::power_on : ContainerStep::power_off, *container, node.address);
}

std::vector<std::string> power_question(const InventoryNode& node, const std::string& skidpad) {
  if (const auto* ipmi = std::get_if<IpmiAccess>(&node.controller)) return by_ipmi(*ipmi, "status");
  if (const auto* redfish = std::get_if<RedfishAccess>(&node.controller)) return by_redfish(*redfish, "status", skidpad);
  return {};
}

}  // namespace skidpad::machines
