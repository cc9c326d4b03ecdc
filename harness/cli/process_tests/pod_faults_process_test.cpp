// Faults of single pods and their volumes, as the programs in the pods notice them.
#include <gmock/gmock.h>

#include "harness/cli/command_testing.hpp"

namespace skidpad::cli::testing::pod_faults_process_test {
namespace {

using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

/// Prints what it notices, whenever that changes. Nothing listens on port 1, so a peer that can be reached refuses at once.
constexpr char program[] = R"sh(#!/bin/bash
timed() {
  local began=${EPOCHREALTIME/./} error
  error=$(timeout 2 "$@" 2>&1 >/dev/null)
  (($? == 124)) && echo cut && return
  grep -om1 'No space\|Input/output' <<<"$error" || { ((${EPOCHREALTIME/./} - began > 550000)) && echo slow || echo fine; }
}
follow() {
  local last now
  while sleep 0.1; do
    now=$(timed "${@:2}")
    [[ $now == "$last" ]] || echo "$1 $now"
    last=$now
  done
}
trap 'echo unsynced >/data/last-words; exit' TERM
echo "starts with [$(ls /data | xargs)] $(cat /data/last-words 2>/dev/null)"
follow disk dd if=/dev/zero of=/data/file bs=64k count=1 oflag=append conv=notrunc,fsync &
follow node bash -c ": >/dev/tcp/$NODE/1" &
follow dns getent hosts kubernetes.default.svc.cluster.local. &
follow service bash -c 'exec 3<>/dev/tcp/$ONE_SERVICE_HOST/80 && echo PING >&3 && read -r _ <&3' &
perl -MIO::Socket::INET -e '$s = IO::Socket::INET->new(LocalPort => 80, Listen => 99, ReuseAddr => 1); $SIG{PIPE} = "IGNORE"; print { $s->accept } "hi\n" while 1' &
wait
)sh";

constexpr char manifests[] = R"(apiVersion: v1
kind: Service
metadata: {name: one}
spec: {selector: {statefulset.kubernetes.io/pod-name: app-1}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: app}
spec:
  serviceName: app
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: app}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 256Mi}}}}]
  template:
    metadata: {labels: {app: app}}
    spec:
      containers:
        - name: main
          image: tools
          command: [app]
          env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}]
          resources: {limits: {memory: 96Mi}}
          volumeMounts: [{name: data, mountPath: /data}]
)";

std::vector<std::string> loop_devices_below(const std::string& directory) {
  std::vector<std::string> found;
  for (const auto& device : fs::directory_iterator("/sys/block")) {
    // The path of an image on a file system that is unmounted has lost its beginning.
    const std::string image = read_text(device.path() / "loop/backing_file");
    if (image.starts_with(directory) || image.starts_with("/.images/")) found.push_back(device.path().string() + " " + image);
  }
  return found;
}

class PodFaults : public ::testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "needs root";
    fs::create_directories(scratch_.path("tools"));
    fs::permissions(scratch_.write("tools/app", program), fs::perms::owner_all);
    scratch_.write("app.yaml", manifests);
  }

  /// Each fault hits app-0. All three pods share one node.
  std::vector<std::string> arguments_for(const std::vector<std::string>& faults) const {
    std::string text =
        "topology: {etcd: 1, control_plane: 1, workers: 1}\nimages: {tools: {programs: ./tools}}\ninstall: [./app.yaml]\n"
        "steady_state: {hold: 2s}\nfaults:\n";
    for (const std::string& fault : faults) text += "  - {" + fault + ", target: {pods: app=app, names: [app-0]}}\n";
    return {"run", scratch_.write("mine.yaml", text), "--driver=process", "--out=" + scratch_.path("run")};
  }

  Outcome run_with(const std::vector<std::string>& faults) const { return run_skidpad(scratch_, arguments_for(faults), {}, 300s); }

  /// Of all its instances, each in order, on one line.
  std::string log_of(const std::string& pod, const std::string& only = "") const {
    std::string text;
    for (const auto& file : fs::recursive_directory_iterator(scratch_.path("run/logs"))) {
      if (!file.is_regular_file() || file.path().string().find("default_" + pod + "_") == std::string::npos) continue;
      std::istringstream lines(read_text(file.path()));
      for (std::string line; std::getline(lines, line);) text += line.starts_with(only) ? line + "; " : "";
    }
    return text;
  }

  Scratch scratch_;
};

