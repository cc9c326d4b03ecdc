#include "harness/runtime/plain_text.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/random.hpp"

namespace skidpad::runtime {
namespace {

using namespace std::string_literals;

std::string plain(std::string bytes) {
  const auto bad = make_plain_text(bytes);
  return bad ? "bad: " + to_text(*bad) : bytes;
}

std::string utf16(const std::u16string& text, bool little) {
  std::string bytes;
  for (const char16_t unit : text) {
    const char high = static_cast<char>(unit >> 8), low = static_cast<char>(unit & 255);
    bytes += little ? low : high;
    bytes += little ? high : low;
  }
  return bytes;
}

TEST(PlainText, IsTheSameHoweverItWasSaved) {
  const struct {
    const char* name;
    std::string bytes;
  } cases[] = {
      {"as it is", "# ü€😀\na: 1\n"},
      {"byte order mark", "\xEF\xBB\xBF# ü€😀\na: 1\n"},
      {"two marks", "\xEF\xBB\xBF\xEF\xBB\xBF# ü€😀\na: 1\n"},
      {"Windows line ends", "# ü€😀\r\na: 1\r\n"},
      {"old Macintosh line ends", "# ü€😀\ra: 1\r"},
      {"UTF-16 of Windows", utf16(u"\uFEFF# ü€😀\r\na: 1\r\n", true)},
      {"UTF-16, big end first", utf16(u"\uFEFF# ü€😀\na: 1\n", false)},
      {"UTF-16 without a mark", utf16(u"# ü€😀\na: 1\n", true)},
      {"UTF-16 without a mark, big end first", utf16(u"# ü€😀\na: 1\n", false)},
  };
  for (const auto& [name, bytes] : cases) EXPECT_EQ(plain(bytes), "# ü€😀\na: 1\n") << name;
}

TEST(PlainText, LosesTheFenceOfMarkdownAndKeepsItsLines) {
  EXPECT_EQ(plain("```yaml\na: 1\n```\n"), "       \na: 1\n   \n");
  EXPECT_EQ(plain("\n```\r\na: ```\r\n"), "\n   \na: ```\n");
  EXPECT_EQ(plain("```"), "   ");
  EXPECT_EQ(plain("a\n```\n"), "a\n```\n");
}

TEST(PlainText, LosesTheColoursOfATerminal) {
  EXPECT_EQ(plain("\x1B[1;32ma:\x1B[0m 1\n\x1B[K"), "a: 1\n");
  EXPECT_EQ(plain("a\x1B[31"), "a");
}

TEST(PlainText, HoldsOneWordHoweverItWasWritten) {
  for (const std::string& bytes : {"abc"s, "abc\n"s, "\r\n abc \t\r\n"s,
                                   "\xEF\xBB\xBF"
                                   "abc\n"s,
                                   utf16(u"\uFEFFabc\r\n", true)}) {
    EXPECT_EQ(word_of(bytes), "abc");
  }
  EXPECT_EQ(word_of(" \n"), "");
}

TEST(PlainText, SaysWhereBytesAreNone) {
  EXPECT_EQ(plain(utf16(u"a\nbc", true) + "\x3D\xD8"),
            "bad: line 2, column 3: has half a UTF-16 character; expected a file saved as UTF-8");
  EXPECT_EQ(plain("\xFF\xFE\x3D\xD8"s + "a\0"s), "bad: line 1, column 1: has half a UTF-16 character; expected a file saved as UTF-8");
  EXPECT_EQ(plain(utf16(u"a\nbc", true) + "d"), "bad: line 2, column 3: ends within a UTF-16 character; expected a file saved as UTF-8");
  for (const std::string& utf32 : {"\xFF\xFE\0\0a\0\0\0"s, "\0\0\xFE\xFF\0\0\0a"s, "a\0\0\0"s, "\0\0\0a"s}) {
    EXPECT_EQ(plain(utf32), "bad: line 1, column 1: is UTF-32; expected a file saved as UTF-8");
  }
  EXPECT_EQ(to_text(find_bad_utf8("a\nü\xFC\n").value()),
            "line 2, column 2: has the byte 0xfc, which is not UTF-8 here; expected a file saved as UTF-8");
  for (const std::string& bad : {"\xC0\xAF"s, "\xED\xA0\x80"s, "\xF4\x90\x80\x80"s, "\xE2\x82"s, "\x80"s}) {
    EXPECT_TRUE(find_bad_utf8(bad)) << bad;
  }
  EXPECT_FALSE(find_bad_utf8("ü€😀\x7f"));
}

// Goal: any text survives each way to save it; any bytes give text or one place, and valid UTF-16 never gives what is no UTF-8.
TEST(PlainText, SurvivesEachWayToSaveIt) {
  Random random(20'261'221);
  constexpr std::u16string_view pieces[] = {u"a", u"\n", u"# ", u"ß", u"€", u"\U0001F600", u"\t", u"\"", u"\uFFFD", u"é"};
  for (int round = 0; round < 2'000; ++round) {
    std::u16string text = u"k";
    for (std::uint64_t left = random.below(40); left > 0; --left) text += pieces[random.below(std::size(pieces))];
    std::u16string windows = u"\uFEFF";
    for (const char16_t unit : text) windows += unit == u'\n' ? std::u16string(u"\r\n") : std::u16string(1, unit);
    const std::string expected = plain(utf16(text, random.below(2) == 0));
    EXPECT_FALSE(find_bad_utf8(expected)) << expected;
    EXPECT_EQ(plain(utf16(windows, random.below(2) == 0)), expected);
    EXPECT_EQ(plain(expected), expected);

    std::string bytes = utf16(windows, true);
    for (int edit = 0; edit < 3; ++edit) bytes[random.below(bytes.size())] = static_cast<char>(random.below(256));
    bytes.resize(bytes.size() - random.below(2));
    std::string kept = bytes;
    if (const auto bad = make_plain_text(kept)) EXPECT_GE(bad->line, 1u);
    else EXPECT_LE(kept.size(), bytes.size() * 2);
  }
}

}  // namespace
}  // namespace skidpad::runtime
