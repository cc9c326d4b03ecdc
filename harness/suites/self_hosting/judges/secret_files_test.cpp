#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

TEST(SecretsPrivate, FailsForOneFileThatOthersCouldRead) {
  history::RunRecord record;
  EXPECT_EQ(testing::judged(guarantee::secrets_private, record).verdict, Verdict::not_applicable);
  history::Event look;
  look.kind = OpenSecrets::kind;
  look.subject = "control-plane-1";
  look.fields["files"] = Json::array();
  record.events.push_back(look);
  EXPECT_EQ(testing::judged(guarantee::secrets_private, record).verdict, Verdict::pass);
  look.fields["files"].push_back("/etc/kubernetes/pki/ca.key");
  record.events.insert(record.events.begin(), look);  // that it was mended later does not help
  EXPECT_EQ(testing::judged(guarantee::secrets_private, record).verdict, Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::self_hosting
