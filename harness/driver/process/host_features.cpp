#include "harness/driver/process/host_features.hpp"

#include <arpa/inet.h>
#include <sched.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "harness/driver/process/cgroup.hpp"
#include "harness/driver/process/disk_trouble.hpp"
#include "harness/driver/process/machine_root.hpp"
#include "harness/driver/process/network_device.hpp"

namespace skidpad::driver::process {

namespace {

/// Runs a try in a child, so that whatever it makes goes with it. The child's exit code is an errno.
template <class Try>
int in_child(Try attempt) {
  const pid_t pid = ::fork();
  if (pid < 0) return errno;
  if (pid == 0) ::_exit(attempt());
  int status = 0;
  while (::waitpid(pid, &status, 0) < 0 && errno == EINTR) {
  }
  return WIFEXITED(status) ? WEXITSTATUS(status) : EINTR;
}

FeatureTrial try_namespaces() {
  FeatureTrial result{HostFeature::namespaces, false, "", "", "machines share the host's network, process table and file system"};
  const int number = in_child([] { return ::unshare(CLONE_NEWIPC | CLONE_NEWNET | CLONE_NEWNS | CLONE_NEWPID | CLONE_NEWUTS) == 0 ? 0 : errno; });
  result.available = number == 0;
  result.reason = number == 0 ? "net, pid, mount, ipc and uts namespaces can be made" : std::string("unshare: ") + std::strerror(number);
  if (number == EPERM) {
    result.mend = ::geteuid() == 0 ? "give this container CAP_SYS_ADMIN" : "run as root (sudo)";
  } else if (number != 0) {
    result.mend = "use a kernel with CONFIG_NET_NS, CONFIG_PID_NS and CONFIG_UTS_NS";
  }
  return result;
}

FeatureTrial try_tap() {
  FeatureTrial result{HostFeature::tap, false, "", "", "links cannot be cut, slowed or made lossy"};
  const int number = in_child([] {
    if (::unshare(CLONE_NEWNET) != 0) return errno;
    TapOptions options;
    options.address = "10.240.0.1";
    return open_tap(options) ? 0 : (errno != 0 ? errno : EIO);
  });
  result.available = number == 0;
  result.reason = number == 0 ? "TAP devices can be made" : std::string("/dev/net/tun: ") + std::strerror(number);
  if (number == ENOENT || number == ENODEV || number == ENXIO) {
    result.mend = "modprobe tun && mkdir -p /dev/net && mknod /dev/net/tun c 10 200";
  } else if (number != 0) {
    result.mend = ::geteuid() == 0 ? "give this container CAP_NET_ADMIN and the device /dev/net/tun" : "run as root (sudo)";
  }
  return result;
}

FeatureTrial try_overlayfs() {
  const int number = in_child([] { return ::unshare(CLONE_NEWNS) == 0 ? try_copy_on_write() : errno; });
  if (number == 0) return {HostFeature::overlayfs, true, "machines can have root file systems of their own", "", ""};
  return {HostFeature::overlayfs, false, std::string("mount: ") + std::strerror(number), ::geteuid() == 0 ? "modprobe overlay" : "run as root (sudo)", "machines cannot change their copy of the host's files"};
}

FeatureTrial try_cgroup() {
  FeatureTrial result{HostFeature::cgroup, false, "", "", "machines cannot be paused as a whole"};
  const CgroupLayout layout = detect_cgroups();
  result.available = layout.any();
  if (layout.any()) {
    result.reason = (layout.unified.empty() ? "v1 freezer at " : "v2 at ") + layout.base();
  } else {
    result.reason = "no cgroup hierarchy lets us make a group";
    result.mend = ::geteuid() == 0 ? "mount -t cgroup2 none /sys/fs/cgroup" : "run as root (sudo)";
  }
  return result;
}

FeatureTrial try_tracer() {
  const std::string tracer = find_tracer();
  if (tracer.empty()) return {HostFeature::strace, false, "not on PATH", "apt-get install strace", "disks cannot be full or slow"};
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

/// Of the ports that machines on loopback addresses need, one line each.
std::vector<std::string> taken_ports() {
  struct Needed {
    const char* address;
    std::uint16_t port;
    const char* server;
  };
  // Each machine has an address of its own, where only a server on all addresses is in the way.
  constexpr char a_machine[] = "127.255.0.1";
  const Needed all[] = {
      {"127.0.0.1", 7443, "API balancer"}, {a_machine, 2379, "etcd"}, {a_machine, 2380, "etcd"}, {a_machine, 6443, "API server"}, {a_machine, 10250, "kubelet"},
  };
  std::vector<std::string> lines;
  for (const Needed& needed : all) {
    if (!is_taken(needed.address, needed.port)) continue;
    lines.push_back("port " + std::to_string(needed.port) + " is taken, but needed for: " + needed.server +
                    "; mend: run as root, or end what holds it (`ss -ltnp`; of another cluster: `skidpad down --name=NAME`)");
  }
  return lines;
}

}  // namespace

std::string_view name(HostFeature feature) {
  switch (feature) {
    case HostFeature::namespaces: return "namespaces";
    case HostFeature::tap: return "tap";
    case HostFeature::overlayfs: return "overlayfs";
    case HostFeature::cgroup: return "cgroup";
    case HostFeature::strace: return "strace";
  }
  return "";
}

bool HostFeatures::has(HostFeature feature) const {
  return std::any_of(all.begin(), all.end(), [feature](const FeatureTrial& trial) { return trial.feature == feature && trial.available; });
}

Isolation HostFeatures::best_isolation() const {
  return has(HostFeature::namespaces) && has(HostFeature::tap) ? Isolation::namespaces : Isolation::loopback;
}

std::vector<std::string> HostFeatures::limits(Isolation isolation) const {
  std::vector<std::string> lines;
  if (isolation == Isolation::loopback) {
    lines = {"links cannot be cut, slowed or made lossy: machines share the loopback device",
             "machines see each other's processes and the host's",
             "a machine's name and /tmp are the host's",
             "machines have no file system of their own: pods can change every file and device of the host that you can, and what they write there stays, unseen by nothing_left_behind",
             "machines cannot be paused as a whole",
             "127.0.0.1 is the same for all machines: one API balancer (127.0.0.1:7443) and one DNS serve them together, so a fault on "
             "either hits every machine, and clusters of several control-plane nodes do not come up",
             "cluster IPs cannot be added to the host's network: Services answer on node ports only"};
    for (std::string& taken : taken_ports()) lines.push_back(std::move(taken));
    return lines;
  }
  if (!pauses_machines(isolation)) lines.emplace_back("machines cannot be paused as a whole: no cgroup");
  if (!has(HostFeature::overlayfs)) lines.emplace_back("machines can write only to their volumes, /tmp, /run and /var/lib: no overlayfs");
  return lines;
}

HostFeatures detect() {
  HostFeatures features;
  features.all.push_back(try_namespaces());
  features.all.push_back(try_tap());
  features.all.push_back(try_overlayfs());
  features.all.push_back(try_cgroup());
  features.all.push_back(try_tracer());
  return features;
}

}  // namespace skidpad::driver::process
