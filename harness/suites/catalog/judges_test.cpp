#include "harness/suites/catalog/judges.hpp"

#include <gtest/gtest.h>

#include "harness/check/judge.hpp"
#include "harness/check/testing/story.hpp"

namespace skidpad::suites::catalog {
namespace {

using namespace std::chrono_literals;
using namespace guarantee;

constexpr char first[] = "v1.32.1-1", next[] = "v1.32.2-1";

/// A cluster on v1.32.1 at noon, whose catalog is read every minute. Controllers have 25 s for a step.
class CatalogStory : public check::testing::Story {
 public:
  CatalogStory() {
    record.header.timers = history::kubernetes();
    tell("scenario", CatalogServed{.poll = 1min, .time_of_day = 12h});
    tell(first, TemplatePublished{});
    tell("version", order);
    save();
  }

  template <class T>
  void tell(const std::string& subject, T typed) {
    if constexpr (std::is_base_of_v<StoredEvent, T>) typed.revision = typed.revision == 0 ? revision += 10 : typed.revision;
    event(T::kind, subject, EventFields::write(std::move(typed)));
  }
  void save() { tell("cluster", status); }
  void request(TemplateRequest what) { tell("request", std::move(what)); }
  void offer() {
    tell(next, TemplatePublished{});
    status.offers = {next};
    save();
  }
  void send_to(const std::string& release) {
    order.desired = release, order.by_catalog = order.busy = true;
    tell("version", order);
  }
  void begin() {
    status.state = state::upgrading, status.target = next, status.previous = first;
    save();
    send_to("v1.32.2");
  }
  void arrive() {
    order.running = order.desired, order.busy = false;
    tell("version", order);
    status.state = state::upgraded, status.version = next, status.offers = {};
    save();
  }
  void fail_and_return() {
    order.failed = order.desired, order.busy = false;
    tell("version", order);
    status.state = state::rolling_back, status.failed = {next};
    save();
    send_to("v1.32.1");
    order.busy = false;
    tell("version", order);
    status.state = state::active, status.target = status.previous = "";
    save();
  }
  void fault(std::string_view kind, Duration lasts) {
    event(history::event_kind::fault_injected, "fault",
          {{"fault_kind", kind}, {"process", "catalog"}, {"targets", Json::array({"control-plane-1"})}});
    wait(lasts);
    event(history::event_kind::fault_healed, "fault", Json::object());
  }

  /// Ends the run. "pass", "unknown", or the rule that was broken first.
  std::string judged(const GuaranteeType& type) const {
    CatalogStory ended = *this;
    ended.end();
    const Guarantee result = judge(type, JudgedRun(ended.record));
    return std::string(result.violations.empty() ? name(result.verdict) : result.violations.front().charge.rule);
  }

