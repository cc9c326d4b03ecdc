#include "controllers/common/health/report_feed.hpp"

#include <gtest/gtest.h>

namespace skidpad::controllers::health::report_feed_test {

using namespace std::chrono_literals;

const TargetKey web("shop/web", "web-0");

AgentReport report(std::string epoch, std::int64_t sequence, ProbeStatus status, std::string nonce = "old") {
  AgentReport it;
  it.host = "a";
  it.epoch = std::move(epoch);
  it.sequence = sequence;
  it.nonce = std::move(nonce);
  it.findings[web] = {"one", status, ""};
  return it;
}

TEST(AgentReports, AreRefusedByNameAndChangeNothing) {
  AgentReport foreign = report("e", 6, ProbeStatus::down, "now");
  foreign.host = "b";
  const std::pair<AgentReport, std::string> cases[] = {{foreign, wrong_agent},
                                                       {report("e", 0, ProbeStatus::down, "now"), missing_sequence},
                                                       {report("", 6, ProbeStatus::down, "now"), missing_sequence},
                                                       {report("e", 5, ProbeStatus::down, "now"), stale_report},
                                                       {report("earlier", 900, ProbeStatus::down), stale_report}};
  for (const auto& [bad, reason] : cases) {
    AgentReport last = report("e", 5, ProbeStatus::up);
    EXPECT_EQ(accept_report(last, bad, "now").error().reason, reason);
    EXPECT_EQ(last, report("e", 5, ProbeStatus::up));
  }
}

TEST(AgentReports, KeepWhatIsKnownOverInitOnlyForTheSameInstanceAndQuestion) {
  const auto status_after = [](ProbeFinding finding) {
    AgentReport last = report("e", 500, ProbeStatus::up), restarted = report("f", 1, ProbeStatus::init, "now");
    restarted.findings[web] = std::move(finding);
    EXPECT_TRUE(accept_report(last, restarted, "now"));
    return last.findings[web].status;
  };
  EXPECT_EQ(status_after({"one", ProbeStatus::init, ""}), ProbeStatus::up);
  EXPECT_EQ(status_after({"two", ProbeStatus::init, ""}), ProbeStatus::init);
  EXPECT_EQ(status_after({"one", ProbeStatus::init, "", false, 7}), ProbeStatus::init);
}

TEST(AgentReports, EndTheSameInAnyOrderAndWithReplays) {
  for (std::uint64_t seed = 0; seed < 100; ++seed) {
    runtime::Random random(seed);
    std::vector<AgentReport> stream;
    for (int sequence = 2; sequence < 10; ++sequence) {
      stream.push_back(report("earlier", 100 + sequence, ProbeStatus::down));
      stream.insert(stream.end(), 2, report("e", sequence, random.below(2) == 0 ? ProbeStatus::up : ProbeStatus::down));
    }
    const AgentReport newest = stream.back();
    random.shuffle(stream);
    AgentReport last = report("e", 1, ProbeStatus::init);
    for (const AgentReport& one : stream) (void)accept_report(last, read_report(write_report(one)).value(), "now");
    EXPECT_EQ(last, newest) << seed;
  }
}

TEST(Assignments, AreRefusedByField) {
  const std::pair<ProbeSettings, std::string> cases[] = {
      {{0, "", 1s, 1s}, "port"}, {{80, "GET / HTTP/1.0\r\nA: b", 1s, 1s}, "requestLine"}, {{80, "", 0s, 1s}, "interval"}};
  for (const auto& [probe, field] : cases) {
    Assignment assignment;
    assignment.checks.emplace_back().probe = probe;
    EXPECT_NE(read_assignment(assignment_config_map("a", assignment)).error().message.find(field), std::string::npos) << field;
  }
}

}  // namespace skidpad::controllers::health::report_feed_test
