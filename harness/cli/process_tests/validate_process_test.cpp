// `skidpad validate` on each kind of file. Bad scenarios are in command_line_process_test.cpp.
#include <gtest/gtest.h>

#include <regex>
#include <set>

#include "harness/cli/command_testing.hpp"
#include "harness/cli/input_kind.hpp"

namespace skidpad::cli::testing {
namespace {

class Validate : public ::testing::Test {
 protected:
  void SetUp() override {
    scratch_.write("lab.yaml", inventory_);
    scratch_.write("admin.conf", "");
  }
  Outcome validate(const std::string& file, const std::string& text, std::vector<std::string> arguments = {}) const {
    scratch_.write(file, text);
    arguments.insert(arguments.begin(), {"validate", file});
    return run_skidpad(scratch_, arguments, {scratch_.path(), {}});
  }

  const Scratch scratch_;
  const std::string matrix_or_policy_ = "scenarios: [node-loss]\ndrivers: [sim]\n";
  const std::string remote_matrix_ = "scenarios: [kubelet-crash]\ndrivers: [remote]\n";
  const std::string inventory_ =
      "cluster: lab\nuid: u1\nkubeconfig: admin.conf\ncontext: lab\nnodes: [{name: a, address: 127.0.0.1, roles: [worker], ssh: {host: "
      "127.0.0.1}}]\n";
};

TEST_F(Validate, SaysWhichKindAFileIs) {
  const struct {
    std::string file, text, summary;
  } cases[] = {
      {"matrix.yaml", "faults: [{kind: destroy_machine, target: one_worker}]\n", "matrix (scenario)"},
      {"a.yaml", "\xEF\xBB\xBFscenarios: node-loss\r\nseeds: 1-3\r\n", "3 runs (matrix)"},
      {"policy.yaml", matrix_or_policy_ + "retries: 1\n", "1 run (matrix)"},
      {"matrix.yaml", matrix_or_policy_ + "valid_for: 1h\nreleases: [template]\n", "1 run (policy)"},
      {"policy.yaml", matrix_or_policy_, "1 run (policy)"},
      {"a.yaml", matrix_or_policy_, "1 run (matrix) or 1 run (policy)"},
      {"a.yaml", inventory_, "cluster lab with 1 node (inventory)"},
      {"a.yaml", remote_matrix_ + "inventory: lab.yaml\nallow_clusters: lab\n", "1 run (matrix)"},
  };
  for (const auto& [file, text, summary] : cases) {
    const Outcome outcome = validate(file, text);
    EXPECT_EQ(outcome.code, 0) << text;
    EXPECT_EQ(outcome.out + outcome.error, file + ": ok, " + summary + "\n");
  }
  EXPECT_EQ(scratch_.listing(),
            (std::vector<std::string>{".error", ".out", "a.yaml", "admin.conf", "lab.yaml", "matrix.yaml", "policy.yaml"}));
}

TEST_F(Validate, GivesTheErrorOfTheRightKind) {
  const struct {
    std::string file, text, start, kind;
  } cases[] = {
      {"a.yaml", "fautls: []\n", ":1:1: fautls", "a scenario"},
      {"a.yaml", "scenarois: [node-loss]\n", ":1:1: scenarois", "a matrix"},
      {"a.yaml", "scenarios: [node-los]\n", ":1:13: scenarios[0]", "a matrix"},
      {"nightly.yaml", matrix_or_policy_ + "profile: fast\n", ":3:1: profile", "a matrix"},
      {"a.yaml", "scenarios: [node-loss]\ndrivers: [process]\nassets: absent\n", ": node-loss", "a matrix"},
      {"a.yaml", remote_matrix_ + "inventory: absent.yaml\n", ":3:12: inventory", "a matrix"},
      {"a.yaml", remote_matrix_ + "inventory: lab.yaml\nallow_clusters: other\n", ":4:17: allow_clusters", "a matrix"},
      {"a.yaml", matrix_or_policy_ + "valid_fro: 1h\n", ":3:", "a policy"},
      {"a.yaml", matrix_or_policy_ + "recovery_max: {kubelet-crash: 1m}\n", ":3:", "a policy"},
      {"policy.yaml", "scenarios: [node-loss]\n", ":1:1: drivers", "a policy"},
      {"a.yaml", inventory_.substr(1), ":1:", "an inventory"},
  };
  for (const auto& [file, text, start, kind] : cases) {
    const Outcome outcome = validate(file, text);
    EXPECT_EQ(outcome.code, 64) << text;
    EXPECT_EQ(line_count(outcome.out + outcome.error), 1u) << outcome.error;
    EXPECT_TRUE(outcome.error.starts_with(file + start) && outcome.error.ends_with("(read as " + kind + ")\n")) << text << outcome.error;
  }
}

TEST_F(Validate, WarnsOfWhatItCannotDecide) {
  const Outcome ambiguous = validate("a.yaml", matrix_or_policy_ + "seeds: 3\n");
  EXPECT_EQ(ambiguous.out, "a.yaml: ok, 1 run (policy)\n");
  EXPECT_TRUE(ambiguous.error.starts_with("warning: a.yaml:3:8: seeds")) << ambiguous.error;
  EXPECT_EQ(validate("a.yaml", matrix_or_policy_ + "seeds: 3\n", {"--kind=matrix"}).code, 64);

  fs::remove(scratch_.path("admin.conf"));
  const Outcome elsewhere = validate("a.yaml", inventory_);
  EXPECT_EQ(elsewhere.code, 0);
  EXPECT_NE(elsewhere.error.find("admin.conf, which cannot be read"), std::string::npos) << elsewhere.error;
}

TEST_F(Validate, GoesOnAfterABadFile) {
  const Outcome outcome = validate("a.yaml", "[", {"absent.yaml", "lab.yaml"});
  EXPECT_EQ(outcome.code, 64);
  EXPECT_EQ(line_count(outcome.error), 2u) << outcome.error;
  EXPECT_TRUE(outcome.out.starts_with("lab.yaml: ok")) << outcome.out;
}

// Method: a reader lists its keys when it refuses an unknown one.
TEST_F(Validate, KnowsTheKeysOfEachReader) {
  const std::regex listed_key(R"((\w+)(, | \(read as))");
  for (const auto& kind : words(InputKind{})) {
    const std::string error = validate("a.yaml", "zzzz: 1\n", {"--kind", std::string(kind.text)}).error;
    const std::set<std::string> listed(std::sregex_token_iterator(error.begin(), error.end(), listed_key, 1), std::sregex_token_iterator());
    const std::vector<std::string_view> keys = keys_of(kind.value);
    EXPECT_EQ(listed, std::set<std::string>(keys.begin(), keys.end())) << error;
  }
}

}  // namespace
}  // namespace skidpad::cli::testing
