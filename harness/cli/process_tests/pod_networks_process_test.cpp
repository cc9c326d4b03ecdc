// Users' pods on driver `process`. The pods check their network themselves, and are Ready only while it works.
#include <gtest/gtest.h>

#include "harness/cli/command_testing.hpp"

namespace skidpad::cli::testing {

TEST(UsersPods, HaveTheirOwnPortsFindEachOtherAndKeepTheirDataThroughAPowerCycle) {
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Scratch scratch;
  const std::string scenario =
      scratch.write("peers.yaml", R"yaml(
topology: {etcd: 1, control_plane: 1, workers: 2, dns_replicas: 2}
faults:
  - {kind: power_off, target: {pods: "statefulset.kubernetes.io/pod-name=peer-0"}, duration: 1s}
expect:
  recovered_within: 90s
  objects: [{kind: Pod, name: peer-0, cel: "self.status.initContainerStatuses[0].state.terminated.message.startsWith('xx')"}]
)yaml"
                                  "images: {shell: /bin/bash, server: " SKIDPAD_BINARY_DIR
                                  "/fakes/workload}\n"
                                  "install: [" SKIDPAD_SOURCE_DIR "/harness/cli/testdata/pod_networks/peers.yaml]\n");
  const Outcome run = run_skidpad(scratch, {"run", scenario, "--driver=process", "--out=" + scratch.path("run")}, {}, 180s);
  EXPECT_EQ(run.code, 0) << run.out << run.error;
  EXPECT_TRUE(traces_of(scratch.path()).empty());
}

}  // namespace skidpad::cli::testing