  std::int64_t revision = 0;
  TemplateStatus status{.state = std::string(state::active), .version = first};
  ReleaseOrder order{.desired = "v1.32.1", .running = "v1.32.1"};
};

TEST(TemplateOffers, ComeWithinThePollInterval) {
  for (const auto& [delay, verdict] : {std::pair(80s, "pass"), std::pair(90s, "late")}) {
    CatalogStory story;
    story.tell(next, TemplatePublished{});
    EXPECT_EQ(story.judged(template_offers_exact), "unknown");
    story.wait(delay);
    story.status.offers = {next};
    story.save();
    EXPECT_EQ(story.judged(template_offers_exact), verdict);
  }
}

TEST(TemplateOffers, MayWaitWhileCallsFailButNoLonger) {
  for (const auto& [delay, verdict] : {std::pair(90s, "pass"), std::pair(110s, "late")}) {
    CatalogStory story;
    story.tell(next, TemplatePublished{});
    story.fault("disturb_calls", 5min);
    story.wait(delay);
    story.status.offers = {next};
    story.save();
    EXPECT_EQ(story.judged(template_offers_exact), verdict);
  }
}

TEST(TemplateOffers, LeaveOutWhatIsIncompatibleAndSayWhy) {
  struct Case {
    TemplatePublished published;
    const char* reason;
  };
  for (const Case& one : {Case{{.manager_min = "v1.6.21"}, "ManagerVersion"}, Case{{.manager_max = "v1.6.9"}, "ManagerVersion"},
                          Case{{.upgrade_from = "v1.32.10"}, "UpgradeFrom"}, Case{{.bad_field = ".catalog.typo"}, "Mistakes"},
                          Case{{.withdrawn = true}, "Withdrawn"}, Case{{.no_release = true}, "NoRelease"}}) {
    const auto verdict = [&one](bool is_offered, const char* reason, const char* why) {
      CatalogStory story;
      story.request({.manager = "v1.6.20"});
      story.tell(next, one.published);
      if (is_offered) story.status.offers = {next};
      else story.status.refused[next] = {reason, why};
      story.save();
      story.wait(2min);
      return story.judged(template_offers_exact);
    };
    EXPECT_EQ(verdict(false, one.reason, ".catalog.typo"), "pass") << one.reason;
    EXPECT_EQ(verdict(false, one.reason, "no field"), one.published.bad_field.empty() ? "pass" : "late") << one.reason;
    EXPECT_EQ(verdict(false, "Expired", ".catalog.typo"), "late") << one.reason;
    EXPECT_EQ(verdict(true, "", ""), "incompatible") << one.reason;
  }
}

TEST(TemplateOffers, DoNotFlicker) {
  CatalogStory story;
  story.offer();
  story.status.offers = {};
  story.save();
  story.offer();
  EXPECT_EQ(story.judged(template_offers_exact), "dropped");
}

TEST(TemplateUpgrades, BeginInsideTheWindowOnly) {
  struct Case {
    Duration delay;
    const char *allowed, *prompt;
  };
  for (const Case& one : {Case{59min, "outside_window", "not_applicable"}, Case{60min, "pass", "pass"}, Case{90min, "pass", "late"},
                          Case{121min, "outside_window", "late"}}) {
    CatalogStory story;
    story.offer();
    story.request({.automatic = true, .window_start = 13h, .window_length = 1h});
    story.wait(one.delay);
    story.begin();
    EXPECT_EQ(story.judged(template_upgrades_allowed), one.allowed) << describe(one.delay);
    EXPECT_EQ(story.judged(template_upgrades_prompt), one.prompt) << describe(one.delay);
  }
}

TEST(TemplateUpgrades, MayMissTheWindowOnlyWhileTheClockIsWrong) {
  for (const auto& [delay, verdict] : {std::pair(0s, "pass"), std::pair(20s, "outside_window")}) {
    CatalogStory story;
    story.offer();
    story.request({.automatic = true, .window_start = 13h, .window_length = 1h});
    story.fault("process_clock_jump", 1min);
    story.wait(delay);
    story.begin();
    EXPECT_EQ(story.judged(template_upgrades_allowed), verdict);
  }
}

TEST(TemplateUpgrades, TryAFailedVersionAgainOnlyOnRequest) {
  for (const bool is_asked : {true, false}) {
    CatalogStory story;
    story.offer();
    story.request({.version = next, .automatic = true});
    story.begin();
    story.fail_and_return();
    if (is_asked) story.request({.version = next});
    story.begin();
    EXPECT_EQ(story.judged(template_upgrades_allowed), is_asked ? "pass" : "failed_before");
  }
}

TEST(TemplateUpgrades, AreJudgedInTheOrderInWhichTheyWereStored) {
  for (const auto& [revision, verdict] : {std::pair(-1, "pass"), std::pair(1, "unrecorded")}) {
    CatalogStory story;
    story.offer();
    story.request({.version = next});
    story.send_to("v1.32.2");
    story.status.state = state::upgrading, story.status.target = next, story.status.revision = story.revision + revision;
    story.save();
    EXPECT_EQ(story.judged(template_upgrades_allowed), verdict);
  }
}

TEST(TemplateStatusJudge, WantsWhatRunsAndWhatFailed) {
  CatalogStory begun;
  begun.offer();
  begun.begin();
  CatalogStory sound = begun, hasty = begun, forgetful = begun, chatty = begun;
  sound.arrive();
  EXPECT_EQ(sound.judged(template_status_truthful), "pass");
  EXPECT_EQ(judge(template_status_truthful, JudgedRun(sound.record)).verdict, Verdict::unknown) << "the record is cut off";

  hasty.status.state = state::upgraded, hasty.status.version = next;
  hasty.save();
  hasty.arrive();
  EXPECT_EQ(hasty.judged(template_status_truthful), "claimed_early");

  forgetful.fail_and_return();
  forgetful.status.failed = {};
  forgetful.save();
  forgetful.wait(1min);
  EXPECT_EQ(forgetful.judged(template_status_truthful), "outdated");

  for (int times = 0; times < 2; ++times) chatty.tell("ClusterTemplate/cluster", KubernetesEvent{.reason = "OfferTaken"});
  chatty.wait(1min);
  EXPECT_EQ(chatty.judged(template_status_truthful), "reported_early");
}

}  // namespace
}  // namespace skidpad::suites::catalog
