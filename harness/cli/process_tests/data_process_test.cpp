// The key `data` as a user meets it: with Redis, and with a file as the store where the client is what matters.
#include <gmock/gmock.h>

#include "harness/cli/command_testing.hpp"
#include "harness/runtime/real/path_search.hpp"
#include "harness/scenario/manual_testing.hpp"

namespace skidpad::cli::testing::data_process_test {
namespace {

using ::testing::ContainsRegex;
using ::testing::HasSubstr;

constexpr char manifest[] = R"(apiVersion: v1
kind: Pod
metadata: {name: store, labels: {app: store}}
spec:
  volumes: [{name: data, emptyDir: {medium: Memory}}]
  containers: [{name: main, image: tools, command: [/opt/tools/idle], volumeMounts: [{name: data, mountPath: /data}]}]
)";

/// A register in a file. After the fault, it forgets one write in five if asked to.
constexpr char register_client[] = R"sh(#!/bin/sh
while read -r line; do
  key=${line#*'"key":"'} value=${line#*'"value":'}
  key=/data/${key%%\"*} value=${value%\}}
  case $line in
    *'"op":"read"'*) echo "{\"ok\": true, \"value\": $(cat "$key" 2>/dev/null || echo null)}" ;;
    *) [ $((value % 5)) = "$1" ] && [ -e /data/restarted ] || echo "$value" >"$key"; echo '{"ok": true}' ;;
  esac
done
)sh";

Outcome run_file(const Scratch& scratch, const std::string& file) {
  return run_skidpad(scratch, {"run", file, "--driver=process", "--quiet", "--out=" + scratch.path("run")}, {}, 240s);
}

Outcome run_with(const Scratch& scratch, const std::string& keys, const std::string& rest = "", const std::string& fault = "kill_process") {
  fs::create_directories(scratch.path("tools"));
  const std::string idle = "#!/bin/sh\n[ ! -e /data/values ] || touch /data/restarted\ntouch /data/values\nexec sleep 1000\n";
  fs::permissions(scratch.write("tools/idle", idle), fs::perms::owner_all);
  scratch.write("pod.yaml", manifest);
  scratch.write("client.sh", register_client);
  const std::string text =
      "topology: {etcd: 1, control_plane: 1, workers: 1}\nimages: {tools: {programs: ./tools}}\ninstall: [./pod.yaml]\nsteady_state: "
      "{hold: 1s}\n";
  const std::string faults = "faults: [{target: {pods: app=store}, kind: " + fault + "}]\ndata:\n  replicas: {pods: app=store}\n";
  return run_file(scratch, scratch.write("mine.yaml", text + faults + keys + rest));
}

std::string on_one_line(const Outcome& run) { return scenario::testing::single_spaced(run.out + run.error); }

class Data : public ::testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  }
  Scratch scratch_;
};

TEST_F(Data, RedisLosesItsDataUnlessItHasAnAppendOnlyFile) {
  if (runtime::find_on_path("redis-server").empty()) GTEST_SKIP() << "needs redis-server";
  const Outcome loss = run_file(scratch_, "examples/data/redis/loss.yaml");
  EXPECT_EQ(loss.code, 1) << loss.out << loss.error;
  EXPECT_THAT(on_one_line(loss), ContainsRegex("[0-9]+ of [0-9]+ acknowledged writes are lost: .* by the client in redis-0"));
  scenario::testing::expect_as_shown("README.md", "redis", loss.out, scenario::testing::Match::words);
  EXPECT_THAT(read_text(scratch_.path("run/report.html")), HasSubstr("acknowledged and lost</title>"));
  EXPECT_THAT(read_text(scratch_.path("run/history.edn")), HasSubstr(":type :ok, :f :add, :value "));
  const Scratch other;
  const Outcome control = run_file(other, "examples/data/redis/control.yaml");
  EXPECT_EQ(control.code, 0) << control.out << control.error;
  EXPECT_THAT(on_one_line(control), HasSubstr("writes acknowledged, 0 lost"));
}

