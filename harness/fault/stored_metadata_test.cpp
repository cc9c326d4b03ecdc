#include "harness/fault/stored_metadata.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/protobuf.hpp"

namespace skidpad::fault {
namespace {

using namespace std::string_literals;

std::string field(int number, const std::string& bytes) {
  std::string out;
  runtime::put_bytes(out, number, bytes);
  return out;
}

std::string stored_pod(const std::string& metadata) {
  return "k8s\0"s + field(1, field(1, "v1") + field(2, "Pod")) + field(2, field(1, metadata) + field(2, ""));
}

TEST(StoredMetadata, IsTheSameOfJsonAndOfProtobuf) {
  const std::string metadata = field(1, "web") + field(5, "u-1") + field(11, field(1, "app") + field(2, "web")) +
                               field(12, field(1, "note") + field(2, "deletionTimestamp"));
  StoredMetadata expected{false, {"app"}, {"note"}};
  EXPECT_EQ(stored_metadata(stored_pod(metadata)), expected);
  EXPECT_EQ(stored_metadata(R"({"metadata":{"uid":"u-1","labels":{"app":"web"},"annotations":{"note":"deletionTimestamp"}}})"), expected);
  expected.is_deleting = true;
  EXPECT_EQ(stored_metadata(stored_pod(metadata + field(9, "\x08\x01"))), expected);
  EXPECT_EQ(
      stored_metadata(
          R"({"metadata":{"uid":"u-1","deletionTimestamp":"2026-01-01T00:00:00Z","labels":{"app":"web"},"annotations":{"note":""}}})"),
      expected);
}

TEST(StoredMetadata, IsEmptyOfWhatCannotBeRead) {
  for (const std::string& value : {""s, "k8s:enc:aescbc:v1:key:\x01\x02"s, "k8s\0\x12\x7f"s}) {
    EXPECT_EQ(stored_metadata(value), StoredMetadata());
  }
}

}  // namespace
}  // namespace skidpad::fault
