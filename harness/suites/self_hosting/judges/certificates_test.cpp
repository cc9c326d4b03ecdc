// Renewals as they are, and the smallest ones that come too late or break something.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

TEST(CertificatesRenewed, TellsRenewalInTimeFromAnyOther) {
  const Json first = {{"begins", 0}, {"ends", 100}}, second = {{"begins", 60}, {"ends", 160}},
             refused = {{"error", "tls handshake: expired"}};
  struct Look {
    int at_seconds;
    const char* server;
    Json fields;   ///< null: a fault is made
  };
  const struct {
    const char* name;
    Verdict verdict;
    std::vector<Look> looks;
  } cases[] = {
      {"nobody looked", Verdict::unknown, {}},
      {"nothing seen to change", Verdict::unknown, {{1, "a", {{"begins", 0}, {"ends", 1000}}}}},
      {"in time", Verdict::pass, {{1, "a", first}, {70, "a", second}}},
      {"too late", Verdict::fail, {{1, "a", first}, {85, "a", second}}},
      {"one server forgets it", Verdict::fail, {{1, "a", first}, {1, "b", first}, {70, "a", second}}},
      {"a handshake failed", Verdict::fail, {{1, "a", first}, {69, "a", refused}, {70, "a", second}}},
      {"a server without power",
       Verdict::pass,
       {{1, "a", first}, {70, "a", second}, {75, "", nullptr}, {76, "a", refused}, {90, "a", second}}},
      {"back with the old one",
       Verdict::fail,
       {{1, "a", first}, {70, "a", second}, {75, "", nullptr}, {76, "a", refused}, {90, "a", first}}},
  };
  for (const auto& each : cases) {
    history::RunRecord record;
    record.header.timers = history::kubernetes();
    for (const Look& look : each.looks) {
      history::Event event;
      event.time = std::chrono::seconds(look.at_seconds);
      event.kind = look.fields.is_null() ? history::event_kind::fault_injected : CertificateShown::kind;
      event.subject = look.server;
      event.fields = look.fields.is_null() ? Json{{"fault_kind", "power_off"}, {"targets", {"control-plane-1"}}} : look.fields;
      record.events.push_back(std::move(event));
    }
    history::Event end;
    end.time = 100s;
    end.kind = history::event_kind::phase;
    end.subject = "cleanup";
    record.events.push_back(std::move(end));
    const Guarantee result = testing::judged(guarantee::certificates_renewed, record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

/// A fault on one node lasts a minute. Handshakes with the server on "a" fail from `begins` after its injection on, for so long.
Verdict of_failed_handshakes(const char* node, Duration begins, Duration lasts) {
  history::RunRecord record = testing::told([=](history::Recorder& recorder) {
    recorder.event(1s, CertificateShown::kind, "api", {{"node", "a"}, {"begins", 0}, {"ends", 10'000}});
    recorder.event(2s, CertificateShown::kind, "api", {{"node", "a"}, {"begins", 2}, {"ends", 10'002}});
    recorder.event(10s + begins, CertificateShown::kind, "api", {{"node", "a"}, {"error", "tls handshake: refused"}});
    recorder.event(10s + begins + lasts, CertificateShown::kind, "api", {{"node", "a"}, {"begins", 2}, {"ends", 10'002}});
    recorder.phase(1h, "cleanup");
  });
  record.events.push_back(
      {.time = 10s, .kind = "fault_injected", .subject = "off", .fields = {{"fault_kind", "power_off"}, {"targets", {node}}}});
  record.events.push_back({.time = 70s, .kind = "fault_healed", .subject = "off"});
  std::ranges::stable_sort(record.events, {}, &history::Event::time);
  return testing::judged(guarantee::certificates_renewed, record).verdict;
}

TEST(CertificatesRenewed, ExcusesAFailedHandshakeOnlyAtTheFaultAndOnItsNode) {
  EXPECT_EQ(of_failed_handshakes("a", 1s, 65s), Verdict::pass);
  EXPECT_EQ(of_failed_handshakes("b", 1s, 65s), Verdict::fail);
  EXPECT_EQ(of_failed_handshakes("a", 10min, 1s), Verdict::fail);
}

TEST(CertificatesRenewed, FailsForHandshakesThatGoOnFailingLongAfterTheFault) {
  EXPECT_EQ(of_failed_handshakes("a", 1s, 50min), Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::self_hosting
