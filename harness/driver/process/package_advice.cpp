#include "harness/driver/process/package_advice.hpp"

#include <algorithm>
#include <sstream>

#include "harness/driver/process/system_call.hpp"

namespace skidpad::driver::process {
namespace {

struct Distribution {
  std::string_view id, install;
  std::string_view etcd, kubectl;  ///< packages; "" if its default repositories have none
};
constexpr Distribution distributions[] = {
    {"debian", "apt-get install", "etcd-server", "kubernetes-client"},
    {"ubuntu", "apt-get install", "etcd-server", ""},
    {"fedora", "dnf install", "etcd", "kubernetes-client"},
    {"rhel", "dnf install", "", ""},
    {"amzn", "dnf install", "", ""},
    {"suse", "zypper install", "etcd", ""},
    {"arch", "pacman -S", "", "kubectl"},
    {"alpine", "apk add", "", "kubectl"},
};

std::string os_release_value(const std::string& os_release, const std::string& key) {
  std::istringstream lines(os_release);
  for (std::string line; std::getline(lines, line);) {
    std::erase_if(line, [](char c) { return c == '"' || c == '\''; });
    if (line.starts_with(key + "=")) return line.substr(key.size() + 1);
  }
  return "";
}

}  // namespace

std::string install_advice(const std::string& program) {
  const auto os_release = read_text("/etc/os-release");
  return install_advice(program, os_release ? os_release.value() : "");
}

std::string install_advice(const std::string& program, const std::string& os_release) {
  std::istringstream nearest_first(os_release_value(os_release, "ID") + " " + os_release_value(os_release, "ID_LIKE"));
  for (std::string id; nearest_first >> id;) {
    const auto* known = std::ranges::find(distributions, std::string_view(id), &Distribution::id);
    if (known == std::end(distributions)) continue;
    std::string package = program;
    if (program == "etcd") package = known->etcd;
    if (program == "kubectl") package = known->kubectl;
    if (package.empty()) break;
    return std::string(known->install) + " " + package;
  }
  return "install " + program + " in a directory on PATH";
}

}  // namespace skidpad::driver::process