TEST_F(PodFaults, OfTheNetworkHitOnePodAndItsSuccessor) {
  const Outcome run = run_with({"kind: partition, from: {pods: app=app, names: [app-1]}, duration: 4s",
                                "when: recovered, at: 3s, kind: packet_delay, delay: 300ms, duration: 3s",
                                "when: recovered, at: 3s, kind: dns_failure, duration: 4s",
                                "when: recovered, kind: partition, duration: 10s", "after: 3s, kind: delete_pods"});
  EXPECT_EQ(run.code, 0) << run.out << run.error;
  EXPECT_THAT(run.error, HasSubstr("it also hit the new default/app-0"));
  EXPECT_THAT(run.error, Not(HasSubstr("nodes 1/2")));
  EXPECT_THAT(log_of("app-0", "service"), ContainsRegex("service cut; .*service fine; .*service slow; .*service cut"));
  EXPECT_THAT(log_of("app-0", "dns"), ContainsRegex("dns slow; .*dns cut; .*dns fine; .*dns cut"));
  const std::string node = log_of("app-0", "node");
  EXPECT_THAT(node, ContainsRegex("node cut.*node cut")) << "once for each pod";
  EXPECT_THAT(node, Not(ContainsRegex("node cut.*node cut.*node cut")));
  EXPECT_THAT(log_of("app-2"), Not(HasSubstr("cut")));
}

TEST_F(PodFaults, OfVolumesAndMemoryHitOnePod) {
  if (!host_has_loop_disks()) GTEST_SKIP() << "needs root, loop devices and 7 GiB of free memory";
  const Outcome run =
      run_with({"kind: disk_full, volume: /data, duration: 2s", "when: recovered, kind: slow_disk, delay: 600ms, duration: 2s",
                "when: recovered, kind: cpu_pressure, duration: 1s", "when: recovered, kind: memory_pressure, used: 30%, duration: 1s",
                "when: recovered, kind: memory_pressure, size: 200Mi, duration: 1s", "when: recovered, kind: disk_failing, duration: 2s",
                "when: recovered, kind: shutdown, duration: 1s", "when: recovered, kind: disk_lost"});
  EXPECT_EQ(run.code, 0) << run.out << run.error;
  EXPECT_THAT(run.error, ContainsRegex("times throttled.*a program in it holds.*its container was OOMKilled"));
  EXPECT_THAT(log_of("app-0", "disk"), ContainsRegex("disk No space; .*disk slow; disk fine"));
  EXPECT_THAT(log_of("app-0", "disk"), HasSubstr("disk Input/output"));
  EXPECT_THAT(log_of("app-0", "starts"), ContainsRegex("starts with \\[\\].*starts with \\[\\]"));
  EXPECT_THAT(log_of("app-1", "starts"), HasSubstr("last-words] unsynced"));
  EXPECT_THAT(log_of("app-1", "disk"), Not(ContainsRegex("No space|Input")));
}

TEST_F(PodFaults, APowerCutThatFindsAFullVolumeIsCalledUntested) {
  if (!host_has_loop_disks()) GTEST_SKIP() << "needs root, loop devices and 7 GiB of free memory";
  const Outcome run = run_with({"kind: disk_full, duration: 1s", "after: 2s, kind: power_off, duration: 1s"});
  EXPECT_THAT(run.out, HasSubstr("untested power cut: unsynced writes may have survived it, because disk_full-1")) << run.error;
}

TEST_F(PodFaults, WhatWasStartedInAContainerEndsWithIt) {
  const Outcome run = run_with(
      {"kind: command, in_pod: true, run: 'setsid -f flock /data/lock sleep 1000 >/dev/null 2>&1', witness: '! flock -n /data/lock true'",
       "after: 1s, kind: kill_process",
       "when: recovered, at: 2s, kind: command, in_pod: true, run: flock -n /data/lock touch /data/free, witness: test -e /data/free"});
  EXPECT_EQ(run.code, 0) << run.out << run.error;
}

