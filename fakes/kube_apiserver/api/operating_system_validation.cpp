#include "fakes/kube_apiserver/api/operating_system_validation.hpp"

#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/names.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::bool_at;
using runtime::find;
using runtime::list_at;
using runtime::text_at;

/// Each operating system has fields that mean nothing to the other.
void check_system_fields(const Json& spec, bool windows, const std::string& path, FieldErrors& errors) {
  const auto refuse = [&](const Json& holder, std::initializer_list<const char*> keys, const std::string& at) {
    for (const char* key : keys) {
      const Json& value = find(holder, {key});
      if (value.is_null() || value.empty()) continue;
      errors.push_back(
          forbidden_value(at + "." + key, windows ? "cannot be set for a windows pod" : "windows options cannot be set for a linux pod"));
    }
  };
  const Json& security = find(spec, {"securityContext"});
  const std::string of_pod = path + ".securityContext";
  if (!windows) {
    refuse(security, {"windowsOptions"}, of_pod);
  } else {
    refuse(security, {"appArmorProfile", "seLinuxOptions"}, of_pod);
    for (const char* key : {"hostPID", "hostIPC"}) {
      if (bool_at(spec, {key})) refuse(spec, {key}, path);
    }
    refuse(security, {"seccompProfile", "fsGroup", "fsGroupChangePolicy", "sysctls"}, of_pod);
    refuse(spec, {"shareProcessNamespace"}, path);
    refuse(security, {"runAsUser", "runAsGroup", "supplementalGroups"}, of_pod);
  }
  for (const char* list : {"initContainers", "containers", "ephemeralContainers"}) {
    std::size_t position = 0;
    for (const Json& container : list_at(spec, {list})) {
      const std::string at = at_index(path + "." + list, position++) + ".securityContext";
      const Json& own = find(container, {"securityContext"});
      if (!windows) {
        refuse(own, {"windowsOptions"}, at);
      } else {
        refuse(own,
               {"appArmorProfile", "seLinuxOptions", "seccompProfile", "capabilities", "readOnlyRootFilesystem", "privileged",
                "allowPrivilegeEscalation", "procMount", "runAsUser", "runAsGroup"},
               at);
      }
    }
  }
}

/// "USER" or "DOMAIN\\USER". Reports only the first problem of the name as a whole, but every problem of its parts.
void check_windows_user(const std::string& name, const std::string& path, FieldErrors& errors) {
  const auto refuse = [&](const char* why) { errors.push_back(invalid_text(path, name, std::string("runAsUserName") + why)); };
  const auto is_control = [](char c) { return std::iscntrl(static_cast<unsigned char>(c)) != 0; };
  if (name.empty()) return refuse(" cannot be an empty string");
  if (std::any_of(name.begin(), name.end(), is_control)) return refuse(" cannot contain control characters");
  if (std::count(name.begin(), name.end(), '\\') > 1) return refuse(" cannot contain more than one backslash");
  const std::size_t slash = name.find('\\');
  const std::string domain = slash == std::string::npos ? "" : name.substr(0, slash);
  const std::string user = slash == std::string::npos ? name : name.substr(slash + 1);
  const bool short_name =
      !domain.empty() && domain.size() <= 15 && domain.find_first_of("\\/:*?\"<>|") == std::string::npos && domain.front() != '.';
  if (domain.size() >= 256) refuse("'s Domain length must be under 256 characters");
  if (slash != std::string::npos && !short_name && !dns1123_subdomain_problems(domain).empty()) {
    refuse("'s Domain doesn't match the NetBios nor the DNS format");
  }
  if (user.empty()) refuse("'s User cannot be empty");
  if (user.size() > 104) refuse("'s User length must not be longer than 104 characters");
  if (!user.empty() && user.find_first_not_of(". ") == std::string::npos) refuse("'s User cannot contain only periods or spaces");
  if (user.find_first_of("\"/\\:;|=,+*?<>@[]") != std::string::npos) {
    refuse("'s User cannot contain the following characters: \"/\\:;|=,+*?<>@[]");
  }
}

}  // namespace

void check_windows_options(const Json& security, const std::string& path, FieldErrors& errors) {
  const Json& options = find(security, {"windowsOptions"});
  const std::string at = path + ".windowsOptions";
  const Json& name = find(options, {"gmsaCredentialSpecName"});
  const Json& credential = find(options, {"gmsaCredentialSpec"});
  const Json& user = find(options, {"runAsUserName"});
  if (name.is_string()) {
    append_problems(dns1123_subdomain_problems(name.get<std::string>()), name.get<std::string>(), at + ".gmsaCredentialSpecName", errors);
  }
  if (credential == "") errors.push_back(invalid_text(at + ".gmsaCredentialSpec", "", "gmsaCredentialSpec cannot be an empty string"));
  if (credential.is_string() && credential.get_ref<const std::string&>().size() > 64 * 1024) {
    errors.push_back(
        invalid_text(at + ".gmsaCredentialSpec", credential.get<std::string>(), "gmsaCredentialSpec size must be under 64 KiB"));
  }
  if (user.is_string()) check_windows_user(user.get<std::string>(), at + ".runAsUserName", errors);
}

void check_host_processes(const Json& spec, const std::string& path, FieldErrors& errors) {
  const Json& of_pod = find(spec, {"securityContext", "windowsOptions", "hostProcess"});
  std::size_t count = 0;
  std::size_t on_host = 0;
  for (const char* list : {"initContainers", "containers", "ephemeralContainers"}) {
    std::size_t position = 0;
    for (const Json& container : list_at(spec, {list})) {
      const std::string at = at_index(path + "." + list, position++);
      const Json& own = find(container, {"securityContext", "windowsOptions", "hostProcess"});
      ++count;
      if ((own.is_null() ? of_pod : own) == true) ++on_host;
      if (of_pod.is_boolean() && own.is_boolean() && own != of_pod) {
        errors.push_back(invalid_value(at + ".securityContext.windowsOptions.hostProcess", own.dump(),
                                       "pod hostProcess value must be identical if both are specified, was " + of_pod.dump()));
      }
    }
  }
  if (on_host == 0) return;
  if (on_host != count) {
    errors.push_back(
        invalid_text(path, "", "If pod contains any hostProcess containers then all containers must be HostProcess containers"));
  }
  if (!bool_at(spec, {"hostNetwork"})) {
    errors.push_back(invalid_value(path + ".hostNetwork", "false", "hostNetwork must be true if pod contains any hostProcess containers"));
  }
}

void check_operating_system(const Json& spec, const std::string& path, FieldErrors& errors) {
  if (find(spec, {"os"}).is_object()) {
    const std::string os = text_at(spec, {"os", "name"});
    if (os.empty()) errors.push_back(required_value(path + ".os.name", "cannot be empty"));
    if (!os.empty() && os != "linux" && os != "windows") {
      errors.push_back(unsupported_value(path + ".os", in_quotes(os), {"linux", "windows"}));
    }
    if (os == "linux" || os == "windows") check_system_fields(spec, os == "windows", path, errors);
  }
}

}  // namespace skidpad::fakes::kube_apiserver
