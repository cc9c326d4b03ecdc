#include "harness/runtime/printable.hpp"

#include <ostream>

#include "harness/runtime/plain_text.hpp"

namespace skidpad::runtime {
namespace {

/// @param sequence  one valid UTF-8 sequence
std::uint32_t code_point_in(std::string_view sequence) {
  const auto lead = static_cast<unsigned char>(sequence.front());
  std::uint32_t code_point = sequence.size() == 1 ? lead : lead & (0x7FU >> sequence.size());
  for (const char byte : sequence.substr(1)) code_point = code_point << 6 | (static_cast<unsigned char>(byte) & 0x3FU);
  return code_point;
}

bool steers_a_terminal(std::uint32_t code_point) {
  const auto within = [code_point](std::uint32_t first, std::uint32_t last) { return code_point >= first && code_point <= last; };
  const bool is_control = code_point < 0x20 || within(0x7F, 0x9F) || within(0x2028, 0x2029);
  // Unicode's Bidi_Control.
  const bool reorders = code_point == 0x061C || within(0x200E, 0x200F) || within(0x202A, 0x202E) || within(0x2066, 0x2069);
  return is_control || reorders;
}

/// GitHub Actions reads "::NAME" at the start of a line, after any kind of space, and wrapping can put any word there. It reads "##["
/// anywhere, as Azure Pipelines does "##vso[" and TeamCity "##teamcity[".
bool begins_ci_command(std::string_view before, std::string_view text) {
  if (text.starts_with("##[") || text.starts_with("##vso[") || text.starts_with("##teamcity[")) return true;
  if (!text.starts_with("::") || text.size() == 2 || text.starts_with("::ffff:")) return false;  // the last is an IPv6 address
  const bool begins_word = before.empty() || before.back() == ' ' || static_cast<unsigned char>(before.back()) >= 0x80;
  return begins_word && ((text[2] >= 'a' && text[2] <= 'z') || (text[2] >= 'A' && text[2] <= 'Z'));
}

}  // namespace

std::string printable(std::string_view text) {
  std::string safe;
  safe.reserve(text.size());
  while (!text.empty()) {
    const std::size_t length = utf8_length(text, 0);
    if (length == 0) safe += "\xEF\xBF\xBD";
    else if (steers_a_terminal(code_point_in(text.substr(0, length)))) safe += ' ';
    else if (begins_ci_command(safe, text)) safe += {text.front(), ' '};
    else safe += text.substr(0, length);
    text.remove_prefix(length == 0 ? 1 : length);
  }
  return safe;
}

void print_line(std::ostream& out, std::string_view text) {
  out << printable(text) + "\n";
  out.flush();
}

}  // namespace skidpad::runtime
