// A controller of the user's: a script in a folder of its own, which the cluster's machines run and faults find.
#include <gtest/gtest.h>

#include "harness/cli/command_testing.hpp"

namespace skidpad::cli::testing {
namespace {

std::string scenario_of(const std::string& command, const std::string& faults, const std::string& limits) {
  return "# It heals.\nname: mine\ntopology: {type: overlapping-planes, etcd: 1, control_plane: 1, workers: 2}\ncontrollers: "
         "{own_controller: {command: " +
         command + "}}\nsteady_state: {hold: 1s, within: 1m, nodes_ready: all}\nfaults: [" + faults +
         "]\nblast_radius: {nodes: 2, roles: [worker, control_plane, etcd]}\n" + limits;
}

TEST(OwnController, ReplacesALostWorkerAlthoughItIsKilled) {
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Scratch scratch;
  // Ours, started by hand.
  scratch.write("healer.sh",
                "#!/bin/sh\necho \"in-cluster: $(ls /var/run/secrets/kubernetes.io/serviceaccount | tr '\\n' ' ')\"\nunshare --mount true "
                "|| echo it may not mount\necho written >$0.note\nexec " SKIDPAD_BINARY_DIR
                "/controllers/node-healer --kubeconfig=$KUBECONFIG --provider=${MACHINE_PROVIDER_URL#http://} "
                "--provider-token-file=$MACHINE_PROVIDER_TOKEN_FILE "
                "--worker-template=$WORKER_TEMPLATE --unhealthy-after=1s --poll-interval=500ms --node-monitor-grace-period=2500ms "
                "--max-unhealthy=100% --leader-elect=false\n");
  fs::permissions(scratch.path("healer.sh"), fs::perms::owner_all);
  fs::create_directory(scratch.path("release"));
  fs::copy(scratch.path("healer.sh"), scratch.path("release"));
  scratch.write("mine.yaml", scenario_of("./healer.sh, unhealthy_after: 1s",
                                         "{kind: kill_process, process: own_controller, target: own_controller_leader}, {after: 1s, kind: "
                                         "destroy_machine, target: one_worker}",
                                         "expect: {nodes_replaced: 1}\ndeadline: 1m\n"));
  scratch.write("release/notes.txt", "a release of the controller\n");
  const Outcome run = run_skidpad(scratch,
                                  {"run", scratch.path("mine.yaml"), "--driver=process", "--quiet", "--template=" + scratch.path("release"),
                                   "--out=" + scratch.path("run")},
                                  {}, 150s);
  EXPECT_EQ(run.code, 0) << run.out << run.error;
  const Outcome log =
      Command(
          scratch,
          {"sh", "-c", "cat " + scratch.path("run/logs/*/disk/var/lib/kubelet/log/pods/kube-system_own-controller-*/own-controller/*.log")})
          .wait(10s);
  EXPECT_NE(log.out.find("in-cluster: ca.crt namespace token"), std::string::npos) << log.out;
  EXPECT_NE(log.out.find("it may not mount"), std::string::npos) << log.out;
  EXPECT_FALSE(fs::exists(scratch.path("healer.sh.note")));
  EXPECT_NE(read_text(scratch.path("run/report.html")).find("What your controller wrote"), std::string::npos);
  scratch.write("policy.yaml", "scenarios: [./mine.yaml]\ndrivers: [process]\n");
  const Outcome gate = run_skidpad(scratch, {"gate", "--template=" + scratch.path("release"), "--policy=" + scratch.path("policy.yaml"),
                                             "--results=" + scratch.path("run")});
  EXPECT_EQ(gate.code, 0) << gate.out << gate.error;
}

TEST(OwnController, IsQuotedWhereItFailed) {
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Scratch scratch;
  scratch.write(
      "mine.yaml",
      scenario_of(
          "echo I shall do nothing && sleep 1000",
          "{kind: kill_process, process: own_controller, target: own_controller_leader}, {kind: destroy_machine, target: one_worker}",
          "expect: {nodes_replaced: 1}\ndeadline: 10s\n"));
  const Outcome run =
      run_skidpad(scratch, {"run", scratch.path("mine.yaml"), "--driver=process", "--quiet", "--out=" + scratch.path("run")}, {}, 150s);
  EXPECT_EQ(run.code, 1) << run.out << run.error;
  EXPECT_NE(run.out.find("0 new machines ordered, expected 1"), std::string::npos) << run.out;
  EXPECT_NE(run.out.find("own-controller/1.log\n    I shall do nothing\n"), std::string::npos) << run.out;
  const Outcome again = run_skidpad(scratch, {"replay", scratch.path("run"), "--out=" + scratch.path("again")});
  EXPECT_EQ(again.code, 64);
  EXPECT_NE(again.error.find("no bundle starts programs here; expected --own-controller=COMMAND"), std::string::npos) << again.error;
  EXPECT_FALSE(fs::exists(scratch.path("again")));
}

TEST(OwnController, NeedsADriverThatRunsPrograms) {
  const Scratch scratch;
  scratch.write("mine.yaml", scenario_of("sleep 1000", "{kind: destroy_machine, target: one_worker}",
                                         "expect: {recovered_within: 30s}\ndeadline: 1m\n"));
  const Outcome run = run_skidpad(scratch, {"run", scratch.path("mine.yaml"), "--driver=sim", "--quiet", "--out=" + scratch.path("run")});
  EXPECT_EQ(run.code, 3) << run.out << run.error;
  EXPECT_NE(run.out.find("--driver=process"), std::string::npos) << run.out;
}

}  // namespace
}  // namespace skidpad::cli::testing
