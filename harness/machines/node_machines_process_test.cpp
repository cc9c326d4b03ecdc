#include <gtest/gtest.h>
#include <sched.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <fstream>

#include "harness/machines/node_command.hpp"
#include "harness/machines/node_machines_testing.hpp"

namespace skidpad::machines::testing {

namespace {

/// The first process of a machine: $1 its name, $2 its address, $3 our directory.
constexpr const char* machine_script = R"SH(mount --make-rprivate / && mount -t proc proc /proc || exit 1
mount -t tmpfs -o size=16m,mode=755 tmpfs /run && mkdir /run/sshd || exit 1
mount -t tmpfs -o size=16m,mode=755 tmpfs /var/lib && mkdir /var/lib/etcd || exit 1
mount -t tmpfs -o size=16m,mode=755 tmpfs /usr/local && mkdir /usr/local/bin /usr/local/sbin || exit 1
mount -t tmpfs tmpfs /root  # what a shell does there at each login is the developer's own
hostname "$1"
ip link set lo up
while ! ip link show eth0 >/dev/null 2>&1; do sleep 0.02; done
ip addr add "$2/24" dev eth0 && ip link set eth0 up
cat >/usr/local/boot <<END
mkdir -p /run/sshd
mkdir -p /run/mount
touch /run/xtables.lock  # iptables and umount make these two by themselves
/usr/sbin/sshd -f /dev/null -o ListenAddress="$2" -o HostKey="$3/host_key" -o AuthorizedKeysFile="$3/id.pub" -o StrictModes=no -o PidFile=none \
  -o UsePAM=no -o PermitRootLogin=yes -o MaxStartups=100 -o MaxSessions=100 -E "$3/sshd-$1.log"
touch /run/up
END
sh /usr/local/boot
while :; do sleep 1000; done)SH";

/// Once for this process: a network and mounts of its own.
void leave_the_host() {
  static const bool left = [] {
    EXPECT_EQ(::unshare(CLONE_NEWNET | CLONE_NEWNS), 0);
    EXPECT_EQ(::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr), 0);
    shell("ip link set lo up && ip link add switch type bridge && ip addr add 10.77.0.1/24 dev switch && ip link set switch up");
    return true;
  }();
  EXPECT_TRUE(left);
}

std::string address_of(int machine) { return "10.77.0." + std::to_string(10 + machine); }

}  // namespace

std::string shell(const std::string& command) {
  std::FILE* pipe = ::popen(command.c_str(), "r");
  std::string output;
  char buffer[4096];
  for (std::size_t count = 0; (count = std::fread(buffer, 1, sizeof buffer, pipe)) > 0;) output.append(buffer, count);
  ::pclose(pipe);
  while (!output.empty() && output.back() == '\n') output.pop_back();
  return output;
}

std::string why_no_machines() {
  if (::geteuid() != 0) return "machines of this test need root";
  if (::access("/usr/sbin/sshd", X_OK) != 0) return "there is no /usr/sbin/sshd: apt-get install openssh-server";
  if (::access("/usr/sbin/nft", X_OK) != 0) return "there is no /usr/sbin/nft: apt-get install nftables";
  return "";
}

