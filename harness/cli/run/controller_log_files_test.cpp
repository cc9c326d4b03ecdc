#include "harness/cli/run/controller_log_files.hpp"

#include <gtest/gtest.h>

#include "harness/cli/command_testing.hpp"

namespace skidpad::cli::controller_log_files_test {

TEST(ControllerLogFiles, EndWithTheErrorRatherThanItsStackTrace) {
  const testing::Scratch scratch;
  std::string log = "ERROR " + std::string(5000, 'x') + " no rights\n";
  for (int frame = 0; frame < 100; ++frame) log += "main.reconcile\n\t/src/main.go:12\n";
  write_controller_log(scratch.path("run"), "op/a_manager.log", log);
  const std::vector<std::string> lines = read_controller_logs(scratch.path("run")).at(0).lines;
  ASSERT_EQ(lines.size(), 2U);
  EXPECT_TRUE(lines[0].starts_with("ERROR") && lines[0].ends_with("no rights") && lines[0].size() < 500) << lines[0];
  EXPECT_EQ(lines[1], "(stack trace)");
}

}  // namespace skidpad::cli::controller_log_files_test
