#include "reports/own_controllers.hpp"

#include <gtest/gtest.h>

#include "harness/check/testing/calls.hpp"
#include "harness/history/object_events.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::reports::own_controllers_test {

using namespace std::chrono_literals;
using namespace check::call_samples;

TEST(OwnControllersReport, ShowsWritesLogsAndAdjustmentsEscapedAndBounded) {
  suites::waiver_cases::Timeline run{.end = 100s};
  frame_calls(run, {50s, 100s}, {.writes_per_second = 7});
  repeat_call(run, {1s, 99s}, 2s, renewal("<i>"));
  repeat_call(run, {2s, 99s}, 20ms, patch("<i>"));
  for (int pod = 0; pod < 100; ++pod) run.add(5s, "op", lease_read("pod-" + std::to_string(pod), "<i>"));
  run.add(99s, "Database/shop/orders",
          history::StuckObject{.group = "example.com", .resource = "databases", .namespace_name = "shop", .name = "orders"});
  const history::RunRecord record = run.finished();
  const check::Judgement judgement = check::judge(record);
  const Presentation shown{
      .controller_logs = {{"logs/op/<i>_manager.previous.log", {"panic: <i>\x1b[2J"}}, {"logs/op/pod-1_manager.log", {"a follower"}}}};
  const std::string html = report_html(record, judgement, shown), junit = junit_xml(record, judgement, shown);
  for (const std::string& text : {html, junit, terminal_table(record, judgement, shown, Colour::none)}) {
    for (const char* part :
         {"last writes to Database/shop/orders", "patch databases/status shop/orders: 200", "panic: ", "writes_per_second 7"}) {
      EXPECT_NE(text.find(part), std::string::npos) << part;
    }
    for (const char* part : {"\x1b", "a follower", "none by your controllers"}) EXPECT_EQ(text.find(part), std::string::npos) << part;
  }
  EXPECT_EQ((html + junit).find("<i>"), std::string::npos);
  EXPECT_NE(html.find("&lt;i&gt; holds the Lease"), std::string::npos);
  EXPECT_NE(html.find("other pods"), std::string::npos);
  EXPECT_LT(html.size(), 120'000U);
}

}  // namespace skidpad::reports::own_controllers_test