TestMachines::TestMachines(int count) {
  leave_the_host();
  char pattern[] = "/tmp/skidpad-nodes-XXXXXX";
  directory_ = ::mkdtemp(pattern);
  std::filesystem::permissions(directory_, std::filesystem::perms(0755));  // sshd reads keys with the rights of who logs in
  const std::string in = "cd " + directory_ + " && ";
  shell(in + "ssh-keygen -q -t ed25519 -N '' -f id && ssh-keygen -q -t ed25519 -N '' -f host_key");
  std::ofstream known(directory_ + "/known_hosts");
  for (int machine = 1; machine <= count; ++machine) {
    const std::string name = "node-" + std::to_string(machine);
    const pid_t parent = ::getpid();
    const pid_t child = ::fork();
    if (child == 0) {
      ::prctl(PR_SET_PDEATHSIG, SIGKILL);
      if (::getppid() != parent) ::_exit(1);
      ::execl("/usr/bin/setpriv", "setpriv", "--bounding-set", "-sys_time", "--inh-caps", "-sys_time", "unshare", "--net", "--mount",
              "--pid", "--uts", "--fork", "--kill-child", "/bin/sh", "-c", machine_script, "machine", name.c_str(),
              address_of(machine).c_str(), directory_.c_str(), nullptr);
      ::_exit(127);
    }
    supervisors_.push_back(child);
    const std::string number = std::to_string(child);
    // Its first process exists once it has its namespaces.
    const std::string children = "/proc/" + number + "/task/" + number + "/children";
    machines_.push_back(
        std::stoi(shell("while first=$(cut -d' ' -f1 " + children + ") && [ -z \"$first\" ]; do sleep 0.01; done; echo \"${first:-0}\"")));
    const std::string cable = "cable-" + std::to_string(machine);
    shell("ip link add " + cable + " type veth peer name eth0 netns " + std::to_string(machines_.back()) + " && ip link set " + cable +
          " master switch up");
    known << address_of(machine) << " " << shell(in + "cut -d' ' -f1,2 host_key.pub") << "\n";
  }
  for (int machine = 1; machine <= count; ++machine) {
    EXPECT_EQ(on(machine, "while [ ! -e /run/up ]; do sleep 0.02; done; hostname"), "node-" + std::to_string(machine));
  }
}

TestMachines::~TestMachines() {
  for (const int supervisor : supervisors_) {
    ::kill(supervisor, SIGKILL);
    ::waitpid(supervisor, nullptr, 0);
  }
  shell("rm -rf " + directory_);  // connections that end now take their sockets away themselves
  // Cables go with the machines' networks, a moment later.
  shell("while ip link show | grep -q cable-; do sleep 0.02; done");
}

std::vector<InventoryNode> TestMachines::inventory() const {
  std::vector<InventoryNode> nodes;
  for (std::size_t machine = 1; machine <= machines_.size(); ++machine) {
    InventoryNode node;
    node.name = "node-" + std::to_string(machine);
    node.address = address_of(static_cast<int>(machine));
    SshAccess ssh;
    ssh.host = node.address;
    ssh.identity_file = directory_ + "/id";
    ssh.known_hosts_file = directory_ + "/known_hosts";
    node.access = ssh;
    nodes.push_back(std::move(node));
  }
  return nodes;
}

std::vector<std::string> TestMachines::entering(int machine) const {
  return {"setpriv",
          "--bounding-set",
          "-sys_time",
          "--inh-caps",
          "-sys_time",
          "nsenter",
          "--all",
          "-t",
          std::to_string(machines_.at(static_cast<std::size_t>(machine - 1)))};
}

std::string TestMachines::on(int machine, const std::string& command) const {
  return shell(shell_line(entering(machine)) + " /bin/sh -c " + shell_quoted(command) + " 2>&1");
}

std::string TestMachines::traces(int machine) const {
  return on(machine,
            "nft list ruleset; find /run /var/lib /usr/local -printf '%p %s %m %U\\n' | sort; df --output=used /var/lib | tail -n 1; pidof "
            "sshd >/dev/null || echo no sshd; "
            "grep -l '[)] T ' /proc/[0-9]*/stat 2>/dev/null; grep -la '[/]guardian' /proc/[0-9]*/cmdline 2>/dev/null");
}

std::vector<std::string> TestMachines::power_off(int machine) const {
  std::vector<std::string> command = entering(machine);
  command.insert(command.end(), {"/bin/sh", "-c", "nft flush ruleset; rm -rf /run/*; kill -9 -1"});
  return command;
}

std::vector<std::string> TestMachines::power_on(int machine) const {
  std::vector<std::string> command = entering(machine);
  command.insert(command.end(), {"/bin/sh", "/usr/local/boot"});
  return command;
}

void TestMachines::plug(int machine, bool plugged) const {
  shell("ip link set cable-" + std::to_string(machine) + (plugged ? " up" : " down"));
}

}  // namespace skidpad::machines::testing
