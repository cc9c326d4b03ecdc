/// @file gate_lab_testing.hpp
/// For tests of the gate: a template, a policy, two signed runs on the simulator and a signed verdict about them, in a folder that is
/// deleted with the GateLab.
#pragma once

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <functional>
#include <sstream>
#include <string>

#include "harness/cli/night/matrix_command.hpp"
#include "harness/cli/gate/publish_command.hpp"
#include "harness/cli/run_command.hpp"
#include "harness/cli/gate/signing.hpp"
#include "harness/cli/gate/verify_command.hpp"
#include "harness/gate/files.hpp"
#include "harness/history/codec.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {

/// What a command printed, and how it ended.
struct Said {
  int code = -1;
  std::string text;
};

class GateLab {
 public:
  static constexpr std::uint64_t seeds[] = {1, 2};

  /// Makes the runs, which takes a second.
  GateLab() : GateLab(nullptr) {
    write("small-crash.yaml", R"(# An API server that dies on a cluster of one node comes back.
name: small-crash
topology: {type: standalone, etcd: 1, control_plane: 1, workers: 0}
steady_state: {hold: "5s", within: "5m", nodes_ready: all}
faults: [{kind: kill_process, target: one_worker, process: kube_apiserver, duration: "2s"}]
blast_radius: {nodes: 1, roles: [control_plane, etcd, worker]}
expect: {guarantees: [nothing_left_behind]}
deadline: "5m"
)");
    write("template/rancher-compose.yml", ".catalog:\n  name: Kubernetes\n  version: v1.32.13-rancher1-1\n");
    write("template/docker-compose.yml", "version: '2'\n");
    write("catalog/infra-templates/k8s/config.yml", "name: Kubernetes\nversion: v1.12.10-rancher1-1\n");
    write("catalog/infra-templates/k8s/7/rancher-compose.yml", ".catalog:\n  name: Kubernetes\n  version: v1.12.10-rancher1-1\n");
    write("ci.key", key.pem());
    write("ci.pub", key.public_half().pem());
    write("policy.yaml", policy());
    for (const std::uint64_t seed : seeds) run({.seed = seed});
    const Said said = gate();
    EXPECT_EQ(said.code, 0) << said.text;
  }
  /// A second lab with the same files, for tests that tamper with them.
  GateLab(const GateLab& other) : GateLab(nullptr) {
    key = other.key;
    std::filesystem::copy(other.folder_, folder_, std::filesystem::copy_options::recursive);
  }
  ~GateLab() { std::filesystem::remove_all(folder_); }
  GateLab& operator=(const GateLab&) = delete;

  std::string path(const std::string& name) const { return folder_ + "/" + name; }
  std::string run_path(std::uint64_t seed, const std::string& file = "") const {
    return path("results/" + std::to_string(seed)) + (file.empty() ? "" : "/" + file);
  }
  std::string read(const std::string& name) const { return gate::read_bytes(path(name)); }
  void write(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories(std::filesystem::path(path(name)).parent_path());
    std::ofstream(path(name), std::ios::binary) << text;
  }
  void replace(const std::string& name, const std::string& what, const std::string& with) const {
    std::string text = read(name);
    const std::size_t at = text.find(what);
    ASSERT_NE(at, std::string::npos) << what << " is not in " << name;
    write(name, text.replace(at, what.size(), with));
  }

  std::string policy(const std::string& more = "run_age_max: 7d\n") const {
    std::string pem = key.public_half().pem();
    pem = pem.substr(pem.find('\n') + 1);
    return "scenarios: [./small-crash.yaml]\ndrivers: [sim]\nseeds: [1, 2]\nruns_signed_by: [" + pem.substr(0, pem.find('\n')) + "]\n" +
           more;
  }
  /// Lets a test check the recorded files themselves, without their signatures.
  void trust_unsigned_runs() const { write("policy.yaml", "scenarios: [./small-crash.yaml]\ndrivers: [sim]\nseeds: [1, 2]\n"); }

