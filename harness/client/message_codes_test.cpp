#include "harness/client/message_codes.hpp"

#include <gtest/gtest.h>

namespace skidpad::client::message_code {

TEST(MessageCodes, AreFoundInWhatTheFirstReleaseWrote) {
  const std::pair<Code, const char*> messages[] = {
      {given_up(), "Given up: worker-1 was replaced in vain 3 times in a row"},
      {never_joined(), "worker-1-r1 has not become Ready within 10m0s"},
      {about_machine("worker-1-r1"), "Machine worker-1-r1 was created to replace it"},
      {about_member("data-1"), "Member data-1 votes from now on"},
      {not_a_member(), "Pod of member b deleted (E10: it is no member of the cluster)"},
      {recovery_step("Restore"), "Recovery r1: Restore"},
      {audited(removing_verb, "a"), "removing a (replacement 1): Requested: 3, Created: 3, Unhealthy: 2, Bad: 0, Incomplete: 0"},
      {needs_administrator(), "A person has to decide: the way back to v1.32.0 does not get on"},
      {trigger_missed(), "node_not_ready did not come by the deadline of 10m"}};
  for (const auto& own : messages) {
    for (const auto& other : messages) EXPECT_EQ(own.first.is_in(other.second), &own == &other) << own.first.text << ": " << other.second;
  }
}

TEST(MessageCodes, DoNotMistakeANameForALongerOne) {
  EXPECT_FALSE(about_member("data-1").is_in("Member data-10 removed"));
  EXPECT_FALSE(about_machine("worker-1").is_in("Machine worker-1-r1 was created to replace it"));
}

}  // namespace skidpad::client::message_code
