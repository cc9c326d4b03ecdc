#include "harness/driver/process/container/container_user.hpp"

#include <grp.h>
#include <linux/capability.h>
#include <linux/securebits.h>
#include <pwd.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <charconv>
#include <filesystem>

namespace skidpad::driver::process {
namespace {

bool read_account_number(const std::string& text, std::uint32_t& number) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return text.empty() || (error == std::errc() && end == text.data() + text.size());
}

std::unique_ptr<FILE, int (*)(FILE*)> open_account_file(const std::string& path) {
  std::error_code missing;
  return {std::filesystem::is_regular_file(path, missing) ? std::fopen(path.c_str(), "re") : nullptr, &std::fclose};
}

bool has_only_root() {
  const auto groups = read_text("/proc/self/setgroups");
  return groups && groups.value().starts_with("deny");
}

void give_to_fs_group(const std::string& path, gid_t group, bool is_read_only) {
  struct stat facts{};
  if (::lstat(path.c_str(), &facts) != 0 || S_ISLNK(facts.st_mode) || facts.st_gid == group ||
      ::lchown(path.c_str(), facts.st_uid, group) != 0) {
    return;
  }
  ::chmod(path.c_str(), facts.st_mode | (is_read_only ? 0440U : 0660U) | (S_ISDIR(facts.st_mode) ? 02110U : 0U));
}

}  // namespace

Result<ContainerUser> find_container_user(const ContainerLaunch& launch) {
  ContainerUser user{.further_groups = launch.further_groups};
  bool is_known = read_account_number(launch.user, user.id);
  const auto users = open_account_file(launch.image_root + "/etc/passwd");
  while (const passwd* entry = users ? ::fgetpwent(users.get()) : nullptr) {
    if (is_known ? entry->pw_uid != user.id : entry->pw_name != launch.user) continue;
    user = {entry->pw_uid, entry->pw_gid, launch.further_groups, entry->pw_dir == nullptr ? "/" : entry->pw_dir};
    is_known = true;
    break;
  }
  if (!is_known) return Error(ErrorCode::not_found, "the image's /etc/passwd has no user " + launch.user);
  is_known = read_account_number(launch.group, user.group);
  const auto groups = open_account_file(launch.image_root + "/etc/group");
  while (const group* entry = groups && !is_known ? ::fgetgrent(groups.get()) : nullptr) {
    is_known = entry->gr_name == launch.group;
    user.group = entry->gr_gid;
  }
  if (!is_known) return Error(ErrorCode::not_found, "the image's /etc/group has no group " + launch.group);
  return has_only_root() ? ContainerUser{.home = user.home} : user;
}

std::map<int, std::string> container_capabilities() {
  std::map<int, std::string> names{{CAP_CHOWN, "CAP_CHOWN"},
                                   {CAP_DAC_OVERRIDE, "CAP_DAC_OVERRIDE"},
                                   {CAP_FOWNER, "CAP_FOWNER"},
                                   {CAP_FSETID, "CAP_FSETID"},
                                   {CAP_KILL, "CAP_KILL"},
                                   {CAP_SETGID, "CAP_SETGID"},
                                   {CAP_SETUID, "CAP_SETUID"},
                                   {CAP_SETPCAP, "CAP_SETPCAP"},
                                   {CAP_NET_BIND_SERVICE, "CAP_NET_BIND_SERVICE"},
                                   {CAP_NET_RAW, "CAP_NET_RAW"},
                                   {CAP_SYS_CHROOT, "CAP_SYS_CHROOT"},
                                   {CAP_SETFCAP, "CAP_SETFCAP"}};
  std::erase_if(names, [](const auto& capability) { return ::prctl(PR_CAPBSET_READ, capability.first) != 1; });
  return names;
}

Result<void> become_container_user(const ContainerUser& user, const ContainerLaunch& launch) {
  const auto allowed = container_capabilities();
  std::uint32_t kept = 0;
  for (int capability = 0; ::prctl(PR_CAPBSET_READ, capability) >= 0; ++capability) {
    if (allowed.contains(capability)) kept |= 1U << capability;
    else if (::prctl(PR_CAPBSET_DROP, capability) != 0) return system_error("give up capability " + std::to_string(capability));
  }
  if (user.id != 0 && ::prctl(PR_SET_SECUREBITS, SECBIT_NO_SETUID_FIXUP) != 0) return system_error("keep capabilities");
  if (!has_only_root() && ::setgroups(user.further_groups.size(), user.further_groups.data()) != 0) return system_error("set the groups");
  if (::setgid(user.group) != 0 || ::setuid(user.id) != 0) return system_error("become user " + std::to_string(user.id));
  // containerd, too, lets every user listen on low ports.
  const std::uint32_t ambient =
      user.id == 0 ? 0 : kept & (1U << CAP_NET_BIND_SERVICE | (launch.image_root.empty() ? 1U << CAP_DAC_OVERRIDE : 0));
  __user_cap_header_struct header{.version = _LINUX_CAPABILITY_VERSION_3, .pid = 0};
  __user_cap_data_struct sets[2] = {{.effective = kept, .permitted = kept, .inheritable = ambient}, {}};
  if (::syscall(SYS_capset, &header, sets) != 0) return system_error("give up capabilities");
  for (const auto& [capability, name] : allowed) {
    if ((ambient >> capability & 1) != 0 && ::prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, capability, 0, 0) != 0) {
      return system_error("keep " + name);
    }
  }
  return success();
}

Result<void> prepare_container_volumes(const ContainerLaunch& launch) {
  for (const auto& mount : launch.mounts) {
    if (::access(mount.source.c_str(), F_OK) != 0) {
      TRY(make_directories(mount.source));
      ::chmod(mount.source.c_str(), mount.takes_fs_group ? 0777 : 0755);
    }
    if (mount.source.ends_with("/termination-log")) ::chmod(mount.source.c_str(), 0666);
    if (launch.fs_group < 0 || !mount.takes_fs_group) continue;
    const auto group = static_cast<gid_t>(launch.fs_group);
    give_to_fs_group(mount.source, group, mount.is_read_only);
    std::error_code error;
    for (std::filesystem::recursive_directory_iterator entry(mount.source, error), end; !error && entry != end; entry.increment(error)) {
      give_to_fs_group(entry->path(), group, mount.is_read_only);
    }
  }
  return success();
}

}  // namespace skidpad::driver::process
