#include "harness/check/history_file.hpp"

#include <gtest/gtest.h>

#include "harness/check/edn.hpp"
#include "harness/runtime/random.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::check {
namespace {

std::string error_of(const std::string& text) {
  try {
    const HistoryFile history = read_history_file(text, "h");
    return "read " + std::to_string(history.operations.size()) + " operations";
  } catch (const UsageError& error) {
    return error.what();
  }
}

std::string verdict_of(const std::string& text) {
  const LinearizabilityResult result = check_history(read_history_file(text, "h"));
  return std::string(name(result.verdict)) + ": " + result.reason;
}

TEST(HistoryFile, TakesEventsAsJepsenWritesThem) {
  const std::string map_per_line = R"(; a register, and what the nemesis did to it
{:type :invoke, :f :write, :value 1, :process 0, :time 1000, :index 0}
{:type :ok, :f :write, :value 1, :process 0, :time 2000, :index 1}
{:type :invoke, :f :read, :value nil, :process 1, :time 3000, :index 2}
{:type :info, :f :start-partition, :value nil, :process :nemesis, :time 3100, :index 3}
{:type :ok, :f :read, :value 0, :process 1, :time 4000, :index 4}
)";
  EXPECT_EQ(verdict_of(map_per_line), "fail: no order explains process 1 get saw \"0\" (ok, line 4 to line 6)");

  const std::string one_list = R"([{:process 4, :type :invoke, :f :write, :value 2}
 {:process 4, :type :fail, :f :write, :value 2}
 {:process 5, :type :invoke, :f :read, :value nil} #jepsen.history.Op{:process 5, :type :ok, :f :read, :value 2}])";
  EXPECT_EQ(verdict_of(one_list), "fail: no order explains process 5 get saw \"2\" (ok, line 3 to line 3)");

  const std::string json =
      R"([{"process":4,"type":"invoke","f":"write","value":2}, {"process": "4", "type" : "ok", "f": "write", "value": 2},
    {"process": 5, "type": "invoke", "f": "read", "value": null}, {"process": 5, "type": "ok", "f": "read", "value": 2}])";
  EXPECT_TRUE(verdict_of(json).starts_with("pass: ")) << verdict_of(json);

  const std::string by_hand =
      "// exported\n{\"process\": 1, \"type\": \" INVOKE \", \"f\": \"Write\", \"value\": 2}\n{\"process\": 1, \"type\": \"Ok\", \"f\": "
      "\"write\", \"value\": 2}";
  EXPECT_TRUE(verdict_of(by_hand).starts_with("pass: 1 operations")) << verdict_of(by_hand);

  const std::string whole_log = R"(2024-05-01 10:00:00,123{GMT}	INFO	[jepsen test runner] jepsen.core: Running test
2024-05-01 10:00:01,123{GMT}	INFO	[jepsen worker 0] jepsen.util: 0	:invoke	:write	3
2024-05-01 10:00:01,125{GMT}	INFO	[jepsen nemesis] jepsen.util: :nemesis	:info	:start	nil
2024-05-01 10:00:01,223{GMT}	INFO	[jepsen worker 0] jepsen.util: 0	:ok	:write	3
)";
  EXPECT_TRUE(verdict_of(whole_log).starts_with("pass: 1 operations")) << verdict_of(whole_log);
}

TEST(HistoryFile, KeepsRegistersOfIndependentKeysApart) {
  const std::string history = R"({:type :invoke, :f :write, :value [12 1], :process 0}
{:type :invoke, :f :write, :value [13 5], :process 1}
{:type :ok, :f :write, :value [12 1], :process 0}
{:type :info, :f :write, :value [13 5], :process 1, :error :timeout}
{:type :invoke, :f :cas, :value [12 [1 3]], :process 0}
{:type :ok, :f :cas, :value [12 [1 3]], :process 0}
{:type :invoke, :f :read, :value [12 nil], :process 2}
)";
  EXPECT_TRUE(verdict_of(history + "{:type :ok, :f :read, :value [12 3], :process 2}").starts_with("pass: ")) << verdict_of(history);
  EXPECT_TRUE(verdict_of(history + "{:type :ok, :f :read, :value [12 5], :process 2}").starts_with("fail: key \"12\""));
  EXPECT_EQ(error_of(history + "{:type :ok, :f :read, :value [13 5], :process 2}"),
            "h:8: value: '[13 5]' is not of the key 12 that was asked for");
  EXPECT_EQ(error_of(history + "{:type :invoke, :f :read, :value nil, :process 3}"),
            "h:8: value: 'nil' has no key, unlike those before it; expected [key value] everywhere or nowhere");
}

