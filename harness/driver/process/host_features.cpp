#include "harness/driver/process/host_features.hpp"

#include <arpa/inet.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "harness/driver/process/disk_trouble.hpp"
#include "harness/driver/process/machine_root.hpp"
#include "harness/driver/process/network_device.hpp"
#include "harness/driver/process/package_advice.hpp"
#include "harness/driver/process/user_namespace.hpp"

namespace skidpad::driver::process {

namespace {

/// Runs an attempt in a child process, so that whatever it creates disappears with the child.
Result<void> in_child(const std::function<Result<void>()>& attempt) {
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC | O_NONBLOCK) != 0) return system_error("pipe");
  const FileDescriptor reading(ends[0]), writing(ends[1]);
  const pid_t pid = ::fork();
  if (pid < 0) return system_error("fork");
  if (pid == 0) {
    const Result<void> done = attempt();
    if (!done) (void)!::write(writing.get(), done.error().message.data(), done.error().message.size());
    ::_exit(done ? 0 : 1);
  }
  int status = 0;
  while (::waitpid(pid, &status, 0) < 0 && errno == EINTR) {
  }
  char message[512] = {};
  if (::read(reading.get(), message, sizeof message - 1) > 0) return Error(ErrorCode::unsupported, message);
  if (status != 0) return Error(ErrorCode::unsupported, "the attempt was killed");
  return success();
}

/// In new namespaces of these kinds, with the privileges that a supervisor would have.
Result<void> in_namespaces(int kinds, const std::function<Result<void>()>& attempt) {
  return in_child([&]() -> Result<void> {
    TRY(become_privileged());
    if (::unshare(kinds) != 0) return system_error("unshare");
    return (kinds & CLONE_NEWPID) != 0 ? in_child(attempt) : attempt();
  });
}

bool file_holds(const char* path, std::string_view part) {
  const auto text = read_text(path);
  return text && ("\n" + text.value()).find(part) != std::string::npos;
}

/// The kernel answers EPERM for most causes, so the host's settings are checked to find the cause.
std::string how_to_allow_namespaces() {
  const std::string container =
      "run the container as root with --cap-add SYS_ADMIN --cap-add NET_ADMIN --cap-add SYS_PTRACE --security-opt seccomp=unconfined "
      "--security-opt apparmor=unconfined";
  if (::access("/proc/self", F_OK) != 0) return "mount -t proc proc /proc";
  if (is_privileged()) return "use a kernel with net, pid, ipc and uts namespaces; in a container, " + container;
  if (file_holds("/proc/sys/user/max_user_namespaces", "\n0\n")) return "run as root, or: sudo sysctl user.max_user_namespaces=15000";
  if (!file_holds("/proc/self/mounts", " / ")) return "run as root, or outside this chroot";
  if (::access("/.dockerenv", F_OK) == 0 || ::access("/run/.containerenv", F_OK) == 0 || ::geteuid() == 0) return container;
  if (file_holds("/proc/sys/kernel/unprivileged_userns_clone", "\n0\n")) {
    return "run as root, or: sudo sysctl kernel.unprivileged_userns_clone=1";
  }
  if (file_holds("/proc/sys/kernel/apparmor_restrict_unprivileged_userns", "\n1\n")) {
    return "run as root, give skidpad an AppArmor profile (docs/how-to/troubleshoot.md), or: sudo sysctl "
           "kernel.apparmor_restrict_unprivileged_userns=0";
  }
  return "run as root, or outside the chroot, seccomp profile or security policy that forbids them";
}

FeatureCheck try_namespaces() {
  const Result<void> tried = in_namespaces(CLONE_NEWIPC | CLONE_NEWNET | CLONE_NEWNS | CLONE_NEWPID | CLONE_NEWUTS, []() -> Result<void> {
    // Docker's seccomp profile refuses pivot_root even with CAP_SYS_ADMIN. Where it is allowed, it fails only because the path is missing.
    if (::syscall(SYS_pivot_root, "", "") != 0 && (errno == EPERM || errno == ENOSYS)) return system_error("pivot_root");
    return try_own_mounts();
  });
  if (tried) {
    return {HostFeature::namespaces, true,
            std::string("net, pid, mount, ipc and uts namespaces can be made") + (is_privileged() ? "" : " in a user namespace"), "", ""};
  }
  const std::string reason = std::string("this host does not let skidpad use ") + (is_privileged() ? "namespaces" : "user namespaces") +
                             " (" + tried.error().message + ")";
  return {HostFeature::namespaces, false, reason, how_to_allow_namespaces(),
          "machines share the host's network, process table and file system"};
}

FeatureCheck try_links() {
  const Result<void> tried = in_namespaces(CLONE_NEWNET, []() -> Result<void> {
    TRY(open_tap({.address = "10.240.0.1"}));
    return success();
  });
  if (tried) return {HostFeature::links, true, "machines can have network devices of their own", "", ""};
  return {HostFeature::links, false, "this host has neither TAP nor veth devices for skidpad (" + tried.error().message + ")",
          "sudo modprobe -a tun veth", "links cannot be cut, slowed or made lossy"};
}

