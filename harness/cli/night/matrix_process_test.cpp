// `skidpad matrix` and `skidpad merge` as users call them, on simulated clusters of one node.
#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include "harness/cli/command_testing.hpp"
#include "harness/night/night_folder.hpp"

namespace skidpad::cli {
namespace {

using namespace testing;

constexpr char matrix[] = "scenarios: kubelet-crash\ntopologies: standalone\nseeds: 1-4\n";

std::vector<std::uint64_t> seeds_of(const std::string& directory) {
  std::vector<std::uint64_t> seeds;
  for (const night::RunResult& result : night::read_night(directory).results) {
    EXPECT_EQ(result.verdict, check::Verdict::pass) << result.reason;
    EXPECT_TRUE(fs::exists(directory + "/" + result.directory + "/report.html")) << result.directory;
    seeds.push_back(result.cell.seed);
  }
  std::sort(seeds.begin(), seeds.end());
  return seeds;
}

/// Whether a server of this test takes connections before it ends.
bool answers(std::uint16_t port, Command& server) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(port);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  while (server.running()) {
    const int connection = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const bool taken = ::connect(connection, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
    ::close(connection);
    if (taken) return true;
    std::this_thread::sleep_for(10ms);
  }
  return false;
}

/// Goal: a killed night goes on. Method: SIGKILL once a result is there; what that result says must stay, byte for byte.
TEST(MatrixCommand, GoesOnWhereItWasKilled) {
  const Scratch scratch;
  const std::vector<std::string> command = {skidpad,      "matrix", scratch.write("nightly.yaml", matrix), "--out", scratch.path("night"),
                                            "--at-once=2"};
  std::string results;
  {
    Command first(scratch, command);
    for (int i = 0; i < 6000 && results.empty() && first.running(); ++i) {
      std::this_thread::sleep_for(10ms);
      results = read_text(scratch.path("night/results.jsonl"));
    }
    first.signal(SIGKILL);
    first.wait();
    results = read_text(scratch.path("night/results.jsonl"));
    ASSERT_FALSE(results.empty());
    ASSERT_LT(line_count(results), 4u) << "it had ended before it was killed";
  }
  const Outcome second = Command(scratch, command).wait();
  EXPECT_EQ(second.code, 0) << second.error;
  EXPECT_EQ(seeds_of(scratch.path("night")), (std::vector<std::uint64_t>{1, 2, 3, 4}));
  EXPECT_TRUE(read_text(scratch.path("night/results.jsonl")).starts_with(results));
  // Another build of skidpad has to make its own runs.
  night::NightHeader header = night::read_night(scratch.path("night")).header;
  const auto programs = std::exchange(header.programs, {{"skidpad", {"0"}}});
  night::write_header(scratch.path("night"), header);
  EXPECT_NE(Command(scratch, command).wait().error.find("was begun with another build of skidpad"), std::string::npos);
  header.programs = programs;
  night::write_header(scratch.path("night"), header);
  // A changed file asks another question: nothing of the night may change.
  const std::string before = read_text(scratch.path("night/night.json"));
  scratch.write("nightly.yaml", std::string(matrix) + "retries: 1\n");
  const Outcome changed = Command(scratch, command).wait();
  EXPECT_EQ(changed.code, 64);
  EXPECT_NE(changed.error.find("was begun with other `retries`"), std::string::npos) << changed.error;
  EXPECT_EQ(read_text(scratch.path("night/night.json")), before);
}

TEST(MatrixCommand, ItsShardsMakeTheWholeNight) {
  const Scratch scratch;
  const std::string file = scratch.write(
      "nightly.yaml", "scenarios: [kubelet-crash, etcd-removed-members-return]\ntopologies: standalone\nseeds: 1-2\nstop_early: false\n");
  for (const std::string shard : {"1", "2"}) {
    const Outcome part = run_skidpad(scratch, {"matrix", file, "--shard", shard + "/2", "--out", scratch.path(shard), "--quiet"});
    EXPECT_TRUE(part.code == 0 || part.code == 3) << part.error;
    EXPECT_EQ(part.error, "");
  }
  const Outcome half = run_skidpad(scratch, {"merge", scratch.path("1"), "--out", scratch.path("all")});
  EXPECT_EQ(half.code, 2) << half.error;
  EXPECT_NE(half.out.find("UNKNOWN  part 2/2 is missing"), std::string::npos) << half.out;
  EXPECT_NE(read_text(scratch.path("all/junit.xml")).find("<error type=\"not_run\""), std::string::npos);
  EXPECT_NE(run_skidpad(scratch, {"trend", scratch.path("1")}).out.find("part 2/2 is missing"), std::string::npos);
  for (int again = 0; again < 2; ++again) {
    const Outcome merged = run_skidpad(scratch, {"merge", scratch.path("2"), scratch.path("1"), "--out", scratch.path("all")});
    EXPECT_EQ(merged.code, 2) << merged.error;
    EXPECT_NE(merged.out.find("etcd-removed-members-return is named in the matrix, but applied nowhere"), std::string::npos) << merged.out;
    EXPECT_EQ(merged.out.find("is missing"), std::string::npos) << merged.out;
    const night::Night night = night::read_night(scratch.path("all"));
    EXPECT_EQ(night.header.cells.size(), 4u);
    ASSERT_EQ(night.results.size(), 4u);
    for (const night::RunResult& result : night.results) {
      EXPECT_TRUE(result.directory.empty() || fs::exists(scratch.path("all/" + result.directory + "/report.html"))) << result.directory;
    }
  }
}

TEST(MatrixCommand, SendsItsNightToABucketFromWhichItIsMerged) {
  const Scratch scratch;
  const auto port = static_cast<std::uint16_t>(20'000 + ::getpid() % 10'000);
  const std::string address = "127.0.0.1:" + std::to_string(port);
  Command store(scratch, {SKIDPAD_BINARY_DIR "/fakes/object-store", "--listen=" + address, "--data-dir=" + scratch.path("store"),
                          "--bucket=nights", "--access-key-id=me", "--secret-access-key=secret"});
  ASSERT_TRUE(answers(port, store)) << store.error();
  CommandOptions options;
  options.environment = {
      {"AWS_ENDPOINT_URL", "http://" + address}, {"AWS_ACCESS_KEY_ID", "me"}, {"AWS_SECRET_ACCESS_KEY", "secret"}, {"AWS_REGION", ""}};
  const Scratch other;  // commands of one place share the files of what they print
  const std::string file = other.write("nightly.yaml", "scenarios: etcd-removed-members-return\nseeds: 1-2\nstop_early: false\n");
  const Outcome sent = run_skidpad(other, {"matrix", file, "--out", other.path("night"), "--upload=s3://nights/today/1"}, options);
  EXPECT_EQ(sent.code, 3) << sent.error;
  const Outcome merged = run_skidpad(other, {"merge", "s3://nights/today", "--out", other.path("all")}, options);
  EXPECT_EQ(merged.code, 3) << merged.error;
  const night::Night night = night::read_night(other.path("all"));
  ASSERT_EQ(night.results.size(), 2u);
  EXPECT_TRUE(fs::exists(other.path("all/" + night.results[0].directory + "/report.html")));
  EXPECT_FALSE(fs::exists(other.path("all.parts"))) << "what was fetched is merged, and goes";
  const Outcome trend = run_skidpad(other, {"trend", "s3://nights/", "--json"}, options);
  ASSERT_EQ(trend.code, 0) << trend.error;
  EXPECT_EQ(Json::parse(trend.out)["nights"][0]["directory"], "s3://nights/today/1");
  const Outcome served = run_skidpad(other, {"serve", "s3://nights/today"}, options);
  EXPECT_EQ(served.code, 64);
  EXPECT_NE(served.error.find("skidpad merge s3://nights/today --out"), std::string::npos) << served.error;
  options.environment["AWS_SECRET_ACCESS_KEY"] = "wrong";
  EXPECT_EQ(run_skidpad(other, {"merge", "s3://nights/today", "--out", other.path("none")}, options).code, 2);
  EXPECT_FALSE(fs::exists(other.path("none")));
  const Outcome refused = run_skidpad(other, {"matrix", file, "--out", other.path("late"), "--upload=s3://nights/today/2"}, options);
  EXPECT_EQ(refused.code, 2);
  EXPECT_NE(refused.error.find("SignatureDoesNotMatch"), std::string::npos) << refused.error;
  EXPECT_FALSE(fs::exists(other.path("late"))) << "nobody wants to hear that after a night of runs";
}

TEST(MatrixCommand, RefusesABadFileWithOneLineAndMakesNothing) {
  const Scratch scratch;
  const std::string file = scratch.write("nightly.yaml", "scenarios: [node-loss, node-lost]\n");
  const Outcome outcome = run_skidpad(scratch, {"matrix", file, "--out", scratch.path("night")});
  EXPECT_EQ(outcome.code, 64);
  EXPECT_EQ(line_count(outcome.error), 1u) << outcome.error;
  EXPECT_NE(outcome.error.find("nightly.yaml:1:24: scenarios[1]: \"node-lost\" is unknown, did you mean \"node-loss\"?"), std::string::npos)
      << outcome.error;
  EXPECT_FALSE(fs::exists(scratch.path("night")));
}

}  // namespace
}  // namespace skidpad::cli
