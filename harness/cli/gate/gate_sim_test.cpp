// Ways to cheat the gate, each tried on runs that pass, and each refused by its name. docs/reference/formats.md has the same table.
#include "harness/cli/gate/gate_lab_testing.hpp"
#include "harness/gate/envelope.hpp"
#include "harness/gate/run_seal.hpp"
#include "harness/gate/statement.hpp"

namespace skidpad::cli {
namespace {

using namespace std::chrono_literals;

/// Made once for all tests; nobody changes it.
const GateLab& honest() {
  static const GateLab lab;
  return lab;
}

using Verb = Said (GateLab::*)() const;

struct Cheat {
  std::string name;
  std::function<void(const GateLab&)> attempt;
  Verb verb;
  int code;
  std::string refusal;  ///< what the output has to say
};

/// Lets printed names of parameters be short.
void PrintTo(const Cheat& cheat, std::ostream* out) { *out << cheat.name; }

/// The statement with one thing changed, by somebody who has the key.
void forge(const GateLab& lab, const std::function<void(gate::Statement&)>& change) {
  const gate::PublicKey key = lab.key.public_half();
  gate::Statement statement =
      gate::statement_from_json(gate::open_statement(lab.read("verdict.json"), {&key, 1}).value().statement).value();
  change(statement);
  lab.write("verdict.json", gate::sign_statement(gate::to_json(statement), lab.key));
}

/// The record of a run whose cluster left something behind.
void break_run(const GateLab& lab, std::uint64_t seed) {
  const std::string trace = "results/" + std::to_string(seed) + "/trace.jsonl";
  lab.replace(trace, R"("processes":[])", R"("processes":["1234 etcd"])");
}

void change_date(const GateLab& lab, const std::string& date) {
  const std::string file = lab.run_path(1, "run.json");
  history::Header header = history::decode_header(gate::read_bytes(file), "run.json");
  header.made_for->made_at = date;
  history::write_whole_file(file, history::encode(header));
}

void change_expectations(const GateLab& lab) {
  const std::string file = lab.run_path(1, "run.json");
  history::Header header = history::decode_header(gate::read_bytes(file), "run.json");
  header.expectations.deadline = 10h;
  history::write_whole_file(file, history::encode(header));
}

/// As if it had been made on driver process, with a kube-apiserver that somebody gave, or with ours.
void pretend_processes(const GateLab& lab, const history::Binary& server, const std::string& more = "") {
  for (const std::uint64_t seed : GateLab::seeds) {
    const std::string file = lab.run_path(seed, "run.json");
    history::Header header = history::decode_header(gate::read_bytes(file), "run.json");
    header.driver = "process";
    header.binaries["kube-apiserver"] = server;
    history::write_whole_file(file, history::encode(header));
    lab.seal(seed);
  }
  lab.write("policy.yaml", lab.policy(more));
  lab.replace("policy.yaml", "[sim]", "[process]");
}

void copy_run(const GateLab& lab, const std::string& from_seed, const std::string& to_seed) {
  std::filesystem::remove_all(lab.path("results/" + to_seed));
  std::filesystem::copy(lab.path("results/" + from_seed), lab.path("results/" + to_seed));
  lab.replace("results/" + to_seed + "/run.json", "\"seed\": " + from_seed, "\"seed\": " + to_seed);
}

/// Without the lines of a kind, and with those after them counted anew.
void drop_events(const GateLab& lab, const std::string& kind) {
  const auto trace = history::decode_trace(lab.read("results/1/trace.jsonl"), "trace.jsonl");
  std::string text;
  std::uint64_t sequence = 0;
  for (history::Event event : trace.items) {
    if (event.kind.starts_with(kind)) continue;
    event.sequence = ++sequence;
    text += history::encode(event);
  }
  lab.write("results/1/trace.jsonl", text);
}

std::string exception(const std::string& owner, const std::string& until) {
  return "exceptions: [{scenario: small-crash, guarantee: nothing_left_behind, reason: known" + (owner.empty() ? "" : ", owner: " + owner) +
         ", until: " + until + "}]\n";
}

const Cheat cheats[] = {
    // Runs
    // result.json still says pass.
    {"ResultAltered", [](const GateLab& lab) { break_run(lab, 1), lab.seal(1); }, &GateLab::gate, 1, "failed   nothing_left_behind"},
    {"RecordAltered", [](const GateLab& lab) { lab.replace("results/1/trace.jsonl", "\"time\":0", "\"time\":1"); }, &GateLab::gate, 2,
     "refused  altered_record: trace.jsonl"},
    {"SignedRecordAlteredWhereNobodyAsksForSignatures",
     [](const GateLab& lab) { lab.trust_unsigned_runs(), lab.replace("results/1/trace.jsonl", "\"time\":0", "\"time\":1"); },
     &GateLab::gate, 2, "refused  altered_record: trace.jsonl"},
    {"OldRunWithANewDate",
     [](const GateLab& lab) {
  change_date(lab, "2020-01-01T00:00:00Z"), lab.seal(1), change_date(lab, runtime::format_rfc3339(wall_now()));
}, &GateLab::gate, 2, "refused  altered_record: run.json"},
    {"OldRun", [](const GateLab& lab) { change_date(lab, "2020-01-01T00:00:00Z"), lab.seal(1); }, &GateLab::gate, 2, "refused  too_old"},
    {"RunFromTheFuture", [](const GateLab& lab) { change_date(lab, "2220-01-01T00:00:00Z"), lab.seal(1); }, &GateLab::gate, 2,
     "refused  future_date"},
    {"RunOfAnotherTemplate", [](const GateLab& lab) { lab.write("other/x.yml", "x"), lab.run({.subject = "other"}); }, &GateLab::gate, 2,
     "refused  other_template"},
    {"TemplateChangedAfterTheTests", [](const GateLab& lab) { lab.write("template/docker-compose.yml", "version: '3'\n"); }, &GateLab::gate,
     2, "refused  other_template"},
    {"RunForNoTemplate", [](const GateLab& lab) { lab.run({.subject = ""}); }, &GateLab::gate, 2, "refused  no_template"},
    {"FailedRunRemoved", [](const GateLab& lab) { std::filesystem::remove_all(lab.run_path(2)); }, &GateLab::gate, 2, "--seed=2"},
    {"FailedRunOfANightRemoved",
     [](const GateLab& lab) {
  lab.write("results.jsonl", R"({"scenario":"small-crash","verdict":"fail","directory":"results/3","reason":"a node was lost"})");
}, &GateLab::gate, 2, "missing  removed_run"},
    {"FailedRunOfANightReplaced",
     [](const GateLab& lab) {
  lab.write("results.jsonl", R"({"scenario":"small-crash","verdict":"fail","directory":"results/2","reason":"a node was lost",)"
                             R"("started_at":"2026-01-01T01:00:00Z","wall_seconds":9.5})");
}, &GateLab::gate, 2, "missing  removed_run"},
    {"RunCopiedUnderAnotherSeed",
     [](const GateLab& lab) {
  lab.trust_unsigned_runs(), copy_run(lab, "1", "2"), std::filesystem::remove(lab.run_path(2, "run.dsse.json"));
}, &GateLab::gate, 2, "refused  same_record"},
    {"SimulatorInsteadOfProcesses", [](const GateLab& lab) { lab.replace("policy.yaml", "[sim]", "[process]"); }, &GateLab::gate, 2,
     "refused  other_driver"},
    {"OtherRelease", [](const GateLab& lab) { lab.write("policy.yaml", lab.policy("releases: [v1.33.12]\n")); }, &GateLab::gate, 2,
     "refused  other_release"},
    {"OtherReleaseThanTheTemplates",
     [](const GateLab& lab) { lab.replace("template/rancher-compose.yml", "v1.32.13", "v1.33.12"), lab.run({}); }, &GateLab::gate, 2,
     "refused  other_release: ran Kubernetes v1.32.13; the template is about v1.33.12"},
    {"QuickerTimers", [](const GateLab& lab) { lab.run({.profile = scenario::ProfileName::fast}); }, &GateLab::gate, 2,
     "refused  other_timers"},
    {"StandInForTheRelease",
     [](const GateLab& lab) { pretend_processes(lab, {"skidpad", "v1.32.13", "/usr/bin/x", ""}, "binaries: [kube-apiserver]\n"); },
     &GateLab::gate, 2, "refused  stand_in: ran skidpad's own kube-apiserver"},
    {"BinariesOfAnotherRelease", [](const GateLab& lab) { pretend_processes(lab, {"--assets", "v1.31.14", "/usr/bin/x", ""}); },
     &GateLab::gate, 2, "refused  other_build: ran kube-apiserver v1.31.14"},
    {"ScenarioWithLessInIt",
     [](const GateLab& lab) {
  lab.write("easy/small-crash.yaml", lab.read("small-crash.yaml") + "# easier\n"), lab.run({.scenario = "easy/small-crash.yaml"});
}, &GateLab::gate, 2, "refused  other_scenario"},
    {"WeakerExpectations", [](const GateLab& lab) { change_expectations(lab), lab.seal(1); }, &GateLab::gate, 2,
     "refused  weaker_expectations"},
    {"FaultsNeverMade", [](const GateLab& lab) { drop_events(lab, "fault_"), drop_events(lab, "level"), lab.seal(1); }, &GateLab::gate, 2,
     "refused  missing_faults"},
    {"RunNotSigned", [](const GateLab& lab) { lab.run({.key = ""}); }, &GateLab::gate, 2, "refused  unsigned_run"},
    {"RunSignedWithAForeignKey", [](const GateLab& lab) { seal_run(lab.run_path(1), "small-crash", 0, gate::make_private_key()); },
     &GateLab::gate, 2, "refused  foreign_key"},
    {"RecordedFileRemoved", [](const GateLab& lab) { std::filesystem::remove(lab.run_path(1, "metrics.jsonl")); }, &GateLab::gate, 2,
     "refused  altered_record: metrics.jsonl was removed"},
    {"SignatureOfAnotherRun", [](const GateLab& lab) { lab.write("results/1/run.dsse.json", lab.read("results/2/run.dsse.json")); },
     &GateLab::gate, 2, "refused  altered_record"},
    {"FailedRunOutvoted",
     [](const GateLab& lab) {
  std::filesystem::copy(lab.run_path(1), lab.run_path(3)),
      lab.replace("results/3/trace.jsonl", R"("processes":[])", R"("processes":["1234 etcd"])"), lab.seal(3);
}, &GateLab::gate, 1, "failed   nothing_left_behind"},
    {"SeedThatReadersRoundOtherwise",
     [](const GateLab& lab) { lab.replace("results/1/run.json", "\"seed\": 1", "\"seed\": 1.0"), lab.seal(1); }, &GateLab::gate, 2,
     "refused  unreadable_record"},
    {"LinkOutOfTheRun",
     [](const GateLab& lab) {
  std::filesystem::rename(lab.run_path(1, "trace.jsonl"), lab.path("trace")),
      std::filesystem::create_symlink(lab.path("trace"), lab.run_path(1, "trace.jsonl"));
}, &GateLab::gate, 2, "refused  link_outside"},
    {"KeyTwiceInARun",
     [](const GateLab& lab) { lab.replace("results/1/run.json", "\"seed\": 1", "\"seed\": 9,\n  \"seed\": 1"), lab.seal(1); },
     &GateLab::gate, 2, "refused  repeated_key"},
    // Policy and template
    {"ExpiredException",
     [](const GateLab& lab) {
  break_run(lab, 1), lab.seal(1), lab.write("policy.yaml", lab.policy(exception("storage team", "2020-01-31")));
}, &GateLab::gate, 1, "refused  expired_exception"},
    {"LimitByPath", [](const GateLab& lab) { lab.write("policy.yaml", lab.policy("recovery_max: {./small-crash.yaml: 1us}\n")); },
     &GateLab::gate, 1, "failed   recovery_max"},
    {"LimitForNoScenario", [](const GateLab& lab) { lab.write("policy.yaml", lab.policy("recovery_max: {node-loss: 1s}\n")); },
     &GateLab::gate, 64, "recovery_max.node-loss: is for no scenario"},
    {"TemplateWithAMisspeltKey",
     [](const GateLab& lab) {
  lab.write("template/rancher-compose.yml", lab.read("template/rancher-compose.yml") + "  upgrade_form: 1.x\n");
}, &GateLab::gate, 1, "refused  template_mistake: "},
    {"TemplateThatCannotBeRendered", [](const GateLab& lab) { lab.write("template/docker-compose.yml", "version: {{ nothing }}\n"); },
     &GateLab::gate, 1, "docker-compose.yml:1"},
    {"TemplateWithoutAComposeFile",
     [](const GateLab& lab) {
  std::filesystem::remove_all(lab.path("template")), lab.write("template/template-version.yml", "name: Kubernetes\nversion: v1.32.13-1\n");
}, &GateLab::gate, 1, "has no compose file"},
    {"ExceptionWithoutOwner", [](const GateLab& lab) { lab.write("policy.yaml", lab.policy(exception("", "2220-01-31"))); }, &GateLab::gate,
     64, "exceptions[0].owner: is missing"},
    {"FileNamedLikeAVerdictInTheTemplate", [](const GateLab& lab) { lab.write("template/more/verdict.dsse.json", "x"); }, &GateLab::gate, 2,
     "refused  other_template"},
    {"LinkOutOfTheTemplate", [](const GateLab& lab) { std::filesystem::create_symlink("/etc/hostname", lab.path("template/more.yml")); },
     &GateLab::gate, 64, "is a link out of the folder"},
    // Signed verdicts
    {"VerdictOfAnotherTemplate", [](const GateLab& lab) { lab.write("template/more.yml", "x"); }, &GateLab::verify, 1,
     "refused  other_template"},
    {"VerdictOfAnotherPolicy", [](const GateLab& lab) { lab.replace("policy.yaml", "7d", "9d"); }, &GateLab::verify, 1,
     "refused  other_policy"},
    {"ForeignKey", [](const GateLab& lab) { lab.write("ci.pub", gate::make_private_key().public_half().pem()); }, &GateLab::verify, 1,
     "refused  foreign_key"},
    {"SignatureCutOff",
     [](const GateLab& lab) {
  lab.write("verdict.json",
            Json::parse(lab.read("verdict.json")).patch(R"([{"op": "replace", "path": "/signatures", "value": []}])"_json).dump());
}, &GateLab::verify, 1, "refused  signature_missing"},
    {"PayloadTypeChanged", [](const GateLab& lab) { lab.replace("verdict.json", "vnd.in-toto+json", "json"); }, &GateLab::verify, 1,
     "refused  payload_type"},
    {"PayloadChanged", [](const GateLab& lab) { lab.replace("verdict.json", "\"payload\": \"eyJ", "\"payload\": \"eyK"); },
     &GateLab::verify, 1, "refused  signature_wrong"},
    {"KeyTwiceInTheEnvelope", [](const GateLab& lab) { lab.replace("verdict.json", "{", "{\"payload\": \"e30=\","); }, &GateLab::verify, 1,
     "refused  repeated_key"},
    {"SignatureOfARunForAVerdict", [](const GateLab& lab) { lab.write("verdict.json", lab.read("results/1/run.dsse.json")); },
     &GateLab::verify, 1, "refused  statement_kind"},
    {"WithdrawalForAVerdict",
     [](const GateLab& lab) {
  lab.publish(), lab.withdraw("8"),
      lab.write("verdict.json", Json::parse(lab.read("catalog/infra-templates/k8s/8/withdrawn.json"))["envelope"].dump());
}, &GateLab::verify, 1, "refused  statement_kind"},
    {"ResultsRemovedAfterwards", [](const GateLab& lab) { std::filesystem::remove_all(lab.run_path(2)); }, &GateLab::verify, 1,
     "refused  missing_result"},
    {"ResultsExchangedAfterwards", [](const GateLab& lab) { change_date(lab, "2026-01-01T00:00:00Z"), lab.seal(1); }, &GateLab::verify, 1,
     "refused  missing_result"},
    {"VerdictThatItsResultsDoNotGive",
     [](const GateLab& lab) {
  break_run(lab, 1), lab.seal(1), forge(lab, [](gate::Statement& statement) { statement.runs.erase(statement.runs.begin()); });
}, &GateLab::verify, 1, "refused  verdict_differs"},
    {"SimulatedRunsCalledReal",
     [](const GateLab& lab) {
  forge(lab,
        [](gate::Statement& statement) { statement.basis = gate::Basis{{{"process", "v1.32.13", {}, gate::Signature::verified}, 2}}; });
}, &GateLab::verify, 1, "refused  basis_differs"},
    {"ExpiredVerdict", [](const GateLab& lab) { forge(lab, [](gate::Statement& statement) { statement.expires = wall_now() - 1h; }); },
     &GateLab::verify, 1, "refused  expired"},
    {"VerdictOlderThanItsRuns",
     [](const GateLab& lab) { forge(lab, [](gate::Statement& statement) { statement.judged_at -= 24h, statement.expires -= 24h; }); },
     &GateLab::verify, 1, "refused  future_date"},
    {"VerdictThatHoldsTooLong", [](const GateLab& lab) { forge(lab, [](gate::Statement& statement) { statement.expires += 24h; }); },
     &GateLab::verify, 1, "refused  expiry_too_late"},
    // Catalog
    {"RefusedVerdictPublished", [](const GateLab& lab) { lab.write("template/more.yml", "x"); }, &GateLab::publish, 1,
     "nothing is published"},
    {"WithdrawnFilesAgain", [](const GateLab& lab) { lab.publish(), lab.withdraw("8"); }, &GateLab::publish, 1, "refused  withdrawn"},
    {"WithdrawnFilesInAnotherTemplate",
     [](const GateLab& lab) {
  lab.publish(), lab.withdraw("8"),
      std::filesystem::rename(lab.path("catalog/infra-templates/k8s"), lab.path("catalog/infra-templates/old")),
      lab.write("catalog/infra-templates/old/config.yml", "name: Old\n"),
      lab.write("catalog/infra-templates/k8s/config.yml", "name: Kubernetes\n");
}, &GateLab::publish, 1, "refused  withdrawn"},
    {"OtherFilesUnderAWithdrawnName",
     [](const GateLab& lab) {
  lab.write("catalog/infra-templates/k8s/8/rancher-compose.yml", lab.read("template/rancher-compose.yml")), lab.withdraw("8");
}, &GateLab::publish, 1, "refused  version_taken"},
    {"PublishedNameSpelledOtherwise",
     [](const GateLab& lab) {
  lab.write("catalog/infra-templates/k8s/8/rancher-compose.yml", ".catalog:\n  name: Kubernetes\n  version: v1.32.013-rancher1-1\n");
}, &GateLab::publish, 1, "refused  version_taken"},
    {"PublishedNameInAFileOfItsOwn",
     [](const GateLab& lab) {
  lab.write("catalog/infra-templates/k8s/8/template-version.yml", "name: Kubernetes\nversion: v1.32.13-rancher1-1\n");
}, &GateLab::publish, 1, "refused  version_taken"},
    {"TemplateWithAMistakePublished", [](const GateLab& lab) { lab.write("template/docker-compose.yml", "services: [\n"); },
     &GateLab::publish, 1, "refused  template_mistake"},
    {"VerdictReplayed",
     [](const GateLab& lab) {
  const std::string older = lab.read("verdict.json");
  forge(lab, [](gate::Statement& statement) { statement.judged_at += 1s; }), lab.publish(), lab.write("verdict.json", older);
}, &GateLab::publish, 1, "refused  replayed"},
    {"OtherFilesUnderAPublishedName",
     [](const GateLab& lab) { lab.write("catalog/infra-templates/k8s/8/rancher-compose.yml", lab.read("template/rancher-compose.yml")); },
     &GateLab::publish, 1, "refused  version_taken"},
};

class Cheating : public ::testing::TestWithParam<Cheat> {};

TEST_P(Cheating, IsRefusedByName) {
  const GateLab lab(honest());
  GetParam().attempt(lab);
  const Said said = (lab.*GetParam().verb)();
  EXPECT_EQ(said.code, GetParam().code) << said.text;
  EXPECT_NE(said.text.find(GetParam().refusal), std::string::npos) << said.text;
}

INSTANTIATE_TEST_SUITE_P(TheGate, Cheating, ::testing::ValuesIn(cheats), [](const auto& tried) { return tried.param.name; });

TEST(Gate, DocumentsEveryRefusal) {
  const std::string page = gate::read_bytes(SKIDPAD_SOURCE_DIR "/docs/reference/formats.md");
  for (const Cheat& cheat : cheats) {
    constexpr std::string_view before = "refused  ";
    if (!cheat.refusal.starts_with(before)) continue;
    const std::string name = cheat.refusal.substr(before.size(), cheat.refusal.find(':') - before.size());
    EXPECT_NE(page.find("`" + name + "`"), std::string::npos) << name;
  }
}

TEST(Gate, MakesNoRunsThatWouldNotCount) {
  const GateLab lab(honest());
  EXPECT_EQ(lab.gate_and_run("ci.key").code, 0) << "none is missing";
  std::filesystem::remove_all(lab.run_path(1));
  EXPECT_NE(lab.gate_and_run("").text.find("--sign-with: is missing"), std::string::npos);
  lab.write("other.key", gate::make_private_key().pem());
  EXPECT_NE(lab.gate_and_run("other.key").text.find("is none of the keys"), std::string::npos);
}

TEST(Gate, CountsTheRunsOfANight) {
  const GateLab lab(honest());
  const Said night = lab.night();
  EXPECT_EQ(night.code, 0) << night.text;
  const Said said = lab.gate();
  EXPECT_EQ(said.code, 0) << said.text;
}

TEST(Gate, CountsARunWithAMishap) {
  const GateLab lab(honest());
  const std::string file = "deleted-node-registers-again.yaml";
  lab.write(file, gate::read_bytes(SKIDPAD_SOURCE_DIR "/scenarios/controllers/node_healer/" + file));
  lab.write("policy.yaml", "scenarios: [" + file + "]\ndrivers: [sim]\n");
  lab.run({.scenario = file});
  ASSERT_NE(lab.read("results/1/trace.jsonl").find("mishap_failing"), std::string::npos);
  const Said said = lab.gate();
  EXPECT_EQ(said.code, 0) << said.text;
}

TEST(Gate, CountsRunsBehindLinksAndFindsTheLogOfTheirNight) {
  const GateLab lab(honest());
  std::filesystem::rename(lab.path("results"), lab.path("night"));
  std::filesystem::create_directories(lab.path("results"));
  std::filesystem::create_directory_symlink(lab.path("night"), lab.path("results/linked"));
  std::filesystem::create_directory_symlink("..", lab.path("night/round"));  // leads back for ever
  const Said said = lab.gate();
  EXPECT_EQ(said.code, 0) << said.text;
  lab.write("results.jsonl", R"({"scenario":"small-crash","verdict":"fail","directory":"night/3","reason":"a node was lost"})");
  EXPECT_NE(lab.gate().text.find("missing  removed_run"), std::string::npos) << "good runs alone were linked";
}

TEST(Gate, MindsNoRunsOfOtherVersionsWhereNoneIsMissing) {
  const GateLab lab(honest());
  lab.write("older/docker-compose.yml", "version: '1'\n");
  lab.run({.seed = 3, .subject = "older"});
  const Said said = lab.gate();
  EXPECT_EQ(said.code, 0) << said.text;
  EXPECT_EQ(said.text.find("refused"), std::string::npos) << said.text;
}

TEST(Gate, PublishesAndRenewsWhatWasVerified) {
  const GateLab lab(honest());
  const Said published = lab.publish();
  EXPECT_EQ(published.code, 0) << published.text;
  EXPECT_EQ(lab.read("catalog/infra-templates/k8s/8/docker-compose.yml"), lab.read("template/docker-compose.yml"));
  EXPECT_EQ(lab.read("catalog/infra-templates/k8s/8/verdict.dsse.json"), lab.read("verdict.json"));
  const Said again = lab.publish();
  EXPECT_EQ(again.code, 0) << again.text;
  EXPECT_FALSE(std::filesystem::exists(lab.path("catalog/infra-templates/k8s/9")));

  forge(lab, [](gate::Statement& statement) { statement.judged_at += 1s, statement.expires += 1s; });
  const Said renewed = lab.publish();
  EXPECT_EQ(renewed.code, 0) << renewed.text;
  EXPECT_EQ(lab.read("catalog/infra-templates/k8s/8/verdict.dsse.json"), lab.read("verdict.json"));

  EXPECT_EQ(lab.withdraw("v1.32.13-rancher1-1").code, 0);
  const Json withdrawal = Json::parse(lab.read("catalog/infra-templates/k8s/8/withdrawn.json"));
  EXPECT_EQ(withdrawal["reason"], "loses writes");
  const gate::PublicKey key = lab.key.public_half();
  const auto opened = gate::open_statement(withdrawal["envelope"].dump(), {&key, 1});
  ASSERT_TRUE(opened) << opened.error().message;
  EXPECT_EQ(runtime::text_at(opened.value().statement, {"predicate", "skidpad", "withdrawn", "date"}),
            withdrawal["date"].get<std::string>());
}

TEST(Gate, SaysWhatTheVerdictRestsOn) {
  const GateLab lab(honest());
  const std::string runs = "rests on 2 simulated runs of Kubernetes v1.32.13 (skidpad's own components, which stand for any release), ";
  const auto expect_said = [&lab](const std::string& line, const std::string& signature) {
    for (const Said& said : {lab.gate(), lab.verify()}) EXPECT_NE(said.text.find(line), std::string::npos) << said.text;
    const Json expected = {{"runs", 2},
                           {"driver", "sim"},
                           {"simulated", true},
                           {"release", "v1.32.13"},
                           {"binaries", Json::array()},
                           {"signature", signature}};
    EXPECT_EQ(gate::read_statement(lab.read("verdict.json")).value()["predicate"]["skidpad"]["restsOn"], Json::array({expected}));
  };
  expect_said(runs + "signed with a key of the policy\n", "verified");
  lab.trust_unsigned_runs();
  expect_said(runs + "signed, but the policy names no key to check that with\n", "unchecked");
  lab.replace("template/rancher-compose.yml", "v1.32.13", "v1.33.12");
  lab.write("policy.yaml", lab.read("policy.yaml") + "releases: [v1.32.13]\n");
  for (const std::uint64_t seed : GateLab::seeds) lab.run({.seed = seed, .key = ""});
  expect_said(runs + "not signed; not the template's release, v1.33.12\n", "none");
}

TEST(Gate, WritesNoVerdictThatChangesItsTemplate) {
  const GateLab lab(honest());
  GateCommand command = lab.command("ci.key");
  command.statement = lab.path("results/../template/signed.json");
  EXPECT_THROW(cli::gate({.command = "skidpad", .scenario_folder = SKIDPAD_SOURCE_DIR "/scenarios"}, command), UsageError);
  EXPECT_EQ(lab.verify().code, 0);
}

TEST(Gate, TakesAScenarioWithAChaosMeshFileAndNoticesWhenThatChanges) {
  const GateLab lab(honest());
  lab.write("chaos.yaml",
            "{apiVersion: chaos-mesh.org/v1alpha1, kind: PodChaos, spec: {action: pod-kill, mode: one, selector: {labelSelectors: {app: "
            "web}}}}\n");
  lab.write("small-crash.yaml", R"(topology: {type: standalone, etcd: 1, control_plane: 1, workers: 0}
workload: {deployments: [{name: web, image: echo, replicas: 2}]}
faults: [{chaos_mesh: ./chaos.yaml}]
)");
  for (const std::uint64_t seed : GateLab::seeds) lab.run({.seed = seed});
  for (const Said& said : {lab.gate(), lab.verify()}) EXPECT_EQ(said.code, 0) << said.text;
  lab.replace("chaos.yaml", "mode: one", "mode: all");
  const Said said = lab.verify();
  EXPECT_EQ(said.code, 1);
  EXPECT_NE(said.text.find("ran with another chaos.yaml"), std::string::npos) << said.text;
}

TEST(Gate, SweepsAwayWhatAKilledPublicationLeft) {
  const GateLab lab(honest());
  const std::string left = "catalog/infra-templates/k8s/.publishing-999999999";
  lab.write(left + "/rancher-compose.yml", "x");
  EXPECT_EQ(lab.publish().code, 0);
  EXPECT_FALSE(std::filesystem::exists(lab.path(left)));
}

TEST(Gate, AnExceptionExcusesUntilItEnds) {
  const GateLab lab(honest());
  break_run(lab, 1), lab.seal(1);
  lab.write("policy.yaml", lab.policy("valid_for: 900w\n" + exception("storage team", "2030-01-31")));
  const Said said = lab.gate();
  EXPECT_EQ(said.code, 0) << said.text;
  EXPECT_NE(said.text.find("excused  nothing_left_behind"), std::string::npos) << said.text;
  EXPECT_NE(said.text.find("holds until 2030-02-01T00:00:00Z"), std::string::npos) << said.text;
  EXPECT_EQ(lab.verify().code, 0);
}

}  // namespace
}  // namespace skidpad::cli
