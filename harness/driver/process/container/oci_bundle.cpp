#include "harness/driver/process/container/oci_bundle.hpp"

#include <sched.h>
#include <sys/mount.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "harness/driver/process/machine_root.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::driver::process {
namespace {

Json oci_bind(const client::machines::ContainerMount& mount) {
  Json options = Json::array({"rbind"});
  struct statvfs facts{};
  (void)::statvfs(mount.source.c_str(), &facts);
  if (mount.is_read_only) facts.f_flag |= ST_RDONLY;
  // crun clears any of the source's mount flags that the options do not repeat.
  constexpr std::pair<unsigned long, const char*> protections[] = {
      {ST_RDONLY, "ro"}, {ST_NODEV, "nodev"}, {ST_NOSUID, "nosuid"}, {ST_NOEXEC, "noexec"}};
  for (const auto& [flag, name] : protections) {
    if ((facts.f_flag & flag) != 0) options.push_back(name);
  }
  return {{"type", "bind"}, {"source", mount.source}, {"destination", mount.destination}, {"options", options}};
}

Json oci_process(const ContainerLaunch& launch, const ContainerUser& user) {
  Json process = {{"args", launch.command},
                  {"cwd", launch.working_directory},
                  {"user", {{"uid", user.id}, {"gid", user.group}, {"additionalGids", user.further_groups}}}};
  for (const auto& [name, value] : launch.environment) process["env"].push_back(std::string(name).append("=").append(value));
  Json all = Json::array(), ambient = Json::array();
  for (const auto& [number, name] : container_capabilities()) {
    all.push_back(name);
    if (user.id != 0 && name == "CAP_NET_BIND_SERVICE") ambient.push_back(name);
  }
  process["capabilities"] = {{"bounding", all}, {"effective", all}, {"permitted", all}, {"inheritable", ambient}, {"ambient", ambient}};
  return process;
}

Json oci_configuration(const ContainerLaunch& launch, const ContainerUser& user) {
  Json config = {{"ociVersion", "1.0.2"},
                 {"root", {{"path", "rootfs"}, {"readonly", launch.is_root_read_only}}},
                 {"process", oci_process(launch, user)}};
  config["linux"]["namespaces"].push_back(Json{{"type", "mount"}});
  Json& mounts = config["mounts"];
  for (const char* folder : {"/proc", "/sys", "/dev"}) mounts.push_back(oci_bind({folder, folder}));
  mounts.push_back(
      Json{{"type", "tmpfs"}, {"source", "shm"}, {"destination", "/dev/shm"}, {"options", {"nosuid", "nodev", "mode=1777", "size=64m"}}});
  for (const auto& mount : launch.mounts) mounts.push_back(oci_bind(mount));
  return config;
}

/// Both runtimes read /sys/fs/cgroup even if they manage no cgroup. For crun an empty tmpfs is enough.
Result<void> show_read_only_cgroups(const char* type) {
  if (::access("/sys/fs/cgroup", F_OK) != 0 && ::mount("tmpfs", "/sys", "tmpfs", MS_NODEV, "size=4k") == 0) {
    (void)make_directories("/sys/fs/cgroup");
  }
  // From the host's cgroup namespace, mounting would change the options of the host's hierarchy.
  if (::unshare(CLONE_NEWCGROUP) != 0 || ::mount(type, "/sys/fs/cgroup", type, MS_RDONLY | MS_NODEV, nullptr) != 0) {
    return system_error("mount /sys/fs/cgroup");
  }
  return success();
}

}  // namespace

Result<std::vector<std::string>> prepare_oci_bundle(const ContainerLaunch& launch, const ContainerUser& user, const std::string& bundle) {
  TRY(mount_copy_on_write(launch.image_root, bundle + "/changes", bundle + "/rootfs"));
  TRY(write_text(bundle + "/config.json", oci_configuration(launch, user).dump(-1, ' ', false, Json::error_handler_t::replace), 0600));
  const bool is_crun = launch.oci_runtime.ends_with("crun");
  TRY(show_read_only_cgroups(is_crun ? "tmpfs" : "cgroup2"));
  const char* const without_cgroups = is_crun ? "--cgroup-manager=disabled" : "--rootless=true";
  return std::vector<std::string>{
      launch.oci_runtime, without_cgroups, "--root",     bundle + "/state",     "run",      "--detach", "--no-new-keyring",
      "--bundle",         bundle,          "--pid-file", bundle + oci_pid_file, "container"};
}

}  // namespace skidpad::driver::process
