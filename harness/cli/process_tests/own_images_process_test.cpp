// The key `images` as a user meets it: a script, an archive and a stand-in in one pod.
#include <gmock/gmock.h>

#include "harness/cli/command_testing.hpp"
#include "harness/driver/images/image_testing.hpp"
#include "harness/runtime/real/path_search.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli::testing::own_images_process_test {
namespace {

namespace samples = driver::images::samples;
using ::testing::HasSubstr;

constexpr char script[] = R"sh(#!/bin/sh
echo start >>/data/starts && sync /data/starts
echo "$(id -u) $(hostname) $PWD $* $WORD $(cat /var/run/secrets/kubernetes.io/serviceaccount/namespace) starts=$(wc -l </data/starts)"
[ -e /tmp/ready ] || echo fresh >/dev/stdout
grep CapBnd /proc/self/status
echo devices: $(ls /dev)
grep -q ' /proc/sys proc ro' /proc/mounts && echo protected
touch /tmp/ready
sleep 1000
)sh";

constexpr char manifest[] = R"(apiVersion: v1
kind: Pod
metadata: {name: app, labels: {app: app}}
spec:
  securityContext: {runAsNonRoot: true}
  volumes: [{name: data, emptyDir: {}}]
  initContainers: [{name: init, image: migrate}]
  containers:
    - {name: idle, image: proxy, readinessProbe: {tcpSocket: {port: 1}}, lifecycle: {postStart: {exec: {command: ["false"]}}}}
    - name: program
      image: example.com/program:1
      command: [/manager, one]
      volumeMounts: [{name: data, mountPath: /data, subPath: program}]
      readinessProbe: {exec: {command: [sh, -c, "[ -e /tmp/ready ]"]}, periodSeconds: 1, timeoutSeconds: 10}
    - name: archive
      image: example.com/archive:1
      volumeMounts: [{name: data, mountPath: /data, subPath: archive}]
      readinessProbe: {exec: {command: [sh, -c, "[ -e /tmp/ready ]"]}, periodSeconds: 1, timeoutSeconds: 10}
)";

constexpr char scenario_text[] = R"(topology: {etcd: 1, control_plane: 1, workers: 1}
images:
  "*": stand_in
  "example.com/program": {program: ./app.sh, args: [2], env: {WORD: mine}}
  "example.com/archive:*": ./app.tar
install: [{file: ./pod.yaml}]
faults:
  - {kind: kill_process, target: {pods: "app=app", namespace: default}}
  - {kind: power_off, target: one_worker, when: recovered, duration: 500ms}
)";

void write_files(const Scratch& scratch, const std::string& busybox) {
  std::vector<samples::Member> members{{"bin/busybox", busybox},
                                       {"app.sh", script},
                                       {"tmp", "", samples::directory, 01777},
                                       {"run", "", samples::directory},
                                       {"var/run", "/run", samples::symbolic_link}};
  for (const std::string tool : {"sh", "id", "hostname", "cat", "wc", "grep", "ls", "touch", "sleep", "sync"}) {
    members.push_back({"bin/" + tool, "busybox", samples::symbolic_link});
  }
  const Json config =
      Json::parse(R"({"Entrypoint": ["/app.sh"], "Cmd": ["default"], "Env": ["WORD=image"], "User": "1234", "WorkingDir": "/bin"})");
  scratch.write("app.tar", runtime::write_tar(samples::docker_files({samples::layer_of(members)}, config)));
  fs::permissions(scratch.write("app.sh", script), fs::perms::owner_all);
  scratch.write("pod.yaml", manifest);
  scratch.write("mine.yaml", scenario_text);
}

TEST(OwnImages, RunConfinedAndComeBackAfterAKillAndAPowerLoss) {
  const std::string busybox = read_text("/bin/busybox");
  if (::geteuid() != 0 || busybox.empty() || busybox.substr(0, 4096).find("/ld-") != std::string::npos) {
    GTEST_SKIP() << "needs root and busybox-static";
  }
  if (runtime::find_on_path("crun").empty() && runtime::find_on_path("runc").empty()) GTEST_SKIP() << "needs crun or runc";
  const Scratch scratch;
  write_files(scratch, busybox);
  const Outcome run =
      run_skidpad(scratch, {"run", scratch.path("mine.yaml"), "--driver=process", "--quiet", "--out=" + scratch.path("run")}, {}, 150s);
  EXPECT_EQ(run.code, 0) << run.out << run.error;
  EXPECT_THAT(run.out, HasSubstr("*: stand_in"));
  const std::map<std::string, std::string> expected{{"program", "65532 app / one 2 mine"}, {"archive", "1234 app /bin default image"}};
  for (const auto& [container, first_words] : expected) {
    const std::string log =
        Command(scratch,
                {"sh", "-c", "cat " + scratch.path("run/logs/*/disk/var/lib/kubelet/log/pods/default_app_*/" + container + "/*.log")})
            .wait(10s)
            .out;
    EXPECT_THAT(log, HasSubstr(first_words + " default starts=3\nfresh\nCapBnd:\t00000000800425fb\ndevices: fd full null ptmx pts random "
                                             "shm stderr stdin stdout termination-log tty urandom zero\nprotected\n"));
  }
  EXPECT_FALSE(fs::exists(scratch.path("run/cluster")));
}

TEST(OwnImages, AreNotApplicableOnTheSimulator) {
  const Scratch scratch;
  write_files(scratch, "");
  const Outcome run = run_skidpad(scratch, {"run", scratch.path("mine.yaml"), "--driver=sim", "--out=" + scratch.path("run")});
  EXPECT_EQ(run.code, 3) << run.out << run.error;
  EXPECT_THAT(run.out, HasSubstr("--driver process"));
}

TEST(OwnImages, AreWrittenAsTheyWereRead) {
  const scenario::Scenario read = scenario::parse_scenario(scenario_text, "mine.yaml");
  EXPECT_EQ(read.images.size(), 3U);
  EXPECT_EQ(scenario::parse_scenario(scenario::write_scenario(read), "mine.yaml").images, read.images);
}

TEST(OwnImages, ThatCannotBeRunGetOneErrorWithTheirLine) {
  const std::array<std::string, 4> cases[] = {{"app.tar", "text", "mine.yaml:5:", "is not a tar archive"},
                                              {"app.tar", samples::layer_of({{"../x", ""}}), "mine.yaml:5:", "outside itself"},
                                              {"app.sh", "#!/bin/sh\r\n", "mine.yaml:4:", "Windows line ends"}};
  for (const auto& [file, content, place, what] : cases) {
    const Scratch scratch;
    write_files(scratch, "");
    scratch.write(file, content);
    const Outcome run = run_skidpad(scratch, {"run", scratch.path("mine.yaml"), "--out=" + scratch.path("run")});
    EXPECT_EQ(run.code, 64);
    EXPECT_EQ(line_count(run.error), 1U);
    EXPECT_THAT(run.error, AllOf(HasSubstr(place), HasSubstr(what)));
    EXPECT_FALSE(fs::exists(scratch.path("run")));
  }
}

}  // namespace
}  // namespace skidpad::cli::testing::own_images_process_test
