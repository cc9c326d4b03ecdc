// Generates applications, defects and faults, and compares each verdict with what really ran in the simulator.
// The truth comes from the application's own processes, which note a beat while they serve. It uses neither the API nor the record.
#include <fstream>

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/runtime/http/http_server.hpp"
#include "harness/runtime/real/scratch_folder.hpp"

namespace skidpad::cli::verdict_oracle_sim_test {

using namespace std::chrono_literals;
using check::Verdict;
using runtime::Duration;
using runtime::Task;

constexpr int workers = 2;
constexpr Duration beat = 500ms;

/// Of every process but the first ones, which stays Ready nevertheless.
enum class Answers {
  sound,
  errors,
  slow
};

struct Application {
  std::string name, kind;
  int replicas = 1;
  Duration start_up{};
  bool is_pinned = false;    ///< to one node
  Duration crashes_after{};  ///< every process but the first ones does; zero if none does
  std::optional<Duration> downtime_max{};
  bool has_service = false, has_probe = false;
  Answers answers = Answers::sound;

  int started = 0;
  bool has_defect = false;  ///< in a process that has started
  std::map<std::int64_t, int> serving{};  ///< by beat
};

struct Case {
  std::map<std::string, Application> applications;
  Json faults = Json::array();
  int workers_left = workers;
};

template <class T>
T one_of(runtime::Random& random, const std::vector<T>& choices) {
  return choices[random.below(choices.size())];
}

Case draw_case(std::uint64_t seed) {
  runtime::Random random(seed);
  Case drawn;
  for (const std::string name : {"hit", "other"}) {
    Application it{name, one_of<std::string>(random, {"Deployment", "Deployment", "StatefulSet", "DaemonSet"})};
    it.replicas = it.kind == "DaemonSet" ? workers : one_of<int>(random, {1, 1, 2, 3});
    it.start_up = one_of<Duration>(random, {0s, 0s, 8s, 40s});
    it.is_pinned = it.kind != "DaemonSet" && random.chance({1, 5});
    if (random.chance({1, 6})) it.crashes_after = it.start_up + random.between(1s, 18s);
    if (random.chance({1, 2})) it.downtime_max = one_of<Duration>(random, {0s, 10s, 45s, 3min});
    it.has_service = random.chance({2, 3});
    it.has_probe = it.has_service && random.chance({it.downtime_max ? 1U : 6U, 8});
    if (it.has_probe && random.chance({1, 3})) it.answers = one_of<Answers>(random, {Answers::errors, Answers::slow});
    drawn.applications[name] = it;
  }
  const auto lasting = [&random] { return one_of<std::string>(random, {"5s", "30s", "90s"}); };
  const auto kind =
      one_of<std::string>(random, {"power_off", "power_off", "destroy_machine", "kill_process", "stop_process", "delete_pods"});
  Json fault = {{"kind", kind}, {"target", {{"pods", "app=hit"}}}};
  const bool hits_node = kind == "power_off" || kind == "destroy_machine";
  if (hits_node || random.chance({1, 2})) fault["target"]["count"] = 1;
  if (kind == "stop_process" || (kind == "power_off" && random.chance({3, 4}))) fault["duration"] = lasting();
  else if (hits_node) --drawn.workers_left;
  if (random.chance({1, 4})) {
    const auto process = one_of<std::string>(random, {"kube_controller_manager", "kube_scheduler"});
    drawn.faults.push_back({{"kind", "kill_process"}, {"process", process}, {"target", "all_control_planes"}, {"duration", lasting()}});
  }
  drawn.faults.push_back(fault);
  return drawn;
}

Json manifest_of(const Application& it) {
  const Json labels = {{"app", it.name}};
  const Json probe = {{"httpGet", {{"path", "/readyz"}, {"port", 8080}}}, {"periodSeconds", 2}};
  Json pod = {{"containers", {{{"name", "main"}, {"image", "skidpad/workload:1"}, {"args", {it.name}}, {"readinessProbe", probe}}}}};
  if (it.is_pinned) pod["nodeSelector"] = {{"kubernetes.io/hostname", "worker-1"}};
  Json spec = {{"selector", {{"matchLabels", labels}}}, {"template", {{"metadata", {{"labels", labels}}}, {"spec", pod}}}};
  if (it.kind != "DaemonSet") spec["replicas"] = it.replicas;
  return {{"apiVersion", "apps/v1"}, {"kind", it.kind}, {"metadata", {{"name", it.name}}}, {"spec", spec}};
}

Json scenario_of(const Case& drawn) {
  Json scenario = {{"topology", {{"control_plane", 1}, {"workers", workers}}}, {"faults", drawn.faults}};
  for (const auto& [name, it] : drawn.applications) {
    scenario["install"].push_back({{"object", manifest_of(it)}});
    const Json spec = {{"selector", {{"app", name}}}, {"ports", {{{"port", 8080}}}}};
    const Json service = {{"apiVersion", "v1"}, {"kind", "Service"}, {"metadata", {{"name", name}}}, {"spec", spec}};
    if (it.has_service) scenario["install"].push_back({{"object", service}});
    if (it.has_probe) {
      scenario["probes"].push_back({{"name", name}, {"kind", "http"}, {"service", name}, {"interval", "1s"}, {"timeout", "3s"}});
    }
    if (it.downtime_max) scenario["expect"]["downtime_max"][it.kind + "/" + name] = runtime::format_go_duration(*it.downtime_max);
  }
  return scenario;
}

Task<void> answer(runtime::Runtime* runtime, Answers answers, const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
  if (request.target == "/readyz") answers = Answers::sound;
  if (answers == Answers::slow) co_await runtime->sleep_for(2s);
  runtime::HttpResponse response;
  response.status = answers == Answers::errors ? 500 : 200;
  (void)co_await responder.send(std::move(response));
}

Task<void> serve(runtime::Runtime& runtime, Answers answers) {
  runtime::HttpServer server(runtime, std::bind_front(answer, &runtime, answers));
  runtime::ListenOptions listen;
  listen.at = {runtime.environment("POD_IP"), 8080};
  co_await server.serve(std::move(runtime.network().listen(listen).value()));
}

Task<int> application_main(Case* drawn, runtime::Runtime& runtime, std::vector<std::string> arguments) {
  Application& it = drawn->applications.at(arguments.back());
  const bool is_successor = ++it.started > it.replicas, crashes = is_successor && it.crashes_after > 0s;
  const Answers answers = is_successor ? it.answers : Answers::sound;
  const runtime::Instant crash = crashes ? runtime.now() + it.crashes_after : runtime::Instant::max();
  it.has_defect |= crashes || answers != Answers::sound;
  co_await runtime.sleep_for(it.start_up);
  runtime::TaskGroup server(runtime.stop());
  server.spawn("server", serve(runtime, answers));
  while (runtime.now() < crash) {
    const std::int64_t next = runtime.now().time_since_epoch() / beat + 1;
    co_await runtime.sleep_until(runtime::Instant(next * beat));
    ++it.serving[runtime.now().time_since_epoch() / beat];
  }
  server.kill();
  co_return 1;
}

/// None where a downtime is so near its limit that the delays of probes and heartbeats decide, or requests that a lost node swallowed.
std::optional<Verdict> true_verdict(const Case& drawn, Application it, Duration first_fault, Duration end) {
  const std::int64_t last = end / beat - 1;
  if (it.has_defect || it.serving[last] < (it.kind == "DaemonSet" ? drawn.workers_left : it.replicas)) return Verdict::fail;
  Duration down{};
  bool was_disturbed = it.started > it.replicas;
  for (std::int64_t at = first_fault / beat; at <= last; ++at) {
    if (it.serving[at] == 0) down += beat;
    was_disturbed |= it.serving[at] < it.replicas;
  }
  if (!it.downtime_max || (!it.has_probe && (!was_disturbed || down + 15s < *it.downtime_max))) return Verdict::pass;
  return down > *it.downtime_max + beat ? std::optional(Verdict::fail) : std::nullopt;
}

std::optional<Verdict> expect_true_verdict(std::uint64_t seed) {
  Case drawn = draw_case(seed);
  const runtime::ScratchFolder folder;
  const std::string file = folder.path() + "/drawn.yaml", text = scenario_of(drawn).dump();
  std::ofstream(file) << text;
  const Recorded recorded = run(scenario::load_scenario(file), seed, {{"workload", std::bind_front(application_main, &drawn)}});
  const check::Judgement judgement = check::judge(recorded.texts, "drawn");
  SCOPED_TRACE("seed " + std::to_string(seed) + ": " + text + "\n" + reasons(judgement));
  std::set<std::optional<Verdict>> truths;
  for (const auto& [name, it] : drawn.applications) {
    const auto truth = true_verdict(drawn, it, judgement.recovery.injected.value_or(0s), judgement.run_duration - 1s);
    const auto row = std::ranges::find(judgement.subjects, it.kind + "/default/" + name, &check::SubjectResult::id);
    if (row == judgement.subjects.end()) ADD_FAILURE() << name << " has no row";
    else if (truth) EXPECT_EQ(row->has_failed, truth == Verdict::fail) << name << (it.has_defect ? ", which has a defect" : "");
    truths.insert(truth);
  }
  const std::optional<Verdict> truth = truths.contains(Verdict::fail) ? Verdict::fail : *truths.begin();
  if (truth) EXPECT_EQ(check::name(judgement.verdict), check::name(*truth));
  return truth;
}

constexpr std::uint64_t parts = 6;

class VerdictOracle : public ::testing::TestWithParam<std::uint64_t> {};

TEST_P(VerdictOracle, AgreesWithWhatReallyRan) {
  constexpr std::uint64_t usual = SKIDPAD_SANITIZED ? 12 : 300;
  const auto asked = [](const char* variable, std::uint64_t otherwise) {
    const char* const text = std::getenv(variable);
    return text != nullptr ? std::stoull(text) : otherwise;
  };
  const std::uint64_t cases = asked("SKIDPAD_ORACLE_CASES", usual), first = asked("SKIDPAD_ORACLE_SEED", 1);
  std::map<std::optional<Verdict>, std::uint64_t> counts;
  for (std::uint64_t seed = first + GetParam(); seed < first + cases; seed += parts) ++counts[expect_true_verdict(seed)];
  std::cout << counts[Verdict::pass] << " sound, " << counts[Verdict::fail] << " broken, " << counts[std::nullopt] << " near a limit\n";
  EXPECT_GE(std::min(counts[Verdict::pass], counts[Verdict::fail]), cases / parts / 10);
}

TEST(VerdictOracleSeeds, AreRightAboutOneSubjectWhenTheRunGivesUpOnAnother) {
  for (const std::uint64_t seed : {420, 943}) EXPECT_EQ(expect_true_verdict(seed), Verdict::fail);
}

INSTANTIATE_TEST_SUITE_P(Long, VerdictOracle, ::testing::Range<std::uint64_t>(0, parts));

}  // namespace skidpad::cli::verdict_oracle_sim_test