TEST(HistoryFile, TakesAFailedCasForOneWithoutEffectAndSaysSoWhereItMatters) {
  const std::string text =
      "- 3\t:invoke\t:write\t7\n- 3\t:ok\t:write\t7\n- 1\t:invoke\t:cas\t[7 9]\n- 1\t:fail\t:cas\t[7 9]\n- 2\t:invoke\t:read\tnil\n- "
      "2\t:ok\t:read\t7\n";
  const HistoryFile history = read_history_file(text, "h");
  const LinearizabilityResult careful = check_history(history);
  EXPECT_EQ(careful.verdict, Verdict::pass);
  EXPECT_NE(careful.reason.find("(--failed-cas=mismatch)"), std::string::npos) << careful.reason;
  EXPECT_EQ(check_history(history, FailedCas::mismatch).verdict, Verdict::fail);

  const HistoryFile matters_not = read_history_file("- 1 :invoke :cas [7 9]\n- 1 :fail :cas [7 9]\n", "h");
  EXPECT_EQ(check_history(matters_not).reason.find("--failed-cas"), std::string::npos);
  EXPECT_EQ(check_history(matters_not, FailedCas::mismatch).verdict, Verdict::pass);
}

TEST(HistoryFile, OwnFormKeepsALastLineWithoutItsNewline) {
  const std::string write = R"({"call":1,"return":2,"client":"c","op":"put","key":"k","value":"1","outcome":"ok"})";
  const std::string stale = R"({"call":3,"return":4,"client":"c","op":"get","key":"k","observed":"0","outcome":"ok"})";
  EXPECT_TRUE(verdict_of(write + "\n" + stale + "\n").starts_with("fail: "));
  EXPECT_TRUE(verdict_of("\n" + write + "\n \n" + stale + "\n\n").starts_with("fail: "));
  EXPECT_TRUE(verdict_of(write + "\r\n" + stale).starts_with("fail: ")) << "the stale read is the last line";
  EXPECT_TRUE(verdict_of(write + "\n" + stale.substr(0, 30)).starts_with("pass: ")) << "a recorder was killed";
}

TEST(HistoryFile, NamesWhatIsWrongAndWhere) {
  const std::pair<std::string, const char*> cases[] = {
      {"{:process 1 :type :invoke :f :read", "h:1: document: has a value that begins here and does not end; expected }"},
      {"[{:process 1 :type :invoke :f :read}\n", "h:2: document: ends before its list does; expected ]"},
      {"{:process 1 :type}", "h:1: document: has a key without a value"},
      {"\n{:process 1 :type \"ok}", "h:2: document: has a text that begins here and does not end; expected \""},
      {"{:process 1} ]", "h:1: operation: '' is unknown; expected read, write or cas"},
      {"{:f :get :process 1 :type :invoke}", "h:1: key: is missing"},
      {"{:f :write :process 1 :type :invoke}", "h:1: value: is missing"},
      {"{:f :cas :process 1 :type :invoke :value 3}", "h:1: value: '3' is none of a cas; expected [old new]"},
      {"{:f :txn :process 1 :type :invoke :value [[:r 1 nil]]}", "h:1: operation: 'txn' is unknown; expected read, write or cas"},
      {"{:f :read :process 1 :type :invoke}\n7", "h:2: document: '7' is not an event; expected a map with :process, :type, :f and :value"},
      {"{:f :read :process 1 :type :invoke}\n\"a\nb\"",
       "h:2: document: 'a?b' is not an event; expected a map with :process, :type, :f and :value"},
      {R"({"call":1,"client":"a","workload":"w","op":"data_get","outcome":"ok","return":2})",
       "h:1: op: data_get is judged with the rest of its run; expected the run's directory"},
      {"{:a #_ 1}", "h:1: document: discards a value with #_; expected a history without it"},
      {"{:a " + std::string(1'000'000, '['), "h:1: document: is nested too deep; expected at most 100 levels"},
      {std::string(1'000'000, '[') + "{", "h:1: document: is nested too deep; expected at most 100 levels"},
  };
  for (const auto& [text, expected] : cases) EXPECT_EQ(error_of(text), expected) << text.substr(0, 80);
}

