#include "harness/runtime/base64.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/random.hpp"

namespace skidpad::runtime {
namespace {

TEST(Base64Encoding, AgreesWithRfc4648) {
  const std::pair<const char*, const char*> cases[] = {
      {"", ""}, {"f", "Zg=="}, {"fo", "Zm8="}, {"foo", "Zm9v"}, {"foob", "Zm9vYg=="}, {"fooba", "Zm9vYmE="}, {"\xFB\xFF\xFE", "+//+"}};
  for (const auto& [bytes, text] : cases) EXPECT_EQ(base64_encode(bytes), text);
  EXPECT_EQ(base64_url_encode("\xFB\xFF"), "-_8");
}

TEST(Base64Decoding, ReturnsWhatWasEncoded) {
  using enum Base64;
  Random random(4648);
  for (std::string bytes; bytes.size() < 200; bytes += static_cast<char>(random.below(256))) {
    for (const Base64 form : {lenient, one_line, standard, canonical}) EXPECT_EQ(base64_decoded(base64_encode(bytes), form), bytes);
    for (const Base64 form : {lenient, one_line, url}) EXPECT_EQ(base64_decoded(base64_url_encode(bytes), form), bytes);
  }
}

TEST(Base64Decoding, IsAsStrictAsTheFormSays) {
  using enum Base64;
  const struct {
    std::vector<const char*> texts;
    std::set<Base64> accepted_by;
  } cases[] = {
      {{"YQ==", "+//+"}, {lenient, one_line, standard, canonical}},
      {{"-__-"}, {lenient, one_line, canonical, url}},
      {{"YR==", "YWJ="}, {lenient, one_line, standard}},
      {{"YQ"}, {lenient, one_line, url}},
      {{"YR", "YQ=", "====", "YWJj="}, {lenient, one_line}},
      {{"YQ==\n", " YQ=", "YW\r\n\tJj"}, {lenient}},
      {{"Y", "Y===", "=YQ=", "YQ==YQ==", "YW!j", "YWJjY\xFF=="}, {}},
  };
  for (const auto& [texts, accepted_by] : cases) {
    for (const char* text : texts) {
      for (const Base64 form : {lenient, one_line, standard, canonical, url}) {
        std::string bytes = "before";
        EXPECT_EQ(base64_decode(text, bytes, form), accepted_by.contains(form)) << text << " in form " << static_cast<int>(form);
        EXPECT_TRUE(accepted_by.contains(form) || bytes.empty()) << text;
      }
    }
  }
}

TEST(Base64Fault, IsWhereTheFirstWrongByteIs) {
  const std::pair<const char*, std::optional<std::size_t>> cases[] = {{"YQ==", {}}, {"YWJj", {}}, {"YQ==\n", {}}, {"YQ", 0},
                                                                      {"YQ=", 3},   {"Y Q==", 1}, {"a-_b", 1},    {"AAAA=", 4}};
  for (const auto& [text, expected] : cases) EXPECT_EQ(base64_fault(text, false), expected) << text;
  EXPECT_EQ(base64_fault("YQ", true), std::nullopt);
  EXPECT_EQ(base64_fault("YWJjZ", true), 4U);
}

}  // namespace
}  // namespace skidpad::runtime
