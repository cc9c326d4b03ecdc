// Nodes of other distributions, as far as their files, mounts and units show them.
#include "harness/machines/node_facts.hpp"
#include "harness/machines/nodes_fixture_testing.hpp"

namespace skidpad::machines {
namespace {

/// /run/units has a line for each: name, state and properties.
constexpr const char* systemctl_model = R"SH(case $1 in
  list-units) while read -r unit state rest; do echo "$unit loaded $state running"; done </run/units ;;
  show) while read -r unit state rest; do printf '%s\n' $rest "Id=$unit" ''; done </run/units ;;
  is-active) grep -q "^$3.service active" /run/units ;;
esac)SH";

class NodeSystems : public testing::NodesFixture<1> {
 protected:
  void set_units(const std::string& units) const {
    machines_->on(1, "mkdir -p /run/systemd/system; cp " + write_program("systemctl", systemctl_model) + " /usr/local/bin; echo '" + units +
                         "' >/run/units");
  }
  std::string runtime_after(const std::string& change) const {
    return parse_facts(machines_->on(1, change + "\nPATH=/usr/local/bin:$PATH\n" + Distribution().with_variables(facts_script)))
        .value()
        .runtime_unit;
  }
};

TEST_F(NodeSystems, HaveUnitsAndMountsThatComeAndGoWithoutBeingLeftovers) {
  set_units(R"(sshd@3-10.0.0.2:22-10.0.0.1:5000.service active
packagekit.service active BusName=org.freedesktop.PackageKit WantedBy=
docker.service active TriggeredBy=docker.socket
snapd.service active TriggeredBy=snapd.socket WantedBy=multi-user.target)");
  const NodeSnapshot before = inspect();
  set_units(R"(sshd@4-10.0.0.2:22-10.0.0.1:5001.service active
man-db.service active TriggeredBy=man-db.timer
forgotten.service active TriggeredBy= WantedBy=
fwupd.service failed BusName=org.freedesktop.fwupd)");
  ASSERT_EQ(
      machines_->on(
          1,
          R"SH(for path in /var/lib/containers/storage/overlay/4af3/merged /run/containers/storage/overlay-containers/5772/userdata/shm /var/lib/containers/other; do
  mkdir -p $path && mount -t tmpfs tmpfs $path
done
mkdir /run/utsns && touch /run/utsns/5772 && mount --bind /proc/self/ns/uts /run/utsns/5772)SH"),
      "");
  EXPECT_THAT(differences(before, inspect()), ::testing::ElementsAre("mounts: + tmpfs /var/lib/containers/other",
                                                                     "units: - active docker.service", "units: - active snapd.service",
                                                                     "units: + active forgotten.service", "units: + failed fwupd.service"));
}

TEST_F(NodeSystems, HaveOneShotUnitsThatRunOnlyAtTheFirstBoot) {
  const auto one_shot = [](const std::string& unit, const std::string& state, const std::string& condition) {
    return unit + ".service " + state + " Type=oneshot RemainAfterExit=yes ConditionTimestampMonotonic=7 ConditionResult=" + condition +
           "\n";
  };
  set_units(one_shot("ldconfig", "active", "yes") + one_shot("nftables", "active", "yes") + one_shot("broken", "active", "yes") +
            "kubelet.service active");
  const NodeSnapshot before = inspect();
  set_units(one_shot("ldconfig", "inactive", "no") + one_shot("nftables", "inactive", "yes") + one_shot("broken", "failed", "yes") +
            "kubelet.service inactive Type=simple ConditionTimestampMonotonic=7 ConditionResult=no");
  EXPECT_THAT(differences(before, inspect()), ::testing::ElementsAre("units: - active broken.service", "units: - active kubelet.service",
                                                                     "units: - active nftables.service", "units: + failed broken.service"));
}

TEST_F(NodeSystems, StopOnlyTheRuntimeThatTheKubeletUses) {
  set_units("crio.service active\ncontainerd.service active\ndocker.service active");
  EXPECT_EQ(runtime_after("mkdir -p /run/k3s/containerd /var/lib/kubelet"), "");
  EXPECT_EQ(runtime_after("echo 'containerRuntimeEndpoint: unix:///run/containerd/containerd.sock' >/var/lib/kubelet/config.yaml"),
            "containerd");
  EXPECT_EQ(
      runtime_after("echo 'ARGS=\"--container-runtime-endpoint=unix:///var/run/crio/crio.sock\"' >/var/lib/kubelet/kubeadm-flags.env"),
      "crio");
}

// RKE2's etcd outlives the server's unit, and writes until it has ended.
TEST_F(NodeSystems, CopyTheDataOfRke2OnlyAfterEtcdHasEnded) {
  const std::string data = "/var/lib/rancher/rke2/server/db/etcd";
  const std::string etcd = write_program("etcd", "trap 'sleep 0.3; echo last >" + data + "/wal; exit' TERM\nwhile :; do sleep 0.05; done");
  machines_->on(1, "mkdir -p " + data + "; cp " + write_program("systemctl", "[ $1 != cat ] || echo ExecStart=true") +
                       " /usr/local/bin; setsid " + etcd + " >/dev/null 2>&1 &");
  ASSERT_EQ(error_of(start().change_member("node-1", MemberChange{.step = MemberStep::reset})), "");
  EXPECT_EQ(machines_->on(1, "cat " + data + ".skidpad-test-1/wal"), "last");
}

}  // namespace
}  // namespace skidpad::machines
