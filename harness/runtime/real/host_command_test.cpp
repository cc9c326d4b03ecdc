#include "harness/runtime/real/host_command.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <thread>

namespace skidpad::runtime::host_command_test {

TEST(HostCommand, GivesBothStreamsAndTheExitCode) {
  const HostCommandEnd end =
      run_host_command({.words = {"sh", "-c", "echo $HOME; pwd >&2; exit 3"}, .environment = {{"HOME", "here"}}, .working_directory = "/"})
          .value();
  EXPECT_EQ(end.output + end.error_output + std::to_string(end.code), "here\n/\n3");
  EXPECT_EQ(run_host_command({.words = {"no-such-program"}}).error().code, ErrorCode::not_found);
}

TEST(HostCommand, KeepsToItsLimits) {
  EXPECT_TRUE(run_host_command({.words = {"yes"}, .time_max = std::chrono::milliseconds(20)}).value().timed_out);
  const HostCommandEnd end = run_host_command({.words = {"head", "-c", "300000", "/dev/zero"}, .output_bytes_max = 10}).value();
  EXPECT_TRUE(end.is_cut);
  EXPECT_EQ(end.output.size(), 10U);
}

TEST(HostCommand, LeavesNoChild) {
  const std::string child = run_host_command({.words = {"sh", "-c", "sleep 100 & printf $!"}}).value().output;
  const auto runs = [&child] { return std::ifstream("/proc/" + child + "/cmdline").peek() != EOF; };
  for (int look = 0; look < 1000 && runs(); ++look) std::this_thread::sleep_for(std::chrono::milliseconds(10));
  EXPECT_FALSE(runs());
}

}  // namespace skidpad::runtime::host_command_test
