// The gate as users call it: beside cosign, with verdicts that a former release signed, and with names that would steer a terminal.
#include <gtest/gtest.h>

#include "harness/cli/command_testing.hpp"
#include "harness/cli/installation.hpp"

namespace skidpad::cli {
namespace {

using namespace testing;

/// Begins with what an earlier skidpad left: ci.pub, small-crash.yaml, and the folders `same` and `other`. Each has a template, a policy, a
/// signed run of v1.32.13 and a verdict. The template in `other` is about v1.33.12, and its policy has an exception for no scenario.
class GateAsUsersCallIt : public ::testing::Test {
 protected:
  void SetUp() override {
    const Outcome unpacked = shell(
        "tar -xf \"$SOURCE/harness/cli/testdata/first-verdicts.tar.xz\" && mkdir -p catalog/infra-templates/k8s && echo 'name: Kubernetes' "
        "> catalog/infra-templates/k8s/config.yml");
    ASSERT_EQ(unpacked.code, 0) << unpacked.error;
  }
  Outcome shell(const std::string& line, std::map<std::string, std::string> variables = {}) const {
    variables.insert({{"SOURCE", SKIDPAD_SOURCE_DIR}, {"PATH", SKIDPAD_BINARY_DIR ":" + std::string(std::getenv("PATH"))}});
    return Command(scratch_, {"bash", "-ec", line}, {scratch_.path(), std::move(variables)}).wait(120s);
  }
  static std::string evidence_in(const std::string& folder) {
    return " --template " + folder + "/template --policy " + folder + "/policy.yaml --results " + folder + "/results";
  }
  Outcome verify(const std::string& folder) const {
    return shell("skidpad verify --key ci.pub --statement " + folder + "/verdict.json" + evidence_in(folder));
  }
  Outcome publish(const std::string& folder) const {
    return shell("skidpad publish --catalog catalog --key ci.pub --statement " + folder + "/verdict.json" + evidence_in(folder));
  }

