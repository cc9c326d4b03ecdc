#include "harness/workload/data/store_protocol.hpp"

#include <gmock/gmock.h>

#include "harness/runtime/random.hpp"

namespace skidpad::workload::store_protocol_test {
namespace {

using runtime::ErrorCode;
using ::testing::HasSubstr;

TEST(StoreProtocol, FillsInOnlyItsOwnNames) {
  EXPECT_EQ(fill_in("x {value}{value} {pod}.db {ip} ${value} {other}", {.pod = {"db-0", "10.0.0.1"}, .value = 7}),
            "x 77 db-0.db 10.0.0.1 ${value} {other}");
}

TEST(StoreProtocol, ReadsValuesHoweverTheyAreSeparated) {
  const std::string separators[] = {"\n", "\r\n", " ", ", ", "\",\"", "]\n[", "\t"};
  runtime::Random random(1);
  for (int round = 0; round < 1000; ++round) {
    std::vector<std::int64_t> values(random.below(20));
    std::string output = random.below(2) == 0 ? "" : "[";
    for (std::int64_t& value : values) {
      value = std::int64_t(random.below(1'000'000)) - 5;
      output += std::to_string(value) + separators[random.below(std::size(separators))];
    }
    ASSERT_EQ(parse_printed_values(output).value(), values) << output;
    ASSERT_FALSE(parse_printed_values(output + "(3 rows)")) << output;
  }
}

TEST(StoreProtocol, QuotesTheLineThatIsNoValue) {
  EXPECT_THAT(parse_printed_values("1\nLOADING the dataset\n2\n").error().message, HasSubstr("`LOADING the dataset`"));
  for (const char* output : {"1.5", "1) 2", "99999999999999999999", "0x10"}) EXPECT_FALSE(parse_printed_values(output)) << output;
}

TEST(StoreProtocol, TakesOnlyAWholeAnswerForAnAcknowledgement) {
  const std::tuple<StoreOperation, const char*, std::optional<ErrorCode>> cases[] = {
      {StoreOperation::add, R"({"ok": true})", std::nullopt},
      {StoreOperation::add, R"({"ok": "true"})", ErrorCode::corrupt},
      {StoreOperation::add, R"(true)", ErrorCode::corrupt},
      {StoreOperation::add, R"({"op": "add", "value": 1})", ErrorCode::corrupt},
      {StoreOperation::add, R"({"ok": false})", ErrorCode::unavailable},
      {StoreOperation::add, R"({"ok": false, "no_effect": true})", ErrorCode::refused},
      {StoreOperation::read_all, R"({"ok": true, "values": [1, "2"]})", std::nullopt},
      {StoreOperation::read_all, R"({"ok": true})", ErrorCode::corrupt},
      {StoreOperation::read_all, R"({"ok": true, "values": [1.5]})", ErrorCode::corrupt},
      {StoreOperation::read, R"({"ok": true, "value": null})", std::nullopt},
      {StoreOperation::read, R"({"ok": true})", ErrorCode::corrupt},
      {StoreOperation::cas, R"({"ok": true})", ErrorCode::corrupt},
      {StoreOperation::cas, R"({"ok": true, "applied": false})", std::nullopt},
  };
  for (const auto& [operation, line, expected] : cases) {
    const auto answer = parse_answer_line(line, operation);
    EXPECT_EQ(answer ? std::nullopt : std::optional(answer.error().code), expected) << line;
  }
}

}  // namespace
}  // namespace skidpad::workload::store_protocol_test