FeatureCheck try_overlayfs() {
  const Result<void> tried = in_namespaces(CLONE_NEWNS, try_copy_on_write);
  if (tried) return {HostFeature::overlayfs, true, "machines can have root file systems of their own", "", ""};
  return {HostFeature::overlayfs, false, tried.error().message, "sudo modprobe overlay",
          "machines can write only to their volumes, /tmp, /run and /var/lib"};
}

FeatureCheck try_tracer() {
  const std::string tracer = find_tracer();
  if (tracer.empty()) return {HostFeature::strace, false, "not on PATH", install_advice("strace"), "disks cannot be full or slow"};
  return {HostFeature::strace, true, tracer, "", ""};
}

bool is_taken(const char* address, std::uint16_t port) {
  const FileDescriptor probe(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  sockaddr_in place{};
  place.sin_family = AF_INET;
  place.sin_port = htons(port);
  ::inet_pton(AF_INET, address, &place.sin_addr);
  const int one = 1;
  ::setsockopt(probe.get(), SOL_SOCKET, SO_REUSEADDR, &one, sizeof one);
  return ::bind(probe.get(), reinterpret_cast<const sockaddr*>(&place), sizeof place) != 0 && errno == EADDRINUSE;
}

/// The ports that machines on loopback addresses need but that are in use, one line each.
std::vector<std::string> taken_ports() {
  struct Needed {
    const char* address;
    std::uint16_t port;
    const char* server;
  };
  // Each machine has its own address, so only a server that listens on all addresses conflicts with it.
  constexpr char a_machine[] = "127.255.0.1";
  const Needed all[] = {
      {"127.0.0.1", 7443, "API balancer"}, {a_machine, 2379, "etcd"},     {a_machine, 2380, "etcd"},
      {a_machine, 6443, "API server"},     {a_machine, 10250, "kubelet"},
  };
  std::vector<std::string> lines;
  for (const Needed& needed : all) {
    if (!is_taken(needed.address, needed.port)) continue;
    lines.push_back("port " + std::to_string(needed.port) + " is taken, but needed for: " + needed.server +
                    "; fix: run as root, or end what holds it (`ss -ltnp`; of another cluster: `skidpad down --name=NAME`)");
  }
  return lines;
}

}  // namespace

std::string_view name(HostFeature feature) {
  switch (feature) {
    case HostFeature::namespaces: return "namespaces";
    case HostFeature::links: return "links";
    case HostFeature::overlayfs: return "overlayfs";
    case HostFeature::strace: return "strace";
  }
  return "";
}

bool HostFeatures::has(HostFeature feature) const {
  return std::any_of(all.begin(), all.end(), [feature](const FeatureCheck& trial) { return trial.feature == feature && trial.available; });
}

Isolation HostFeatures::best_isolation() const {
  return has(HostFeature::namespaces) && has(HostFeature::links) ? Isolation::namespaces : Isolation::loopback;
}

std::string HostFeatures::why_not_isolated() const {
  for (const FeatureCheck& trial : all) {
    if (!trial.available && (trial.feature == HostFeature::namespaces || trial.feature == HostFeature::links)) {
      return trial.reason + "; fix: " + trial.fix;
    }
  }
  return "";
}

std::vector<std::string> HostFeatures::limits(Isolation isolation) const {
  std::vector<std::string> lines;
  if (isolation == Isolation::loopback) {
    lines = {"links cannot be cut, slowed or made lossy: machines share the loopback device",
             "machines see each other's processes and the host's",
             "a machine's name and /tmp are the host's",
             "machines have no file system of their own: pods can change every file and device of the host that you can, and what they "
             "write there stays, unseen by nothing_left_behind",
             "machines cannot be paused as a whole",
             "127.0.0.1 is the same for all machines: one API balancer (127.0.0.1:7443) and one DNS serve them together, so a fault on "
             "either hits every machine, and clusters of several control-plane nodes do not come up",
             "cluster IPs cannot be added to the host's network: Services answer on node ports only"};
    if (const std::string why = why_not_isolated(); !why.empty()) {
      lines.insert(lines.begin(), why + "; --driver sim has none of the following limits");
    }
    for (std::string& taken : taken_ports()) lines.push_back(std::move(taken));
    return lines;
  }
  if (is_rootless) {
    lines.emplace_back("in a user namespace, pods cannot switch to another user or change other users' files; fix: run as root");
  }
  for (const FeatureCheck& trial : all) {
    if (!trial.available) lines.push_back(trial.loses + ": no " + std::string(name(trial.feature)) + "; fix: " + trial.fix);
  }
  return lines;
}

std::string why_no_cluster_starts() {
  if (::access("/proc/self/stat", R_OK) != 0) return "/proc is not mounted";
  if (::access("/dev/null", R_OK | W_OK) != 0) return "/dev/null cannot be opened";
  if (::syscall(SYS_pidfd_open, -1, 0) < 0 && errno == ENOSYS) return "the kernel is older than Linux 5.3";
  return "";
}

HostFeatures detect() {
  HostFeatures features;
  features.all.push_back(try_namespaces());
  features.is_rootless = !is_privileged() || in_user_namespace();
  if (features.has(HostFeature::namespaces)) {
    features.all.push_back(try_links());
    features.all.push_back(try_overlayfs());
  }
  features.all.push_back(try_tracer());
  return features;
}

}  // namespace skidpad::driver::process