TEST_F(Data, EtcdComesThroughAPowerCycleOnlyIfItSyncs) {
  if (!host_has_loop_disks()) GTEST_SKIP() << "needs root, loop devices and 7 GiB of free memory";
  std::string text = read_text(SKIDPAD_SOURCE_DIR "/scenarios/conformance/cluster-power-cycle.yaml");
  text.replace(text.find("\"30s\""), 5, "2s");
  const Outcome synced = run_file(scratch_, scratch_.write("synced.yaml", text));
  EXPECT_EQ(synced.code, 0) << synced.out << synced.error;
  text.replace(text.find("  hosting:"), 0, "  etcd_arguments: [--unsafe-no-fsync=true]\n");
  text += "stop_when: {api_down: 25s}\n";
  const Scratch other;
  const Outcome unsynced = run_file(other, other.write("unsynced.yaml", text));
  EXPECT_EQ(unsynced.code, 1) << unsynced.out << unsynced.error;
  EXPECT_THAT(unsynced.out, HasSubstr("no API server has been ready for 25s"));
}

TEST_F(Data, AProgramFeedsTheLinearizabilityCheckerAndItsHistoryCanBeExported) {
  const Outcome run =
      run_with(scratch_, "  program: ./client.sh 0\n  files: [./client.sh]\n  model: register\n  every: 10ms\n",
               "expect: {commands: [{command: [sh, -c, 'test -s $KUBECONFIG']}, {command: [sh, -c, 'echo sums differ; exit 1']}]}\n");
  EXPECT_EQ(run.code, 1) << run.out << run.error;
  EXPECT_THAT(on_one_line(run), HasSubstr("data_intact not linearizable"));
  EXPECT_THAT(on_one_line(run), HasSubstr("commands_succeed expect.commands[1]: sh exited with 1: sums differ FAIL"));
  const Outcome exported = run_skidpad(scratch_, {"check", scratch_.path("run/history.edn")});
  EXPECT_EQ(exported.code, 1) << exported.out << exported.error;
}

TEST_F(Data, AClientThatDiesAfterTheFaultGivesUnknownAndIsNamed) {
  const Outcome run =
      run_with(scratch_, "  add: '[ ! -e /data/restarted ] || kill -SEGV $$; echo {value} >>/data/values'\n  read: cat /data/values\n");
  EXPECT_EQ(run.code, 2) << run.out << run.error;
  EXPECT_THAT(on_one_line(run), ContainsRegex("the client in store failed at [0-9. ]+s: exited with 139"));
}

TEST_F(Data, AVolumeInMemoryDoesNotOutliveAShutdown) {
  const Outcome run =
      run_with(scratch_, "  add: echo {value} >>/data/values\n  read: cat /data/values\n  settle: 1s\n", "", "shutdown, duration: 1s");
  EXPECT_EQ(run.code, 1) << run.out << run.error;
  EXPECT_THAT(on_one_line(run), HasSubstr("acknowledged writes are lost"));
}

TEST_F(Data, ASlowDiskReachesClientsThatSyncByThemselves) {
  const std::string keys = "  add: echo {value} >>/data/values && sync /data/values\n  read: cat /data/values\n  gap_max: 2s\n";
  const Outcome run = run_with(scratch_, keys, "", "slow_disk, delay: 3s, duration: 1s");
  EXPECT_EQ(run.code, 1) << run.out << run.error;
  EXPECT_THAT(on_one_line(run), HasSubstr("data_writable no write was acknowledged for 3"));
}

TEST_F(Data, AReadThatShowsNoWritesIsNoLoss) {
  const Outcome run = run_with(scratch_, "  add: echo {value} >>/data/values\n  read: 'true'\n  settle: 1s\n");
  EXPECT_EQ(run.code, 2) << run.out << run.error;
  EXPECT_THAT(on_one_line(run), HasSubstr("before any fault, the client in store did not find"));
}

}  // namespace
}  // namespace skidpad::cli::testing::data_process_test