  struct Run {
    std::uint64_t seed = 1;
    std::string scenario = "small-crash.yaml";
    std::string subject = "template";
    std::string key = "ci.key";
    std::optional<scenario::ProfileName> profile = std::nullopt;
    std::vector<std::string> answers = {};
    std::string from_template = {};
  };
  /// Replaces the run with this seed.
  void run(const Run& wanted) const {
    std::filesystem::remove_all(run_path(wanted.seed));
    RunCommand command;
    command.driver = scenario::DriverName::sim;
    command.scenarios = {wanted.from_template.empty() ? path(wanted.scenario) : wanted.scenario};
    if (!wanted.from_template.empty()) command.from_template = path(wanted.from_template);
    command.seed = wanted.seed;
    command.out = run_path(wanted.seed);
    command.profile = wanted.profile;
    command.template_inputs.answers = wanted.answers;
    command.quiet = true;
    if (!wanted.subject.empty()) command.subject = path(wanted.subject);
    if (!wanted.key.empty()) command.sign_with = path(wanted.key);
    ::testing::internal::CaptureStderr();
    const Said said = heard([&] { return run_scenarios(installation(), command); });
    ::testing::internal::GetCapturedStderr();
    ASSERT_EQ(said.code, 0) << said.text;
  }
  /// Signs a modified run again, as a forger who has the key would.
  void seal(std::uint64_t seed) const { seal_run(run_path(seed), "small-crash", 0, key); }

  /// Repeats both runs with `skidpad matrix`.
  Said night() const {
    std::filesystem::remove_all(path("results"));
    write("night.yaml", "scenarios: [./small-crash.yaml]\nseeds: [1, 2]\n");
    MatrixCommand wanted;
    wanted.file = path("night.yaml");
    wanted.out = path("results");
    wanted.subject = path("template");
    wanted.sign_with = path("ci.key");
    wanted.quiet = true;
    return heard([&] { return run_matrix(installation(), wanted); });
  }

  GateCommand command(const std::string& key_name) const {
    return {.subject = path("template"),
            .policy = path("policy.yaml"),
            .results = {path("results")},
            .key = path(key_name),
            .statement = path("verdict.json")};
  }
  Said gate() const {
    return heard([&] { return cli::gate(installation(), command("ci.key")); });
  }
  Json gate_as_json() const {
    GateCommand wanted = command("ci.key");
    wanted.json = true;
    return Json::parse(heard([&] { return cli::gate(installation(), wanted); }).text);
  }
  /// With --run.
  Said gate_and_run(const std::string& run_key) const {
    GateCommand wanted = command("ci.key");
    wanted.make_missing = true;
    if (!run_key.empty()) wanted.run_key = path(run_key);
    return heard([&] { return cli::gate(installation(), wanted); });
  }
  Said verify() const {
    return heard([&] { return cli::verify(installation(), command("ci.pub")); });
  }
  Said publish() const {
    return heard([&] { return cli::publish(installation(), {.catalog = path("catalog"), .evidence = command("ci.pub")}); });
  }
  Said withdraw(const std::string& version) const {
    return heard([&] {
      return cli::withdraw(
          {.catalog = path("catalog"), .name = "k8s", .version = version, .reason = "loses writes", .key = path("ci.key")});
    });
  }

  gate::PrivateKey key = gate::make_private_key();

 private:
  explicit GateLab(std::nullptr_t) {
    char name[] = "/tmp/skidpad-gate-XXXXXX";
    folder_ = ::mkdtemp(name);
  }
  static Installation installation() { return {.command = "skidpad", .scenario_folder = SKIDPAD_SOURCE_DIR "/scenarios"}; }
  /// Bad input gives exit code 64, as on the command line.
  static Said heard(const std::function<int()>& command) {
    ::testing::internal::CaptureStdout();
    Said said;
    std::string error;
    try {
      said.code = command();
    } catch (const UsageError& refused) {
      said.code = 64;
      error = refused.what();
    }
    said.text = ::testing::internal::GetCapturedStdout() + error;
    return said;
  }

  std::string folder_;
};

}  // namespace skidpad::cli
