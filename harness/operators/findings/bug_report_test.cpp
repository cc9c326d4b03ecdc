#include "harness/operators/findings/bug_report.hpp"

#include <gtest/gtest.h>

namespace skidpad::operators::bug_report_test {

TEST(BugReport, ALongTitleLosesTheGroupBeforeTheField) {
  const std::string object = "databaseclusters.storage.example.com default/minimal-cluster";
  EXPECT_EQ(short_title(object + " is absent"), object + " is absent");
  EXPECT_EQ(short_title(object + ": status.conditions[ready].lastTransitionTime is absent, undisturbed <time>"),
            "databaseclusters default/minimal-cluster: status.conditions[ready].lastTransitionTime is absent, ...");
}

}  // namespace skidpad::operators::bug_report_test
