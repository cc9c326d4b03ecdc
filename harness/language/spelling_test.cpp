#include "harness/language/spelling.hpp"

#include <gtest/gtest.h>

namespace skidpad::language {
namespace {

template <class T>
std::string read_as(const Parsed<T>& parsed) {
  if (!parsed.value) return parsed.wrong.empty() ? "?" : parsed.wrong;
  if constexpr (std::is_integral_v<T>) return std::to_string(*parsed.value);
  else return to_text(*parsed.value);
}

TEST(GuessTimeSpan, UnderstandsWhatMeansOneThing) {
  const std::pair<const char*, const char*> cases[] = {
      {"30 s", "30s"},
      {" 30S ", "30s"},
      {"1.5m", "1m30s"},
      {"1 min 30 sec", "1m30s"},
      {"2 Hours", "2h"},
      {"90d", "\"90d\" is longer than 999h"},
      {"7 days", "168h"},
      {"05s", "5s"},
      {"0.5ms", "500us"},
      {"250 µs", "250us"},
      {"“30s”", "30s"},
      {"3x Floor", "3x floor"},
      {"3xfloor", "3x floor"},
      {"3 * floor", "3x floor"},
      {"1.5 × floor+10s", "1.5x floor + 10s"},
      {"floor + 1 min", "1x floor + 1m"},
      {"3x nodeMonitorGracePeriod", "3x node_monitor_grace_period"},
      {"30", "\"30\" has no unit"},
      {"1m 30", "\"1m 30\" has no unit"},
      {"1M", "?"},
      {"1 000s", "?"},
      {"1,5m", "?"},
      {"30s 1m", "?"},
      {"30s30s", "?"},
      {"0.0000001s", "?"},
      {"0.3us", "?"},
      {"3x", "?"},
      {"0x floor", "?"},
      {"1000x floor", "?"},
      {"99999999999s", "?"},
      {"999999999h", "\"999999999h\" is longer than 999h"},
      {"999h + 1h", "\"1000h\" is out of range"},
      {"soon", "?"},
      {"", "?"},
      {"+", "?"},
  };
  for (const auto& [text, expected] : cases) EXPECT_EQ(read_as(guess_time_span(text)), expected) << text;
}

TEST(GuessRatio, UnderstandsSpacesAndZeros) {
  for (const auto& [text, expected] : {std::pair{"5 %", "5%"},
                                       {" 5%", "5%"},
                                       {"1 / 20", "5%"},
                                       {"05%", "5%"},
                                       {".5%", "1/200"},
                                       {"0.05%", "1/2000"},
                                       {"0.05", "?"},
                                       {"1 000%", "?"},
                                       {"5", "?"},
                                       {"%", "?"}}) {
    EXPECT_EQ(read_as(guess_ratio(text)), expected) << text;
  }
}

TEST(GuessCount, LeavesWhatTwoReadersReadDifferently) {
  for (const auto& [text, expected] : {std::pair{" 3 ", "3"},
                                       {"+3", "3"},
                                       {"3.0", "3"},
                                       {"1_000", "1000"},
                                       {"1,000", "?"},
                                       {"030", "?"},
                                       {"1_0", "?"},
                                       {"3.5", "?"},
                                       {"3.", "?"},
                                       {"-3", "?"},
                                       {"0x3", "?"},
                                       {"", "?"},
                                       {"_000", "?"}}) {
    EXPECT_EQ(read_as(guess_count(text)), expected) << text;
  }
}

TEST(GuessTarget, IgnoresCaseAndHowWordsAreJoined) {
  for (const auto& [text, expected] : {std::pair{"One_Worker", "one_worker"},
                                       {"one-worker", "one_worker"},
                                       {"2 workers", "2_workers"},
                                       {"etcdLeader", "etcd_leader"},
                                       {"Worker-0", "worker_0"},
                                       {"workers", "?"},
                                       {"one_worker?", "?"}}) {
    EXPECT_EQ(read_as(guess_target(text)), expected) << text;
  }
}

TEST(GuessTruth, KnowsTheWordsOfYaml) {
  for (const char* yes : {"true", "True", "TRUE", "yes", "Yes", "on", "Y", " true "}) EXPECT_EQ(guess_truth(yes), true) << yes;
  for (const char* no : {"false", "False", "no", "No", "off", "OFF", "n"}) EXPECT_EQ(guess_truth(no), false) << no;
  for (const char* neither : {"1", "0", "", "enabled", "nope"}) EXPECT_EQ(guess_truth(neither), std::nullopt) << neither;
}

TEST(GuessWord, IgnoresCaseAndHowWordsAreJoined) {
  const std::string_view known[] = {"power_off", "a_b", "ab"};
  for (const char* text : {"Power-Off", "powerOff", "POWER OFF", " “power_off” "}) EXPECT_EQ(guess_word(text, known), "power_off") << text;
  const std::string_view triggers[] = {"node_healer:machine_created"};
  EXPECT_EQ(guess_word("“Node-Healer:MachineCreated”", triggers), triggers[0]);
  for (const char* text : {"A-B", "", "power.off", "power"}) EXPECT_EQ(guess_word(text, known), "") << text;
}

}  // namespace
}  // namespace skidpad::language
