#include "harness/night/night_job.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "harness/runtime/usage_error.hpp"

namespace skidpad::night {
namespace {

class NightJob : public ::testing::Test {
 protected:
  NightJob() {
    char place[] = "/tmp/skidpad-night-XXXXXX";
    folder_ = ::mkdtemp(place);
    std::filesystem::create_directories(folder_ + "/own");
    std::filesystem::copy_file(SKIDPAD_SOURCE_DIR "/scenarios/conformance/kubelet-crash.yaml", folder_ + "/own/kubelet-crash.yaml");
  }
  ~NightJob() override { std::filesystem::remove_all(folder_); }
  NightPlan plan_of(const std::string& matrix) const {
    std::ofstream(folder_ + "/nightly.yaml") << matrix;
    return read_night_plan(folder_ + "/nightly.yaml", SKIDPAD_SOURCE_DIR "/scenarios");
  }
  std::string folder_;
};

TEST_F(NightJob, GivesEachIndexAShardAndTheFilesItNeeds) {
  const NightPlan plan = plan_of("scenarios: [node-loss, own/kubelet-crash.yaml]\nseeds: 1-9\n");
  JobOptions options;
  options.night = "Nightly_2026-12-21";
  options.image = "skidpad:1";
  options.shards = 3;
  options.results = "/srv/nights";
  const JobObjects objects = job_objects(plan, options);
  EXPECT_TRUE(objects.name.starts_with("nightly-2026-12-21-")) << objects.name;
  EXPECT_EQ(job_objects(plan, options).name, objects.name) << "a second look finds the first Job";
  const Json& spec = objects.job["spec"];
  EXPECT_EQ(spec["completionMode"], "Indexed");
  EXPECT_EQ(spec["completions"], 3);
  const Json& pod = spec["template"]["spec"];
  EXPECT_EQ(pod["containers"][0]["command"][3], "--shard=job/3");
  EXPECT_EQ(pod["volumes"][1]["hostPath"]["path"], "/srv/nights");
  ASSERT_EQ(pod["volumes"][0]["configMap"]["items"].size(), 2u) << "node-loss comes with skidpad";
  EXPECT_EQ(pod["volumes"][0]["configMap"]["items"][1]["path"], "own/kubelet-crash.yaml");
  EXPECT_EQ(objects.config_map["data"]["matrix"], "scenarios: [node-loss, own/kubelet-crash.yaml]\nseeds: 1-9\n");
}

TEST_F(NightJob, IsPrivilegedOnlyWhereItMakesClusters) {
  const JobOptions options{.results = "/srv/nights"};
  const auto container_of = [](const JobObjects& objects) { return objects.job["spec"]["template"]["spec"]["containers"][0]; };
  EXPECT_FALSE(container_of(job_objects(plan_of("scenarios: [node-loss]\n"), options)).contains("securityContext"));
  Json container = container_of(job_objects(JobWork{.command = "explore", .files = {{"db.yaml", ""}}, .makes_clusters = true}, options));
  EXPECT_EQ(container["securityContext"]["privileged"], true);
  EXPECT_EQ(container["volumeMounts"].back()["mountPath"], "/srv/nights") << "where the scenario's files are";
}

TEST_F(NightJob, SaysWhyAPodWaits) {
  const auto obstacle_in = [](const std::string& status) {
    return obstacle_of(runtime::parse_json("{\"status\": " + status + "}").value());
  };
  EXPECT_EQ(obstacle_in(R"({"containerStatuses": [{"state": {"waiting": {"reason": "CreateContainerConfigError", )"
                        R"("message": "secret \"s3\" not found"}}}]})"),
            "CreateContainerConfigError: secret \"s3\" not found");
  EXPECT_EQ(obstacle_in(R"({"containerStatuses": [{"state": {"waiting": {"reason": "ContainerCreating"}}}]})"), "");
  EXPECT_EQ(obstacle_in(R"({"conditions": [{"type": "PodScheduled", "reason": "Unschedulable", "message": "0/2 nodes are available"}]})"),
            "Unschedulable: 0/2 nodes are available");
  EXPECT_EQ(obstacle_in("{}"), "");
}

TEST_F(NightJob, RefusesWhatPodsCannotDo) {
  JobOptions options;
  options.night = "nightly";
  options.results = "/srv/nights";
  EXPECT_THROW((void)job_objects(plan_of("scenarios: node-loss\ndrivers: [sim, process]\n"), options), UsageError);
  EXPECT_THROW((void)job_objects(plan_of("scenarios: " SKIDPAD_SOURCE_DIR "/scenarios/conformance/node-loss.yaml\n"), options), UsageError)
      << "a file that no pod would find";
  options.results = "nights";
  EXPECT_THROW((void)job_objects(plan_of("scenarios: node-loss\n"), options), UsageError);
}

}  // namespace
}  // namespace skidpad::night
