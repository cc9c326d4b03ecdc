// Renewals as they are, and the smallest ones that come too late or break something.
#include <gtest/gtest.h>

#include "harness/check/certificates.hpp"
#include "harness/check/testing/story.hpp"

namespace skidpad::check {
namespace {

using namespace std::chrono_literals;

TEST(CertificatesRenewed, TellsRenewalInTimeFromAnyOther) {
  const Json first = {{"begins", 0}, {"ends", 100}}, second = {{"begins", 60}, {"ends", 160}}, refused = {{"error", "tls handshake: expired"}};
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
      {"a server without power", Verdict::pass, {{1, "a", first}, {70, "a", second}, {75, "", nullptr}, {76, "a", refused}, {90, "a", second}}},
      {"back with the old one", Verdict::fail, {{1, "a", first}, {70, "a", second}, {75, "", nullptr}, {76, "a", refused}, {90, "a", first}}},
  };
  for (const auto& each : cases) {
    history::RunRecord record;
    for (const Look& look : each.looks) {
      history::Event event;
      event.time = std::chrono::seconds(look.at_seconds);
      event.kind = look.fields.is_null() ? history::event_kind::fault_injected : certificate_event;
      event.subject = look.server;
      if (!look.fields.is_null()) event.fields = look.fields;
      record.events.push_back(std::move(event));
    }
    history::Event end;
    end.time = 100s;
    end.kind = history::event_kind::phase;
    end.subject = "cleanup";
    record.events.push_back(std::move(end));
    const ConductResult result = check_certificates_renewed(record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

TEST(CertificatesRenewed, WantsNoNodeToFallSilentBeforeAFault) {
  for (const bool after_fault : {true, false}) {
    testing::Story story;
    story.event(certificate_event, "a", {{"begins", 0}, {"ends", 100}});
    story.event(history::event_kind::phase, "faults", Json::object());
    story.event(certificate_event, "a", {{"begins", 2}, {"ends", 102}});
    if (after_fault) story.event(history::event_kind::fault_injected, "cut", {{"fault_kind", "power_off"}});
    story.event(history::event_kind::object, "Node/n", {{"ready", "Unknown"}});
    EXPECT_EQ(check_certificates_renewed(story.record).verdict, after_fault ? Verdict::pass : Verdict::fail);
  }
}

}  // namespace
}  // namespace skidpad::check
