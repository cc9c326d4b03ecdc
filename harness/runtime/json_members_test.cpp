// The members of a JSON object, against the library's own, which keeps them in a std::map.
#include <gtest/gtest.h>

#include "harness/runtime/json.hpp"
#include "harness/runtime/random.hpp"
#include "harness/runtime/run_count_testing.hpp"

namespace skidpad::runtime {
namespace {

/// Many are equally long, begin alike, or are the beginning of another.
std::string draw_key(Random& random, std::uint64_t count) {
  const std::uint64_t number = random.below(count);
  const char* const beginnings[] = {"", "a", "\xc3\xa9", "a key that is too long to lie in its string "};
  return beginnings[number % 4] + (number < 4 ? "" : std::to_string(number / 4));
}

/// Unsorted, and with repeated keys.
std::string draw_text(Random& random, std::uint64_t keys) {
  std::string text = R"({"\u0061":0)";
  for (std::uint64_t left = random.below(keys); left > 0; --left) text += ",\"" + draw_key(random, keys) + "\":" + std::to_string(left);
  return text + "}";
}

template <class Object>
void change(Object& object, std::uint64_t how, const std::string& key, const std::string& other) {
  if (how < 3) object[key] = other;
  if (how == 3) object.emplace(key, other);
  if (how == 4 || how == 5) object.erase(key);
  if (how == 6 && object.contains(key)) object.erase(object.find(key), std::next(object.find(key)));
  if (how == 7) object = Object(object);
  if (how == 8) object.update({{key, 1}, {other, 2}});
  if (how == 9 && !object.empty()) object.erase(std::prev(object.end()));
}

TEST(JsonMembers, BehaveLikeThoseOfTheLibraryInSmallAndLargeObjects) {
  for (std::uint64_t seed = 1; seed <= run_count(12U, 200U, 200U); ++seed) {
    Random random(seed);
    const std::uint64_t keys = 6 << (seed % 6);
    const std::string text = draw_text(random, keys);
    Json ours = parse_json(text).value();
    nlohmann::json theirs = nlohmann::json::parse(text);
    for (int step = 0; step < 150; ++step) {
      ASSERT_EQ(ours.dump(), theirs.dump()) << "seed " << seed << ", step " << step;
      const std::string key = draw_key(random, keys), other = draw_key(random, keys);
      ASSERT_EQ(ours.contains(key), theirs.contains(key)) << "seed " << seed << ", step " << step;
      const Json ours_before = ours;
      const nlohmann::json theirs_before = theirs;
      const std::uint64_t how = random.below(10);
      change(ours, how, key, other);
      change(theirs, how, key, other);
      ASSERT_TRUE((ours <=> ours_before) == (theirs <=> theirs_before) && (ours == ours_before) == (theirs == theirs_before))
          << "seed " << seed << ", step " << step;
    }
    auto expected = theirs.rbegin();
    for (auto member = ours.rbegin(); member != ours.rend(); ++member, ++expected) {
      ASSERT_EQ(member.key(), expected.key()) << "seed " << seed;
    }
  }
}

TEST(JsonMembers, StayInTheirPlacesWhileOthersComeAndGo) {
  Json object = parse_json(R"({"a":1,"m":"read","z":3})").value();
  const auto read = object.find("m");
  const Json& added = object["n"] = "added";
  for (int number = 0; number < 100; ++number) object["l" + std::to_string(number)] = number;
  object.erase("a");
  object.erase("z");
  EXPECT_EQ(&*read, &object.at("m"));
  EXPECT_EQ(&*std::next(read), &added);
  EXPECT_EQ(std::prev(read).key(), "l99");
}

}  // namespace
}  // namespace skidpad::runtime
