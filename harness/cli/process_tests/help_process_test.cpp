// Help, completion, and the names of options, as a user meets them.
#include <gtest/gtest.h>

#include <sstream>

#include "harness/cli/command_testing.hpp"
#include "harness/cli/installation.hpp"

namespace skidpad::cli::testing {
namespace {

TEST(Help, GroupsTheCommandsByTask) {
  const Scratch scratch;
  const std::string help = run_skidpad(scratch, {"--help"}).out;
  for (const char* part :
       {"\nRun scenarios:\n  run ", "\nTest every night:\n  matrix ", "\nManage a local cluster:\n  up ", "default driver: process"}) {
    EXPECT_NE(help.find(part), std::string::npos) << part;
  }
  EXPECT_EQ(help.find("  manual "), std::string::npos);
  const Outcome bare = run_skidpad(scratch, {});
  EXPECT_EQ(bare.code, 64);
  EXPECT_TRUE(bare.out.starts_with(help)) << bare.out;
  EXPECT_EQ(line_count(bare.error), 1u) << bare.error;
  const std::string nested = run_skidpad(scratch, {"help", "catalog", "render"}).out;
  EXPECT_NE(nested.find("Usage: skidpad catalog render source template [options]"), std::string::npos) << nested;
  EXPECT_EQ(run_skidpad(scratch, {"catalog", "render", "--help"}).out, nested);
}

TEST(Help, GroupsTheFlagsOfRunAndExplore) {
  const Scratch scratch;
  const std::string run = run_skidpad(scratch, {"run", "--help"}).out, explore = run_skidpad(scratch, {"explore", "--help"}).out;
  for (const char* part : {"\nOptions:\n  --driver ", "\nOutput:\n  --out ", "\nExisting and kind clusters:\n  --inventory "}) {
    EXPECT_NE(run.find(part), std::string::npos) << part;
  }
  for (const char* part : {"\nOptions:\n  --for ", "\nTrials of an operator:\n  --trials "}) {
    EXPECT_NE(explore.find(part), std::string::npos) << part;
  }
}

TEST(Version, IsBothACommandAndAFlag) {
  const Scratch scratch;
  const Outcome command = run_skidpad(scratch, {"version"});
  EXPECT_EQ(command.code, 0) << command.error;
  EXPECT_EQ(command.out, std::string("skidpad ") + version + "\n");
  EXPECT_EQ(command.out, run_skidpad(scratch, {"--version"}).out);
}

TEST(Help, DescribesEveryCommandAndOptionInSentences) {
  const Scratch scratch;
  const std::string page = run_skidpad(scratch, {"manual"}).out;
  EXPECT_NE(page.find(".SH RUN SCENARIOS\n.SS run "), std::string::npos);
  EXPECT_NE(page.find(".SS catalog offers "), std::string::npos);
  std::istringstream lines(page);
  for (std::string line, text; std::getline(lines, line);) {
    if (line == ".TP") std::getline(lines, line);
    else if (!line.starts_with(".SS ")) continue;
    std::getline(lines, text);
    EXPECT_TRUE(text.ends_with('.') && std::isupper(text.front()) != 0) << line << ": " << text;
  }
}

TEST(OptionNames, FormerOnesWorkButAreNotAdvertised) {
  const struct {
    std::vector<std::string> command;
    std::string name, former_name, value, said;
  } cases[] = {
      {{"matrix", "scenarios/nights/nightly.yaml", "--dry-run"}, "--jobs", "--at-once", "=2", " runs"},
      {{"upgrade", "--to=v1.33.12", "--name=absent"}, "--dry-run", "--plan", "", "absent"},
      {{"trend", "absent"}, "--out", "--html", "=trend.html", "absent"},
  };
  const Scratch scratch;
  for (const auto& [command, name, former_name, value, said] : cases) {
    for (const std::string& option : {name, former_name}) {
      std::vector<std::string> arguments = command;
      arguments.push_back(option + value);
      const Outcome outcome = run_skidpad(scratch, arguments);
      EXPECT_NE((outcome.out + outcome.error).find(said), std::string::npos) << option << ": " << outcome.error;
    }
    for (const std::string& shown :
         {run_skidpad(scratch, {command.front(), "--help"}).out, run_skidpad(scratch, {"__complete", command.front(), "--"}).out}) {
      EXPECT_NE(shown.find(name), std::string::npos) << shown;
      EXPECT_EQ(shown.find(former_name), std::string::npos) << shown;
    }
  }
}

TEST(OptionNames, OutSaysWhereKeysGo) {
  const Scratch scratch;
  EXPECT_EQ(run_skidpad(scratch, {"gate-key", "--out", scratch.path("new")}).code, 0);
  EXPECT_EQ(run_skidpad(scratch, {"gate-key", scratch.path("old")}).code, 0);
  EXPECT_EQ(scratch.listing(), (std::vector<std::string>{".error", ".out", "new.key", "new.pub", "old.key", "old.pub"}));
}

TEST(OptionNames, OutNeverReplacesAnInventory) {
  const Scratch scratch;
  const Outcome outcome =
      run_skidpad(scratch, {"discover", "--kubeconfig", scratch.path("absent"), "--out", scratch.write("lab.yaml", "reviewed")});
  EXPECT_EQ(outcome.code, 64);
  EXPECT_NE(outcome.error.find("already exists"), std::string::npos) << outcome.error;
  EXPECT_EQ(read_text(scratch.path("lab.yaml")), "reviewed");
}

}  // namespace
}  // namespace skidpad::cli::testing
