#include "harness/client/kubernetes/list_reader.hpp"

namespace skidpad::client {
namespace {

const ResourceType pods{"", "v1", "pods", "Pod", Scope::namespaced};

std::string answer(const std::string& version, const std::string& items) {
  return R"({"kind":"PodList","apiVersion":"v1","metadata":{"resourceVersion":")" + version + R"("},"items":[)" + items + "]}\n";
}

TEST(ListReader, KeepsObjectsWhoseTextIsTheSame) {
  ListReader reader;
  const std::string one = R"({"metadata":{"name":"a"}},{"metadata":{"name":"b"}})";
  const auto first = reader.read(pods, "/pods", answer("7", one));
  const auto second = reader.read(pods, "/pods", answer("8", one));
  ASSERT_TRUE(first && second);
  EXPECT_EQ(second.value().resource_version, "8");
  EXPECT_EQ(second.value().items, first.value().items) << "the same pointers";
  EXPECT_EQ((*second.value().items.at(1))["kind"], "Pod");

  const auto third = reader.read(pods, "/pods", answer("9", R"({"metadata":{"name":"a"}})"));
  ASSERT_TRUE(third);
  EXPECT_EQ(third.value().items.size(), 1);
  const auto elsewhere = reader.read(pods, "/other", answer("9", one));
  ASSERT_TRUE(elsewhere);
  EXPECT_EQ(elsewhere.value().items.size(), 2);
  EXPECT_EQ(reader.read(pods, "/pods", answer("10", "")).value().items.size(), 0);
}

TEST(ListReader, ReadsOnlyWhatChanged) {
  ListReader reader;
  const std::string a = R"({"metadata":{"name":"a","note":"a \" quote, a brace } and a backslash \\"}})",
                    b = R"({"metadata":{"name":"b"},"list":[{},[1]]})";
  const auto before = reader.read(pods, "/pods", answer("7", a + "," + b));
  const auto after =
      reader.read(pods, "/pods", answer("8", R"({"metadata":{"name":"new"}},)" + a + "," + R"({"metadata":{"name":"b"},"list":[]})"));
  ASSERT_TRUE(before && after);
  ASSERT_EQ(after.value().items.size(), 3);
  EXPECT_EQ((*after.value().items[0])["metadata"]["name"], "new");
  EXPECT_EQ(after.value().items[1], before.value().items[0]) << "the same pointer";
  EXPECT_EQ((*after.value().items[2])["list"].size(), 0);
}

TEST(ListReader, RefusesWhatIsNoList) {
  for (const std::string items : {"{},", ",{}", "{}{}", "{", R"({"a":"b})", R"({"a":"\)", "{]", R"({"a":1}],"more":[{})"}) {
    ListReader reader;
    const auto list = reader.read(pods, "/pods", answer("7", items));
    const bool is_json = bool(runtime::parse_json(answer("7", items)));
    EXPECT_EQ(bool(list), is_json) << items;
  }
}

TEST(ListReader, ReadsListsInAnyOrder) {
  ListReader reader;
  const std::string custom =
      R"({"apiVersion":"x/v1","items":[{"metadata":{"name":"a"}}],"kind":"L","metadata":{"resourceVersion":"5","continue":"c"}})";
  const std::string misleading = R"({"metadata":{"resourceVersion":"5","labels":{"items":[{"a":1}]}},"items":[{"metadata":{"name":"a"}}]})";
  for (const std::string& text : {custom, misleading, custom, misleading}) {
    const auto list = reader.read(pods, "/x", text);
    ASSERT_TRUE(list) << text;
    EXPECT_EQ(list.value().resource_version, "5");
    ASSERT_EQ(list.value().items.size(), 1) << text;
    EXPECT_EQ((*list.value().items.front())["metadata"]["name"], "a");
  }
  EXPECT_FALSE(reader.read(pods, "/x", R"({"metadata":{},"items":[{]})"));
}

}  // namespace
}  // namespace skidpad::client
