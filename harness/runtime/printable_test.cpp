#include "harness/runtime/printable.hpp"

#include <gtest/gtest.h>

namespace skidpad::runtime {
namespace {

TEST(Printable, TakesOutWhatSteersATerminalOrACiRunner) {
  const std::pair<std::string, std::string> cases[] = {
      {"a\r\nb\tc", "a  b c"},
      {"a\x1b[2J\x7f", "a [2J "},
      {std::string("a\0b", 3), "a b"},
      {"a\xC2\x9B[m\xC2\x85z", "a [m z"},                      // C1: CSI and NEL
      {"a\x9B[m", "a\xEF\xBF\xBD[m"},                          // the same as a byte
      {"x\xE2\x80\xAEy\xE2\x81\xA6z\xE2\x80\x8F", "x y z "},  // bidi
      {"x\xE2\x80\xA8y", "x y"},                               // line separator
      {"x\xE2\x80", "x\xEF\xBF\xBD\xEF\xBF\xBD"},              // cut within a character
      {"::error::x", ": :error::x"},
      {"x\n::Add-Mask::y", "x : :Add-Mask::y"},
      {"\xC2\xA0::error file=a::x", "\xC2\xA0: :error file=a::x"},
      {"x##[error]y ###vso[task.complete] ##teamcity[z]", "x# #[error]y ## #vso[task.complete] # #teamcity[z]"},
  };
  for (const auto& [text, shown] : cases) {
    EXPECT_EQ(printable(text), shown);
    EXPECT_EQ(printable(shown), shown) << "text may pass twice";
  }
}

TEST(Printable, KeepsOrdinaryText) {
  for (const char* text :
       {"", "::", "Größe 集群 שלום ✓ 🙂", "std::string", "[::1]:80 ::1 ::ffff:10.0.0.1 fe80::a", "## Title", "C:\\path 'x' \"y\""}) {
    EXPECT_EQ(printable(text), text);
  }
}

}  // namespace
}  // namespace skidpad::runtime
