#include "controllers/reboot_coordinator/rules.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/random.hpp"

namespace skidpad::controllers::reboot_coordinator {
namespace {

using namespace std::chrono_literals;

Json requesting_node(const std::string& annotation, const std::string& value) {
  Json node;
  node["status"]["conditions"] = Json::array({{{"type", "Ready"}, {"status", "True"}}});
  node["metadata"]["annotations"][annotations::needed] = "true";
  node["metadata"]["annotations"][annotation] = value;
  return node;
}

TEST(RebootWindow, IsOpenFromItsStartForItsLengthOnAnyDay) {
  runtime::Random random(1);
  for (int round = 0; round < 500; ++round) {
    const runtime::WallTime start(std::chrono::seconds(86'400 + random.below(2'000'000'000)));
    const std::chrono::seconds length(1 + random.below(86'399));
    const std::string text = runtime::format_rfc3339(start).substr(11, 8) + "/" + runtime::format_go_duration(length);
    const Window window = parse_window(text).value();
    EXPECT_TRUE(window.contains(start) && window.contains(start + 24h + length - 1s)) << text;
    EXPECT_FALSE(window.contains(start - 1s) || window.contains(start + length)) << text;
  }
}

TEST(RebootWindow, RefusesOtherTexts) {
  for (const char* text :
       {"", "22:30", "22:30/", "2:30/1h", "24:00/1h", "22:60/1h", "-1:30/1h", "22:30/0s", "22:30/-1h", "22:30/25h", "22:30/4"}) {
    EXPECT_FALSE(parse_window(text)) << text;
  }
}

TEST(RebootRules, HoldANodeUnlessAllAllowIt) {
  const auto why = [](const char* annotation, const char* value, runtime::Duration now) {
    return why_held(requesting_node(annotation, value), {2h, 1h}, runtime::WallTime(now));
  };
  EXPECT_EQ(why(annotations::paused, "false", 2h), "");
  EXPECT_EQ(why(annotations::paused, "false", 3h), "the window is closed");
  EXPECT_EQ(why(annotations::paused, "yes", 2h), "the node is paused");
  EXPECT_EQ(why(annotations::needed, "false", 2h), "no reboot is requested");
  EXPECT_EQ(why(annotations::window, "23:00/5h", 3h), "");
  EXPECT_NE(why(annotations::window, "tonight", 2h), "");
}

TEST(RebootRules, PassACheckOnlyWhenItIsTrue) {
  const std::string check = "before-reboot.skidpad.dev/backup";
  EXPECT_EQ(failing_check(requesting_node(check, "true"), annotations::before_checks), "");
  EXPECT_EQ(failing_check(requesting_node(check, ""), annotations::before_checks), check);
  EXPECT_EQ(failing_check(requesting_node(check, "false"), annotations::after_checks), "");
}

TEST(RebootRules, LeaveEtcdAQuorumAndAllOtherMembers) {
  EXPECT_EQ(why_etcd_needs("a", {"a", "b", "c"}, 3), "");
  EXPECT_EQ(why_etcd_needs("a", {"b", "c"}, 3), "");
  EXPECT_NE(why_etcd_needs("a", {"a"}, 1), "");
  EXPECT_NE(why_etcd_needs("a", {"a", "b"}, 2), "");
  EXPECT_NE(why_etcd_needs("a", {"a", "b"}, 3), "");
  EXPECT_NE(why_etcd_needs("a", {"a", "b", "c", "d"}, 5), "");
}

}  // namespace

}  // namespace skidpad::controllers::reboot_coordinator
