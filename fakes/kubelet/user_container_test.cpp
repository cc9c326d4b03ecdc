#include "fakes/kubelet/user_container.hpp"

#include <gmock/gmock.h>

#include "harness/runtime/sim/world.hpp"

namespace skidpad::fakes::kubelet::user_container_test {
namespace {

using namespace client::machines;
using ::testing::ElementsAre;

runtime::Result<ContainerLaunch> launch_of(const ImageSubstitute& substitute, const char* container) {
  const Json pod = Json::parse(R"({"spec": {"volumes": [{"name": "v", "emptyDir": {}}]}})");
  return plan_launch({pod, Json::parse(container), {{"v", "/volume"}}, {}, "/own", ""},
                     {.executable = substitute.path, .kind = substitute.kind, .substitute = &substitute}, {{"A", "1"}});
}

TEST(UserContainer, AProgramReplacesTheFirstWordUnlessThatIsAShell) {
  ImageSubstitute program{.kind = ImageKind::program, .path = "/tmp/x/mine", .arguments = {"more"}};
  EXPECT_THAT(launch_of(program, R"-({"command": ["/manager", "a"], "args": ["$(A)"]})-").value().command,
              ElementsAre("/tmp/x/mine", "a", "1", "more"));
  EXPECT_THAT(launch_of(program, R"({"command": ["sh"], "args": ["-ec", "x"]})").value().command, ElementsAre("sh", "-ec", "x", "more"));
  EXPECT_THAT(launch_of(program, R"({"volumeMounts": [{"name": "v", "mountPath": "/tmp/"}]})").value().command,
              ElementsAre("/.program/mine", "more"));
  program.replaces_arguments = true;
  EXPECT_THAT(launch_of(program, R"({"command": ["sh", "-c", "x"]})").value().command, ElementsAre("/tmp/x/mine", "more"));
}

TEST(UserContainer, AnArchiveFollowsTheRulesOfKubernetes) {
  const ImageSubstitute archive{.kind = ImageKind::archive, .config = {.entrypoint = {"entry"}, .command = {"default"}}};
  EXPECT_THAT(launch_of(archive, "{}").value().command, ElementsAre("entry", "default"));
  EXPECT_THAT(launch_of(archive, R"({"args": ["a"]})").value().command, ElementsAre("entry", "a"));
  EXPECT_THAT(launch_of(archive, R"({"command": ["c"]})").value().command, ElementsAre("c"));
  EXPECT_FALSE(launch_of(archive, R"({"securityContext": {"runAsNonRoot": true}})"));
  EXPECT_EQ(launch_of(archive, R"({"securityContext": {"runAsNonRoot": true, "runAsUser": 7}})").value().user, "7");
}

TEST(StandIn, CompletesOnlyWhereOthersWaitForThat) {
  const Json job = Json::parse(R"({"metadata": {"ownerReferences": [{"kind": "Job"}]}, "spec": {"restartPolicy": "Never"}})"),
             bare = {{"spec", job["spec"]}};
  EXPECT_THAT(stand_in_process(job, ContainerKind::main, {}).arguments, ElementsAre("0"));
  EXPECT_THAT(stand_in_process(job, ContainerKind::sidecar, {}).arguments, ElementsAre("infinity"));
  EXPECT_THAT(stand_in_process(bare, ContainerKind::init, {}).arguments, ElementsAre("0"));
  EXPECT_THAT(stand_in_process(bare, ContainerKind::main, {}).arguments, ElementsAre("infinity"));
}

TEST(ImagePatterns, TheLongestWinsAndNoneCapturesBundledImages) {
  struct : runtime::Log {
    bool enabled(runtime::LogLevel) const override { return false; }
    void write(runtime::LogLevel, std::string_view, const Json&) override {}
  } log;
  runtime::sim::World world({});
  runtime::Disk& disk = world.add_machine({.name = "n1", .address = "10.0.0.1"}).disk();
  ImagePatterns patterns;
  for (const char* pattern : {"*", "postgres", "postgres:16*", "*test*", "*docker*", "redis:latest", "docker.io/me/*"}) {
    patterns.substitutes[pattern] = {.kind = ImageKind::program, .path = pattern};
  }
  ASSERT_TRUE(disk.make_directories("/images"));
  ASSERT_TRUE(disk.write("/images/images.json", R"({"k8s.io/etcd:1": {"executable": "ours"}})"));
  ASSERT_TRUE(disk.write("/images/patterns.json", to_text(patterns)));
  ImageStore store(disk, log, "/images");
  const std::pair<const char*, const char*> cases[] = {{"nginx", "*"},
                                                       {"docker.io/library/postgres:17@sha256:00", "postgres"},
                                                       {"postgres:16.1", "postgres:16*"},
                                                       {"redis", "redis:latest"},
                                                       {"me/app:1", "docker.io/me/*"},
                                                       {"k8s.io/etcd:1", "ours"},
                                                       {"k8s.io/etcd:2", ""}};
  for (const auto& [image, expected] : cases) EXPECT_EQ(store.find(image).value_or(Image()).executable, expected) << image;

  patterns.substitutes["*"] = {};
  for (const bool skips : {false, true}) {
    patterns.skips_preparation = skips;
    ASSERT_TRUE(disk.write("/images/patterns.json", to_text(patterns)));
    ImageStore images(disk, log, "/images");
    const auto init_before = [&images](const std::string& main) {
      return kind_in_pod(images, Json::parse(R"({"spec": {"containers": [{"image": ")" + main + R"("}]}})"), ContainerKind::init, "me/app");
    };
    EXPECT_EQ(init_before("nginx"), skips ? ImageKind::stand_in : ImageKind::program);
    EXPECT_EQ(init_before("me/app"), ImageKind::program);
  }
}

}  // namespace
}  // namespace skidpad::fakes::kubelet::user_container_test
