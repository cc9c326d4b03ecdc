#include "harness/history/fault_effects.hpp"

#include <gtest/gtest.h>

#include "harness/history/record.hpp"

namespace skidpad::history {
namespace {

Event injected(Json fields) {
  Event event;
  event.kind = event_kind::fault_injected;
  event.fields = std::move(fields);
  return event;
}

TEST(FaultEffects, ComeBackFromTheirWords) {
  for (unsigned number = 0; number <= static_cast<unsigned>(Effect::backup_damaged); ++number) {
    const Effects one{static_cast<Effect>(number)};
    const std::vector<std::string> words = one.words();
    ASSERT_EQ(words.size(), 1u);
    EXPECT_EQ(Effects::of_words(words), one) << words.front();
  }
}

TEST(FaultEffects, AreThoseRecordedAndNotThoseOfTheKind) {
  const Effects effects = effects_of(injected({{"fault_kind", "power_off"}, {"effects", {"disk_lost", "a_later_word"}}}));
  EXPECT_EQ(effects, Effects{Effect::disk_lost});
  EXPECT_EQ(effects_of(injected({{"fault_kind", "power_off"}, {"effects", Json::array()}})), Effects());
}

TEST(FaultEffects, OfARunWithoutThemFollowFromItsKinds) {
  EXPECT_TRUE(effects_of(injected({{"fault_kind", "destroy_machine"}})).has(Effect::machine_gone));
  EXPECT_TRUE(effects_of(injected({{"fault_kind", "kill_process"}, {"process", "etcd"}})).has(Effect::member_hit));
  EXPECT_FALSE(effects_of(injected({{"fault_kind", "kill_process"}, {"process", "kubelet"}})).has(Effect::node_silent));
  EXPECT_TRUE(effects_of(injected({{"fault_kind", "stop_process"}, {"process", "kubelet"}})).has(Effect::node_silent));
  EXPECT_FALSE(effects_of(injected({{"fault_kind", "delete_node"}})).has(Effect::member_hit));
}

}  // namespace
}  // namespace skidpad::history
