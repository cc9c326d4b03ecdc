// What a user does after a night: pack a failed run, repeat it, ask for the trend, look at everything in a browser.
#include <gtest/gtest.h>

#include <regex>

#include "harness/cli/command_testing.hpp"
#include "harness/cli/night/night_lock.hpp"
#include "harness/runtime/http/http_client.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::cli::testing {
namespace {

const std::string small_scenario = SKIDPAD_SOURCE_DIR "/harness/cli/testdata/small.yaml";

bool holds(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

/// One run on the simulator, for all tests here: its directory is only read.
const std::string& recorded_run() {
  static const Scratch scratch;
  static const std::string directory = [] {
    EXPECT_EQ(
        run_skidpad(scratch, {"run", small_scenario, "--driver=sim", "--seed=5", "--quiet", "--out=" + scratch.path("runs/small")}).code,
        0);
    return scratch.path("runs/small");
  }();
  return directory;
}

TEST(Replay, RepeatsASimulatedRunByteForByteInAnotherPlace) {
  const Scratch scratch;
  const Outcome packed = run_skidpad(scratch, {"bundle", recorded_run(), "-o", scratch.path("b.tar.gz")});
  ASSERT_EQ(packed.code, 0) << packed.error;
  CommandOptions elsewhere;
  elsewhere.directory = scratch.path();
  const Outcome again = run_skidpad(scratch, {"replay", "b.tar.gz", "--quiet"}, elsewhere);
  EXPECT_EQ(again.code, 0) << again.error;
  for (const char* file : {"trace", "history", "metrics"}) {
    EXPECT_TRUE(holds(again.out, std::string("same     ") + file + ".jsonl")) << again.out;
  }
  EXPECT_FALSE(holds(again.out, "differs")) << again.out;
  EXPECT_EQ(read_text(scratch.path("replay/small-sim-5/repeated/trace.jsonl")), read_text(recorded_run() + "/trace.jsonl"));
}

// The planted mistake is a record that the scenario does not make.
TEST(Replay, SaysWhereARunCameOutOtherwise) {
  const Scratch scratch;
  fs::copy(recorded_run(), scratch.path("run"), fs::copy_options::recursive);
  std::string trace = read_text(scratch.path("run/trace.jsonl"));
  const std::size_t at = trace.find("steady_state_before");
  ASSERT_NE(at, std::string::npos);
  trace[at] = 'S';
  scratch.write("run/trace.jsonl", trace);
  const Outcome again = run_skidpad(scratch, {"replay", scratch.path("run"), "--quiet", "--out=" + scratch.path("replay")});
  EXPECT_EQ(again.code, 2) << again.error;
  EXPECT_TRUE(holds(again.out, "differs  trace.jsonl from line " + std::to_string(1 + line_count(trace.substr(0, at))))) << again.out;
  EXPECT_TRUE(holds(again.out, "same     history.jsonl")) << again.out;
}

TEST(Replay, TakesNoProgramAndNoClusterFromABundle) {
  const Scratch scratch;
  fs::copy(recorded_run(), scratch.path("run"), fs::copy_options::recursive);
  std::string header = read_text(scratch.path("run/run.json"));
  const std::size_t at = header.find("--seed=5\"");
  ASSERT_NE(at, std::string::npos) << header;
  header.insert(at + 8, " --component=etcd=/tmp/other --allow-cluster=production --inventory=/x");
  scratch.write("run/run.json", header);
  const Outcome again = run_skidpad(scratch, {"replay", scratch.path("run"), "--quiet", "--out=" + scratch.path("replay")});
  EXPECT_EQ(again.code, 0) << again.error;
  EXPECT_TRUE(holds(again.error, "left out: --allow-cluster=production")) << again.error;
  EXPECT_FALSE(holds(read_text(scratch.path("replay/repeated/run.json")), "/tmp/other"));
}

TEST(Trend, SaysWhichNightsCountInPartAndWhichAreDatedWrong) {
  const Scratch scratch;
  fs::create_directories(scratch.path("night"));
  scratch.write("night/night.json",
                R"({"format": "skidpad-night", "format_version": 1, "started_at": "2199-01-01T01:00:00Z", "skidpad_version": "0.1.0", )"
                R"("matrix": {}})");
  scratch.write("night/results.jsonl", R"({"scenario": "small", "driver": "sim", "seed": 1, "verdict": "pass"})");
  const NightLock lock(scratch.path("night"));
  const Outcome told = run_skidpad(scratch, {"trend", scratch.path("night")});
  EXPECT_EQ(told.code, 0) << told.error;
  EXPECT_TRUE(holds(told.error, "still in progress")) << told.error;
  EXPECT_TRUE(holds(told.error, "2199-01-01T01:00:00Z, which is in the future")) << told.error;
}

TEST(Replay, OfNoBundleLeavesNothing) {
  const Scratch scratch;
  const Outcome refused = run_skidpad(scratch, {"replay", small_scenario, "--out=" + scratch.path("replay")});
  EXPECT_EQ(refused.code, 64);
  EXPECT_EQ(line_count(refused.error), 1u) << refused.error;
  EXPECT_FALSE(fs::exists(scratch.path("replay")));
}

/// Until the command has printed its address.
runtime::Endpoint address_of(Command& server) {
  const std::regex address("http://([0-9.]+):([0-9]+)/");
  std::smatch found;
  for (int tries = 0; tries < 2000 && server.running(); ++tries) {
    const std::string out = server.out();
    if (std::regex_search(out, found, address)) return {found[1], static_cast<std::uint16_t>(std::stoi(found[2]))};
    std::this_thread::sleep_for(5ms);
  }
  ADD_FAILURE() << "no address: " << server.out() << server.error();
  return {};
}

class Browser {
 public:
  explicit Browser(runtime::Endpoint server) {
    runtime::HttpClientOptions options;
    options.servers = {server};
    client_ = std::make_unique<runtime::HttpClient>(runtime_, options);
  }
  runtime::HttpResponse get(const std::string& target, const std::string& host = "", const std::string& method = "GET") {
    runtime::HttpRequest request;
    request.method = method;
    request.target = target;
    if (!host.empty()) request.headers.set("Host", host);
    auto response = runtime_.run_until_complete(client_->request(std::move(request)));
    EXPECT_TRUE(response) << target;
    return response ? std::move(response).value() : runtime::HttpResponse();
  }

 private:
  runtime::RealRuntime runtime_;
  std::unique_ptr<runtime::HttpClient> client_;
};

TEST(Serve, ShowsRunsThatEndedAndThoseThatGoOn) {
  const Scratch scratch;
  fs::create_directories(scratch.path("runs/deep"));
  fs::copy(recorded_run(), scratch.path("runs/deep/ended"), fs::copy_options::recursive);
  fs::copy(recorded_run(), scratch.path("runs/live"), fs::copy_options::recursive);
  for (const char* file : {"result.json", "report.html", "junit.xml"}) fs::remove(scratch.path("runs/live/") + file);
  std::ofstream(scratch.path("runs/live/trace.jsonl"), std::ios::app) << "{\"cut off";
  Command server(scratch, {skidpad, "serve", scratch.path("runs"), "--listen=127.0.0.1:0"});
  Browser browser(address_of(server));
  const std::string list = browser.get("/").body;
  EXPECT_TRUE(holds(list, "2 runs, 1 of them now")) << list;
  EXPECT_TRUE(holds(list, "href=\"/runs/deep/ended/\"")) << list;
  EXPECT_EQ(browser.get("/runs/deep/ended/").body, read_text(recorded_run() + "/report.html"));
  EXPECT_TRUE(holds(browser.get("/runs/live/").body, "So far"));
  EXPECT_TRUE(holds(browser.get("/trend").body, "Night of "));
  const std::string metrics = browser.get("/metrics").body;
  EXPECT_TRUE(holds(metrics, "skidpad_runs{state=\"running\"} 1\n")) << metrics;
  EXPECT_TRUE(holds(metrics, "skidpad_night_cells{scenario=\"small\"")) << metrics;
  server.signal(SIGTERM);
  EXPECT_EQ(server.wait(10s).code, 0);
}

TEST(Serve, GivesOnlyWhatLiesBelowTheFolderAndOnlyAsText) {
  const Scratch scratch;
  scratch.write("secret", "not for you");
  fs::create_directories(scratch.path("runs/r"));
  scratch.write("runs/r/page.html", "<script>1</script>");
  fs::create_symlink(scratch.path("secret"), scratch.path("runs/r/link"));
  Command server(scratch, {skidpad, "serve", scratch.path("runs"), "--listen=127.0.0.1:0"});
  Browser browser(address_of(server));
  const runtime::HttpResponse page = browser.get("/files/r/page.html");
  EXPECT_EQ(page.body, "<script>1</script>");
  EXPECT_EQ(page.headers.get("Content-Type"), "text/plain; charset=utf-8");
  for (const char* path : {"/files/../secret", "/files/%2e%2e/secret", "/files/..%2fsecret", "/files/r/link", "/files//etc/passwd",
                           "/runs/../secret", "/runs/r/", "/other"}) {
    const runtime::HttpResponse response = browser.get(path);
    EXPECT_EQ(response.status, 404) << path << response.body;
  }
  EXPECT_EQ(browser.get("/", "skidpad.example.com:80").status, 403);
  EXPECT_EQ(browser.get("/files/r/page.html", "skidpad.example.com").status, 403);
  EXPECT_EQ(browser.get("/", "", "POST").status, 405);
  EXPECT_EQ(run_skidpad(scratch, {"serve", scratch.path("none")}).code, 64);
  EXPECT_EQ(run_skidpad(scratch, {"serve", scratch.path("runs"), "--listen=here"}).code, 64);
}

}  // namespace
}  // namespace skidpad::cli::testing