// Goal: one history reads as the same operations however it is written down, and damage gives operations or one line.
// Method: seeded histories of a register, written as a log, as maps, as one list, as JSON, and saved as editors do; then bytes change.
TEST(HistoryFile, ReadsAlikeInEveryForm) {
  runtime::Random random(20'261'222);
  for (int round = 0; round < 300; ++round) {
    std::string log, maps, json;
    std::vector<std::string> open(4);
    for (int event = 0; event < 30; ++event) {
      const std::size_t process = random.below(open.size());
      std::string type = "invoke";
      if (open[process].empty()) open[process] = random.below(2) == 0 ? "read" : "write";
      else type = std::vector<std::string>{"ok", "fail", "info"}[random.below(3)];
      const std::string name = open[process], value = name == "read" && type != "ok" ? "nil" : std::to_string(random.below(5)),
                        number = std::to_string(process);
      log += "INFO  jepsen.util - " + number + "\t:" + type + "\t:" + name + "\t" + value + "\n";
      maps += "{:process " + number + ", :type :" + type + ", :f :" + name + ", :value " + value + "}\n";
      json += std::string(json.empty() ? "" : ",\n") + R"({"process":)" + number + R"(,"type":")" + type + R"(","f":")" + name +
              R"(","value":)" + (value == "nil" ? "null" : value) + "}";
      if (type != "invoke") open[process].clear();
    }
    std::string utf16 = "\xFF\xFE";
    for (const char c : maps) utf16 += {c, '\0'};
    const HistoryFile expected = read_history_file(log, "h");
    ASSERT_GT(expected.operations.size(), 5u);
    for (const std::string& text : {maps, "(" + maps + ")", "[" + json + "]", "\xEF\xBB\xBF\n" + json, utf16}) {
      const HistoryFile history = read_history_file(text, "h");
      ASSERT_EQ(history.operations.size(), expected.operations.size()) << text;
      for (std::size_t i = 0; i < history.operations.size(); ++i) {
        const auto &one = history.operations[i], &other = expected.operations[i];
        EXPECT_EQ(std::tie(one.client, one.operation, one.value, one.observed, one.outcome),
                  std::tie(other.client, other.operation, other.value, other.observed, other.outcome))
            << text;
      }
      EXPECT_EQ(check_history(history).verdict, check_history(expected).verdict);
      std::string damaged = text;
      for (int edit = 0; edit < 3; ++edit) damaged[random.below(damaged.size())] = static_cast<char>(random.below(256));
      const std::string said = error_of(damaged.substr(0, random.below(damaged.size())));
      EXPECT_TRUE(said.starts_with("read ") || said.starts_with("h:")) << said;
      EXPECT_EQ(said.find('\n'), std::string::npos) << said;
    }
  }
}

TEST(HistoryFile, RefusesAWriteWithoutItsValue) {
  for (const std::string name : {"put", "append", "cas"}) {
    const std::string said = error_of(R"({"call":1,"return":2,"client":"c","key":"k","outcome":"ok","op":")" + name + "\"}\n");
    EXPECT_TRUE(said.starts_with("h:1: value: missing")) << said;
  }
}

}  // namespace
}  // namespace skidpad::check
