#include "harness/night/night_job.hpp"

#include <algorithm>

#include "harness/runtime/sha256.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::night {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t config_map_bytes_max = 1'000'000;  // the API takes 1 MiB
constexpr char matrix_folder[] = "/matrix", results_folder[] = "/results", matrix_key[] = "matrix";

/// Reduces the text to letters, digits and dashes, as object names require.
std::string object_name(const std::string& text) {
  std::string name;
  for (const char letter : text) {
    if ((letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9')) name += letter;
    else if (letter >= 'A' && letter <= 'Z') name += static_cast<char>(letter - 'A' + 'a');
    else if (!name.empty() && name.back() != '-') name += '-';
  }
  name.resize(std::min<std::size_t>(name.size(), 40));
  while (!name.empty() && name.back() == '-') name.pop_back();
  return name.empty() ? "night" : name;
}

struct Files {
  Json data = Json::object();
  Json items = Json::array();  ///< keys cannot hold slashes, so each item gives its key's path
  void add(const std::string& path, std::string text) {
    const std::string key = items.empty() ? matrix_key : "scenario-" + std::to_string(items.size());
    data[key] = std::move(text);
    items.push_back({{"key", key}, {"path", path}});
  }
};

/// Includes the matrix and the files that it names by path, which must be below the matrix's folder.
JobWork work_of(const NightPlan& plan) {
  JobWork work{"matrix",
               {"--at-once=1"},
               {{fs::path(plan.file).filename().string(), scenario::read_scenario_file(plan.file, "matrix")}},
               identity_of(plan).dump()};
  std::size_t bytes = work.files.front().second.size();
  for (std::size_t i = 0; i < plan.scenarios.size(); ++i) {
    const WantedScenario& wanted = plan.scenarios[i];
    if (wanted.argument != wanted.file) continue;  // comes with skidpad
    const std::string below =
        fs::absolute(wanted.file).lexically_normal().lexically_relative(fs::absolute(plan.file).parent_path().lexically_normal()).string();
    if (below.empty() || below.starts_with("..")) {
      throw UsageError(plan.file + ": scenarios: " + wanted.file +
                       " lies elsewhere; expected it below the matrix file's folder, so that pods find it");
    }
    bytes += work.files.emplace_back(below, scenario::read_scenario_file(wanted.file)).second.size();
  }
  if (bytes > config_map_bytes_max) {
    throw UsageError(plan.file + ": scenarios: have " + std::to_string(bytes) + " bytes together; expected at most " +
                     std::to_string(config_map_bytes_max) + ", which a ConfigMap can hold");
  }
  return work;
}

Json results_volume(const std::string& results) {
  if (results.empty()) {
    throw UsageError(
        "--engine: kubernetes needs a place for what its pods find; expected --results=DIR with a directory that all nodes share, "
        "--results=pvc:NAME or --results=s3://BUCKET/PATH");
  }
  if (results.starts_with(claim_prefix)) {
    return {{"name", "results"}, {"persistentVolumeClaim", {{"claimName", results.substr(claim_prefix.size())}}}};
  }
  if (results.starts_with(store_prefix)) return {{"name", "results"}, {"emptyDir", Json::object()}};
  if (!results.starts_with('/')) {
    throw UsageError("--results: " + results +
                     " is no place that pods could write to; expected an absolute path that all nodes share, pvc:NAME or s3://BUCKET/PATH");
  }
  return {{"name", "results"}, {"hostPath", {{"path", results}, {"type", "DirectoryOrCreate"}}}};
}

}  // namespace

JobObjects job_objects(const NightPlan& plan, const JobOptions& options) {
  for (std::size_t i = 0; i < plan.matrix.drivers.size(); ++i) {
    if (plan.matrix.drivers[i] != scenario::DriverName::sim) {
      throw UsageError(plan.file + ": drivers[" + std::to_string(i) +
                       "]: pods of a Job run driver sim alone; expected a matrix of its own for the others");
    }
  }
  return job_objects(work_of(plan), options);
}

JobObjects job_objects(const JobWork& work, const JobOptions& options) {
  Files files;
  for (const auto& [path, text] : work.files) files.add(path, text);
  JobObjects objects;
  const std::string identity = work.identity + options.night + std::to_string(options.shards) + options.results;
  objects.name = object_name(options.night) + "-" + runtime::to_hex(runtime::sha256(identity)).substr(0, 8);
  objects.folder = objects.name;
  const Json labels = {
      {"app.kubernetes.io/name", "skidpad"}, {"app.kubernetes.io/component", "night"}, {"skidpad.dev/night", objects.name}};
  const Json metadata = {{"name", objects.name}, {"namespace", options.namespace_name}, {"labels", labels}};
  objects.config_map = {{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"metadata", metadata}, {"data", files.data}};
  const std::string shard = objects.folder + "/shard-$(JOB_COMPLETION_INDEX)";
  Json command = {"skidpad", work.command, std::string(matrix_folder) + "/" + work.files.front().first,
                  "--shard=job/" + std::to_string(options.shards), "--out=" + std::string(results_folder) + "/" + shard};
  for (const std::string& flag : work.flags) command.push_back(flag);
  Json container = {
      {"name", "shard"},
      {"image", options.image},
      {"resources", {{"requests", {{"cpu", "1"}, {"memory", "512Mi"}}}}},
      {"volumeMounts",
       {{{"name", "matrix"}, {"mountPath", matrix_folder}, {"readOnly", true}}, {{"name", "results"}, {"mountPath", results_folder}}}}};
  if (options.results.starts_with(store_prefix)) command.push_back("--upload=" + options.results + "/" + shard);
  if (work.makes_clusters) {
    container["resources"]["requests"]["memory"] = "2Gi";
    container["securityContext"] = {{"privileged", true}};
  }
  // An explored scenario names files in the shared directory.
  if (work.command == "explore" && options.results.starts_with('/') && options.results != results_folder) {
    container["volumeMounts"].push_back({{"name", "results"}, {"mountPath", options.results}});
  }
  if (!options.secret.empty()) container["envFrom"] = Json::array({{{"secretRef", {{"name", options.secret}}}}});
  container["command"] = std::move(command);
  const Json pod = {
      {"restartPolicy", "Never"},
      {"automountServiceAccountToken", false},
      {"containers", Json::array({container})},
      {"volumes",
       {{{"name", "matrix"}, {"configMap", {{"name", objects.name}, {"items", files.items}}}}, results_volume(options.results)}}};
  objects.job = {{"apiVersion", "batch/v1"},
                 {"kind", "Job"},
                 {"metadata", metadata},
                 {"spec",
                  {{"completionMode", "Indexed"},
                   {"completions", options.shards},
                   {"parallelism", options.shards},
                   {"backoffLimitPerIndex", 3},
                   {"template", {{"metadata", {{"labels", labels}}}, {"spec", pod}}}}}};
  return objects;
}

std::string describe_job(const Json& job) {
  const std::int64_t wanted = runtime::integer_at(job, {"spec", "completions"}), done = runtime::integer_at(job, {"status", "succeeded"}),
                     failed = runtime::integer_at(job, {"status", "failed"}), active = runtime::integer_at(job, {"status", "active"});
  return std::to_string(done) + " of " + std::to_string(wanted) + " shards done, " + std::to_string(active) + " at work" +
         (failed > 0 ? ", " + std::to_string(failed) + " pods failed" : "");
}

std::string obstacle_of(const Json& pod) {
  for (const Json& condition : runtime::list_at(pod, {"status", "conditions"})) {
    if (runtime::text_at(condition, {"reason"}) == "Unschedulable") return "Unschedulable: " + runtime::text_at(condition, {"message"});
  }
  for (const Json& container : runtime::list_at(pod, {"status", "containerStatuses"})) {
    const Json& waiting = runtime::find(container, {"state", "waiting"});
    const std::string reason = runtime::text_at(waiting, {"reason"});
    if (!reason.empty() && reason != "ContainerCreating" && reason != "PodInitializing") {
      return reason + ": " + runtime::text_at(waiting, {"message"});
    }
  }
  return "";
}

JobEnd end_of(const Json& job) {
  for (const Json& condition : runtime::list_at(job, {"status", "conditions"})) {
    if (runtime::text_at(condition, {"status"}) != "True") continue;
    if (runtime::text_at(condition, {"type"}) == "Complete") return JobEnd::complete;
    if (runtime::text_at(condition, {"type"}) == "Failed") return JobEnd::failed;
  }
  return JobEnd::goes_on;
}

}  // namespace skidpad::night
