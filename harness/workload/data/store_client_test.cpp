// The client against real shells of this machine, which stand for a container's.
#include "harness/workload/data/store_client.hpp"

#include <gmock/gmock.h>
#include <re2/re2.h>

#include <filesystem>

#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::workload::store_client_test {
namespace {

using namespace std::chrono_literals;
using runtime::ErrorCode;
using runtime::Result;
using runtime::Task;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

class StoreClientTest : public ::testing::TestWithParam<std::string> {
 protected:
  void SetUp() override {
    if (!std::filesystem::exists(GetParam())) GTEST_SKIP() << "needs " << GetParam();
    std::string name = ::testing::TempDir() + "skidpad-client-XXXXXX";
    folder_ = ::mkdtemp(name.data());
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  Task<StoreClient::Streams> start_shell() {
    runtime::ProcessSpec spec;
    spec.executable = GetParam();
    if (GetParam().ends_with("busybox")) spec.arguments = {"sh"};
    spec.environment = {{"PATH", "/usr/bin:/bin"}, {"TMPDIR", folder_}};
    spec.working_directory = folder_;
    CO_TRY(auto shell, dynamic_cast<runtime::InteractiveProcesses&>(runtime_.processes()).start(std::move(spec), {.input = true}));
    shell_ = shell.get();
    co_return std::unique_ptr<runtime::StandardStreams>(std::move(shell));
  }

  Result<StoreAnswer> send(StoreOperation operation, std::int64_t value = 0, runtime::Duration timeout = 1min) {
    if (!client_.is_connected()) {
      TRY(runtime_.run_until_complete(client_.connect(start_shell())));
    }
    return runtime_.run_until_complete(client_.send({.operation = operation, .value = value}, timeout));
  }

  runtime::RealRuntime runtime_;
  StoreScript script_;
  StoreClient client_{runtime_, script_};
  runtime::InteractiveProcess* shell_ = nullptr;
  std::string folder_;
};

TEST_P(StoreClientTest, RunsCommandsThatCannotDisturbIt) {
  script_ = {.add = "cat; echo '{value}' >>values; printf \"it's\"; cd /; exit", .read = "cat values\n# two lines"};
  for (const int value : {1, 2, 2}) EXPECT_EQ(send(StoreOperation::add, value).value().output, "it's");
  EXPECT_THAT(send(StoreOperation::read_all).value().values, ElementsAre(1, 2, 2));
}

TEST_P(StoreClientTest, TellsAFailedRequestFromAFailedClient) {
  const std::tuple<std::string, ErrorCode, std::string> cases[] = {
      {"echo read-only >&2; printf '\\tIs it running?\\n' >&2; exit 1", ErrorCode::unavailable, "exited with 1: read-only"},
      {"echo READONLY", ErrorCode::unavailable, "`READONLY`, which does not match"},
      {"echo OK; exit 3", ErrorCode::unavailable, "exited with 3"},
      {"no-such-program", ErrorCode::corrupt, "exited with 127"},
      {"kill -SEGV $$", ErrorCode::corrupt, "exited with 139"},
      {"yes OK", ErrorCode::corrupt, "printed more than 64 KiB"},
      {"yes >&2", ErrorCode::corrupt, "printed more than 1024 KiB"},
  };
  for (const auto& [command, code, message] : cases) {
    script_ = {.add = command, .acknowledged = std::make_shared<RE2>("^OK")};
    const auto answer = send(StoreOperation::add);
    ASSERT_FALSE(answer) << command;
    EXPECT_EQ(answer.error().code, code) << command;
    EXPECT_THAT(answer.error().message, HasSubstr(message));
  }
}

TEST_P(StoreClientTest, TakesNoLateAnswerForTheNext) {
  script_.add = "[ {value} = 2 ] || sleep 1000; echo {value}";
  EXPECT_EQ(send(StoreOperation::add, 1, 50ms).error().code, ErrorCode::timeout);
  EXPECT_EQ(send(StoreOperation::add, 2).value().output, "2");
}

TEST_P(StoreClientTest, KeepsOneProgramRunning) {
  script_.program = "./count.sh";
  script_.files = {{"empty", ""},
                   {"count.sh", R"(while read -r line; do n=$((n + 1)); echo "log" >&2; echo "{\"ok\": true, \"value\": $n}"; done)"}};
  for (const int count : {1, 2, 3}) EXPECT_THAT(send(StoreOperation::read).value().values, ElementsAre(count));
}

TEST_P(StoreClientTest, BlamesAProgramThatDiesOrTalksTooMuch) {
  const std::pair<std::string, std::string> cases[] = {
      {R"(read -r line; echo '{"ok": true}'; read -r line; echo Traceback >&2; exit 0)", "exited with 0: Traceback"},
      {R"(read -r line; echo '{"ok": true}'; read -r line; kill -9 $$)", "exited with 137"},
      {R"(read -r line; printf '{"ok": true}\n{"ok": true}\n'; sleep 1000)", "answers no request"},
      {R"(read -r line; echo '{"ok": true}'; read -r line; echo hello; sleep 1000)", "printed `hello`"},
      {R"(read -r line; echo '{"ok": true}'; read -r line; yes | tr -d '\n')", "printed more than"},
  };
  for (const auto& [program, message] : cases) {
    script_.program = program;
    ASSERT_TRUE(send(StoreOperation::add)) << program;
    const auto answer = send(StoreOperation::add);
    ASSERT_FALSE(answer) << program;
    EXPECT_EQ(answer.error().code, ErrorCode::corrupt) << program;
    EXPECT_THAT(answer.error().message, HasSubstr(message));
  }
}

// A container runtime does nothing else when skidpad is killed.
TEST_P(StoreClientTest, LeavesNothingWhenItsInputEnds) {
  script_.program = R"(read -r line; echo "{\"ok\": true, \"value\": $$}"; exec sleep 1000)";
  const std::int64_t pid = send(StoreOperation::read).value().values.at(0);
  ASSERT_FALSE(std::filesystem::is_empty(folder_));
  shell_->close_input();
  runtime_.run_until_complete(shell_->wait());
  EXPECT_FALSE(std::filesystem::exists("/proc/" + std::to_string(pid)));
  EXPECT_TRUE(std::filesystem::is_empty(folder_));
}

INSTANTIATE_TEST_SUITE_P(Shells, StoreClientTest, ::testing::Values("/bin/sh", "/bin/bash", "/bin/busybox"));

}  // namespace
}  // namespace skidpad::workload::store_client_test
