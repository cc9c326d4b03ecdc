#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/events.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {
namespace {

/// Three members, on a, b and c.
class ExchangeStory : public testing::Story {
 public:
  ExchangeStory() {
    record.header.timers = history::kubernetes();
    event(ClusterVersion::kind, "version", {{"going_to", "v1.33.12"}});
  }
  ExchangeStory& ends(const char* node) { return loses(node, "kill_process", "etcd"); }
  ExchangeStory& loses(const char* node, const char* kind, const char* process = "") {
    event("fault_injected", "end", {{"fault_kind", kind}, {"process", process}, {"targets", {node}}});
    event("level", "etcd", {{"healthy", 2}, {"wanted", 3}, {"unhealthy", {{node, "no answer"}}}});
    return *this;
  }
  ExchangeStory& gives(const char* node, const std::string& release, runtime::Duration takes = 0s) {
    exchanges_.push_back({{"machine", node},
                          {"program", "etcd"},
                          {"image", "etcd:" + release + "-0"},
                          {"asked", runtime::seconds(now_)},
                          {"done", runtime::seconds(now_ + takes)}});
    return *this;
  }
  ExchangeStory& goes_back() {
    event(ClusterVersion::kind, "version", {{"etcd_back", "3.5.33"}});
    return *this;
  }
  ExchangeStory& later(runtime::Duration time) {
    wait(time);
    return *this;
  }
  std::size_t mistakes() {
    wait(10min);
    event("fault_healed", "end", Json::object());
    event(core::MachineRequests::kind, "after", {{"exchanges", exchanges_}});
    end();
    return testing::judged(guarantee::upgrades_careful, record).violations.size();
  }

 private:
  Json exchanges_ = Json::array();
};

TEST(OwnEtcdExchanges, TakeNoSoundMemberWhileAnotherIsDown) {
  EXPECT_EQ(ExchangeStory().ends("c").later(1min).gives("a", "3.5.33").mistakes(), 1U);
  EXPECT_EQ(ExchangeStory().loses("c", "partition").later(1min).gives("a", "3.5.33").mistakes(), 1U);
  EXPECT_EQ(ExchangeStory().ends("c").later(1s).gives("a", "3.5.33").mistakes(), 0U);
  EXPECT_EQ(ExchangeStory().ends("c").later(1min).gives("c", "3.5.33").mistakes(), 0U);
}

TEST(OwnEtcdExchanges, BlameAReleaseOnlyForAMemberThatHasIt) {
  EXPECT_EQ(ExchangeStory().gives("a", "3.5.33").ends("a").later(1min).goes_back().gives("a", "3.5.4").mistakes(), 0U);
  EXPECT_EQ(ExchangeStory().gives("a", "3.5.33").ends("c").later(1min).goes_back().gives("c", "3.5.4").mistakes(), 1U);
}

TEST(OwnEtcdExchanges, TakeTheBrokenMemberBackSoon) {
  EXPECT_EQ(ExchangeStory().gives("a", "3.5.33").ends("a").later(1min).goes_back().gives("a", "3.5.4", 5min).mistakes(), 1U);
}

}  // namespace
}  // namespace skidpad::suites::upgrades