  const Scratch scratch_;
};

void expect_outcome(const Outcome& outcome, int code, const std::string& said) {
  EXPECT_EQ(outcome.code, code) << outcome.out << outcome.error;
  EXPECT_NE(outcome.out.find(said), std::string::npos) << outcome.out << outcome.error;
}

TEST_F(GateAsUsersCallIt, VerdictsOfTheFirstFormStillVerify) {
  expect_outcome(verify("same"), 0, "rests on 1 simulated run of Kubernetes v1.32.13");
  expect_outcome(publish("same"), 0, "published  catalog/infra-templates/k8s/0");
  expect_outcome(verify("other"), 0, "not the template's release, v1.33.12");
  expect_outcome(verify("other"), 0, "exceptions[0].scenario: is for no scenario");
  expect_outcome(publish("other"), 1, "refused  other_release");
}

TEST_F(GateAsUsersCallIt, NamesTheFilesOfARunThatItCannotCompare) {
  scratch_.write("settings.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n");
  scratch_.write(
      "own.yaml",
      "topology: {type: standalone}\ninstall: [./settings.yaml]\nfaults: [{kind: kill_process, target: any_node, process: kube_proxy}]\n");
  scratch_.write("policy.yaml", "scenarios: [./own.yaml]\ndrivers: [sim]\n");
  const std::string gate =
      "mkdir -p release; echo 1 >release/version; skidpad gate --template release --policy policy.yaml --results made 2>&1";
  const Outcome whole = shell(gate + " --run");
  expect_outcome(whole, 0, "PASS");
  EXPECT_EQ(whole.out.find("not compared"), std::string::npos) << whole.out;
  expect_outcome(shell("rm settings.yaml; " + gate), 0, "so they were not compared: settings.yaml");
}

/// The archive holds verdicts of a skidpad that took only the release from a template. The health check of `wrong` can never succeed.
TEST_F(GateAsUsersCallIt, VerdictsAboutTheReleaseAloneStillVerifyButTheirRunsGiveNoNewOne) {
  ASSERT_EQ(shell("tar -xf \"$SOURCE/harness/cli/testdata/release-verdicts.tar.xz\"").code, 0);
  const auto evidence = [](const std::string& folder) {
    return " --policy policy.yaml --template " + folder + "/template --results " + folder + "/results";
  };
  expect_outcome(shell("skidpad publish --catalog catalog --key ci.pub --statement sound/verdict.json" + evidence("sound")), 0,
                 "rests on the release alone");
  expect_outcome(shell("skidpad verify --key ci.pub --statement wrong/verdict.json" + evidence("wrong")), 0,
                 "would not pass this template today: health_check");
  expect_outcome(shell("skidpad gate" + evidence("sound")), 2, "refused  template_not_run");
  expect_outcome(shell("skidpad gate" + evidence("wrong")), 1, "refused  health_check");
}

/// Method: a run writes run.json when it begins and result.json when it ends. The gate is stopped once three have begun.
TEST_F(GateAsUsersCallIt, MakesAsManyRunsAtOnceAsJobsSays) {
  scratch_.write("four.yaml", "scenarios: [node-loss]\ndrivers: [sim]\nseeds: 1-4\n");
  Command gate(scratch_, {skidpad, "gate", "--run", "--jobs=3", "--template=same/template", "--policy=four.yaml", "--results=made"},
               {scratch_.path(), {}});
  const auto has = [&](int seed, const std::string& file) {
    return fs::exists(scratch_.path("made/node-loss-sim-v1.32.13-" + std::to_string(seed) + "/" + file));
  };
  while (gate.running() && !(has(1, "run.json") && has(2, "run.json") && has(3, "run.json"))) std::this_thread::sleep_for(2ms);
  for (const int seed : {1, 2, 3}) EXPECT_FALSE(has(seed, "result.json")) << seed;
  EXPECT_FALSE(has(4, "run.json"));
  ASSERT_TRUE(gate.running()) << gate.error();
  gate.signal(SIGTERM);
  EXPECT_EQ(gate.wait().code, 130);
}

TEST_F(GateAsUsersCallIt, TheCatalogNoticesFilesEditedAfterTheVerdict) {
  ASSERT_EQ(publish("same").code, 0);
  expect_outcome(shell("skidpad catalog check catalog"), 0, "0 errors");
  expect_outcome(shell("skidpad catalog list catalog k8s"), 0, "has a verdict\n");
  for (const std::string edit : {"echo '# more' >> docker-compose.yml", "echo more > README.md", "rm docker-compose.yml"}) {
    ASSERT_EQ(shell("rm -rf edited; cp -r catalog edited; cd edited/infra-templates/k8s/0; " + edit).code, 0);
    expect_outcome(shell("skidpad catalog check edited"), 1, "error: infra-templates/k8s/0: was edited after its verdict");
    expect_outcome(shell("skidpad catalog show edited k8s:0"), 1, "edited after its verdict");
    expect_outcome(shell("skidpad catalog list edited"), 0, "edited after its verdict");
    expect_outcome(shell("skidpad catalog list edited k8s"), 0, "edited after its verdict");
  }
}

/// Method: the commands of docs/how-to/gate.md as they stand there, with a key of skidpad's and one of cosign's. cosign would fetch
/// Sigstore's trust root, which it does not need for a key: it gets a network of its own.
TEST_F(GateAsUsersCallIt, CosignChecksTheStatementAsTheDocsSay) {
  if (find_on_path("cosign").empty()) GTEST_SKIP() << "cosign is not on PATH";
  if (shell("unshare --net true").code != 0) GTEST_SKIP() << "cosign cannot be kept off the network without root";
  const std::string page = read_text(SKIDPAD_SOURCE_DIR "/docs/how-to/gate.md");
  const std::size_t begin = page.find('\n', page.rfind("```", page.find("cosign verify-blob-attestation")));
  scratch_.write("check.sh", page.substr(begin, page.find("```", begin) - begin));
  const std::string offline = "HOME=$PWD COSIGN_PASSWORD=secret unshare --net ", subject = "infra-templates/k8s/62";
  for (const std::string& make_key : {std::string("skidpad gate-key ci"), offline + "cosign generate-key-pair --output-key-prefix ci"}) {
    const Outcome signed_anew = shell("rm -rf ci.key ci.pub infra-templates; mkdir -p infra-templates/k8s; cp -r same/template " + subject +
                                      "; " + make_key + "; COSIGN_PASSWORD=secret skidpad gate --key ci.key --out verdict.json" +
                                      evidence_in("same") + "; cp verdict.json " + subject + "/verdict.dsse.json");
    ASSERT_EQ(signed_anew.code, 0) << signed_anew.out << signed_anew.error;
    const Outcome checked = shell(offline + "bash -e check.sh");
    EXPECT_EQ(checked.code, 0) << checked.error;
    EXPECT_NE(checked.error.find("Verified OK"), std::string::npos) << checked.error;
    EXPECT_NE(shell("echo '# more' >> " + subject + "/docker-compose.yml; " + offline + "bash -e check.sh").code, 0);
  }
}

/// Goal: no command lets a user's text steer a terminal or a CI runner. Method: one hostile text as folder, name, owner and reason, through
/// every verb that takes files. Each line gives its exit code, so that none passes by ending early.
TEST_F(GateAsUsersCallIt, NoCommandPrintsUsersTextAsItIs) {
  const std::string hostile = "x\n::error::a\x1b[2J\xC2\x9B\xE2\x80\xAE##[error]b\r",
                    in_yaml = R"("x\n::error::a\e[2J\x9b\u202e##[error]b\r")";
  scratch_.write("exception.yaml",
                 "scenarios: [./small-crash.yaml]\ndrivers: [sim]\nrecovery_max: 1us\nexceptions: [{scenario: small-crash, guarantee: "
                 "recovery_max, until: 2200-01-01, reason: " +
                     in_yaml + ", owner: " + in_yaml + "}]\n");
  scratch_.write("rancher-compose.yml", ".catalog:\n  name: " + in_yaml + "\n  description: " + in_yaml + "\n  version: v1.32.13-1\n");
  const std::string evidence = R"( --template "$H/template" --policy "$H/exception.yaml" --results "$H/results")",
                    statement = R"( --statement "$H/verdict.json" --key "$H/ci.pub")" + evidence;
  const std::pair<std::string, int> commands[] = {
      {R"(mkdir "$H"; cp -r same/template catalog small-crash.yaml exception.yaml "$H"; cp rancher-compose.yml "$H/template"; )"
       R"(echo 'scenarios: ./small-crash.yaml' > "$H/$H.yaml"; skidpad gate-key "$H/ci")",
       0},
      // So that there is a recovery to excuse.
      {R"(sed -i 's/process: kubelet/process: kube_apiserver, duration: "2s"/' "$H/small-crash.yaml")", 0},
      {"skidpad gate" + evidence, 2},
      {R"(skidpad gate --run --key "$H/ci.key" --out "$H/verdict.json")" + evidence, 0},
      {"skidpad verify" + statement, 0},
      {R"(skidpad publish --catalog "$H/catalog")" + statement, 64},
      {R"(skidpad publish --catalog "$H/catalog" --name k8s)" + statement, 0},
      {R"(skidpad withdraw --catalog "$H/catalog" --name k8s --version 0 --reason "$H" --key "$H/ci.key")", 0},
      {R"(skidpad catalog list "$H/catalog" k8s; skidpad catalog show "$H/catalog" k8s:0; )"
       R"(skidpad catalog offers "$H/catalog" --cluster-version v1.0.0)",
       0},
      {R"(skidpad catalog render "$H/catalog" k8s:0 --answer "$H")", 64},
      {R"(skidpad validate "$H/small-crash.yaml" "$H/$H.yaml" "$H/exception.yaml")", 0},
      {R"(skidpad validate --kind inventory "$H/$H.yaml")", 64},
      {R"(skidpad check "$H"/results/*; skidpad bundle "$H"/results/* -o "$H/run.tar.gz"; skidpad replay "$H/run.tar.gz" --out "$H/again")",
       0},
      {R"(skidpad matrix "$H/$H.yaml" --out "$H/night"; skidpad merge "$H/night" --out "$H/all" --before "$H/night"; skidpad trend "$H")",
       0},
      {R"(skidpad run "$H")", 64},
      {R"(skidpad "--$H")", 64},
  };
  for (const auto& [line, code] : commands) {
    const Outcome outcome = shell(line, {{"H", hostile}});
    const std::string said = "\n" + outcome.out + "\n" + outcome.error;
    EXPECT_EQ(outcome.code, code) << line << said;
    for (const char* steering : {"\n::", "\x1b", "\r", "\xC2\x9B", "\xE2\x80\xAE", "##["}) {
      EXPECT_EQ(said.find(steering), std::string::npos) << line << said;
    }
  }
}

}  // namespace
}  // namespace skidpad::cli
