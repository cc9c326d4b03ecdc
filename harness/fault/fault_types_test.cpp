#include <gtest/gtest.h>

#include <set>

#include "harness/fault/fault_type.hpp"
#include "harness/fault/processes.hpp"

namespace skidpad::fault {
namespace {

TEST(FaultTypes, DescribeThemselvesWholeAndOnce) {
  const std::set<std::string_view> common{"kind", "name", "at", "after", "when", "target", "process", "from", "during", "duration"};
  std::set<std::string_view> words;
  for (const FaultType& type : fault_types()) {
    SCOPED_TRACE(type.word);
    EXPECT_TRUE(words.insert(type.word).second);
    EXPECT_EQ(find_fault_type(type.word), &type);
    EXPECT_FALSE(type.about.empty());
    EXPECT_FALSE(type.witness.empty());
    EXPECT_EQ(type.make == nullptr, type.is_step);
    EXPECT_EQ(type.touches.empty(), type.touches_how.empty());
    EXPECT_EQ(type.needs_our.empty(), type.needs_our_because.empty());
    std::set<std::string_view> keys = common;
    for (const Key& key : type.keys) EXPECT_TRUE(keys.insert(key.name).second) << key.name;
  }
  EXPECT_GT(words.size(), 20u);
  EXPECT_EQ(find_fault_type("power_of"), nullptr);
}

// What older runs lack of the effects follows from the kinds: that must not give a fault an effect that it does not have today.
TEST(FaultTypes, HaveTheEffectsThatOlderRunsAreReadWith) {
  std::size_t compared = 0;
  for (const FaultType& type : fault_types()) {
    if (history::effects_of_kind(type.word, "") == history::Effects()) continue;  // does nothing to the cluster, or came later
    for (const ProcessType& process : process_types()) {
      const std::string_view hit = type.takes_process ? process.word : "";
      history::Effects both = history::effects_of_kind(type.word, hit);
      both.add(effects_of(type, hit));
      EXPECT_EQ(effects_of(type, hit).words(), both.words()) << type.word << " " << hit;
      ++compared;
    }
  }
  EXPECT_GT(compared, 100u);
}

TEST(Processes, AreProgramsWithHyphens) {
  EXPECT_EQ(program_of("kube_controller_manager"), "kube-controller-manager");
  EXPECT_EQ(find_process("kubelet")->runs_on, std::nullopt);
  EXPECT_EQ(find_process("kubelets"), nullptr);
}

}  // namespace
}  // namespace skidpad::fault