TEST_F(PodFaults, AWitnessThatCouldNotRunBeforeShowsNothing) {
  const Outcome run = run_with({"kind: command, in_pod: true, run: touch /data/x, witness: 'test -e /data/x || no-such-program'"});
  EXPECT_EQ(run.code, 2) << run.out << run.error;
  EXPECT_THAT(run.error, ContainsRegex("exited with 127.*before the fault, so it shows nothing"));
}

TEST_F(PodFaults, AWitnessThatHeldBeforeShowsNothing) {
  const Outcome run = run_with({"kind: command, in_pod: true, run: touch /data/x, witness: test -e /data/x, undo: rm /data/x, duration: 1s",
                                "after: 2s, kind: command, in_pod: true, run: 'true', witness: '! test -e /data/x'"});
  EXPECT_EQ(run.code, 2) << run.out << run.error;
  EXPECT_THAT(run.error,
              ContainsRegex("failed before the fault, and exits with 0 now.*healed command-1.*before the fault too, so it shows nothing"));
}

TEST_F(PodFaults, TheStatusOfAPodThatIsCutOffMeetsNoLimit) {
  const std::vector<std::string> arguments = arguments_for({"kind: partition, duration: 3s", "after: 1s, kind: partition, duration: 1s"});
  scratch_.write("mine.yaml", read_text(arguments[1]) + "expect: {downtime_max: {StatefulSet/app: 1s}}\n");
  std::string one_replica = manifests;
  scratch_.write("app.yaml", one_replica.replace(one_replica.find("replicas: 3"), 11, "replicas: 1").substr(one_replica.find("---")));
  const Outcome run = run_skidpad(scratch_, arguments, {}, 300s);
  EXPECT_EQ(run.code, 2) << run.out << run.error;
  EXPECT_THAT(run.out, HasSubstr("downtime_within_limit"));
  EXPECT_THAT(run.out, Not(HasSubstr("faults_witnessed")));
}

TEST_F(PodFaults, AVolumeThatThePodLacksIsRefused) {
  const Outcome run = run_with({"kind: disk_full, volume: wal, duration: 1s"});
  EXPECT_EQ(run.code, 64) << run.out << run.error;
  EXPECT_THAT(run.error, ContainsRegex("mine.yaml:6:[0-9]+: faults\\[0\\].target: pod default/app-0 mounts no claim as wal"));
}

// A suite of its own, which has the machine to itself: other tests look for what dead supervisors have left.
using KilledPodFaults = PodFaults;

TEST_F(KilledPodFaults, LeaveNothingOnceTheNextCommandHasRun) {
  if (!host_has_loop_disks()) GTEST_SKIP() << "needs root, loop devices and 7 GiB of free memory";
  std::vector<std::string> arguments =
      arguments_for({"kind: command, run: 'touch {pod}.broken', witness: 'test -e {pod}.broken', undo: 'rm {pod}.broken'",
                     "kind: disk_full, duration: 1m", "kind: partition, duration: 1m", "kind: cpu_pressure, duration: 1m"});
  arguments.insert(arguments.begin(), skidpad);
  Command run(scratch_, arguments);
  if (!run.wait_for_message("times throttled", 120s)) {
    const Outcome ended = run.wait();
    FAIL() << ended.out << ended.error;
  }
  ASSERT_TRUE(fs::exists(scratch_.path("app-0.broken")));
  ASSERT_THAT(loop_devices_below(scratch_.path()), Not(IsEmpty()));
  ::kill(Json::parse(read_text(scratch_.path("run/cluster/supervisor.json")))["pid"].get<pid_t>(), SIGKILL);
  run.signal(SIGKILL);
  run.wait();
  EXPECT_EQ(run_skidpad(scratch_, {"down"}).code, 0);
  const auto is_clean = [this] { return traces_of(scratch_.path()).empty() && loop_devices_below(scratch_.path()).empty(); };
  for (int look = 0; look < 100 && !is_clean(); ++look) std::this_thread::sleep_for(100ms);  // the kernel frees loop devices a moment later
  EXPECT_THAT(traces_of(scratch_.path()), IsEmpty());
  EXPECT_THAT(loop_devices_below(scratch_.path()), IsEmpty());
  EXPECT_FALSE(fs::exists(scratch_.path("app-0.broken")));
}

}  // namespace
}  // namespace skidpad::cli::testing::pod_faults_process_test
