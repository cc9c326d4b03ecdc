#include "harness/client/cel/text_patterns.hpp"

#include <re2/re2.h>

#include <map>
#include <memory>

#include "harness/runtime/plain_text.hpp"

namespace skidpad::client::cel {
namespace {

std::string as_go_reports(const RE2& invalid) {
  static const std::map<RE2::ErrorCode, std::string> reasons = {
      {RE2::ErrorBadEscape, "invalid escape sequence"},
      {RE2::ErrorBadCharRange, "invalid character class range"},
      {RE2::ErrorMissingBracket, "missing closing ]"},
      {RE2::ErrorMissingParen, "missing closing )"},
      {RE2::ErrorUnexpectedParen, "unexpected )"},
      {RE2::ErrorTrailingBackslash, "trailing backslash at end of expression"},
      {RE2::ErrorRepeatArgument, "missing argument to repetition operator"},
      {RE2::ErrorRepeatSize, "invalid repeat count"},
      {RE2::ErrorRepeatOp, "invalid nested repetition operator"},
      {RE2::ErrorBadPerlOp, "invalid or unsupported Perl syntax"},
      {RE2::ErrorBadNamedCapture, "invalid named capture"},
  };
  const auto reason = reasons.find(invalid.error_code());
  return "error parsing regexp: " + (reason == reasons.end() ? invalid.error() : reason->second + ": `" + invalid.error_arg() + "`");
}

std::shared_ptr<const RE2> compile_pattern(std::string pattern) {
  auto expression = std::make_shared<const RE2>(pattern, RE2::Quiet);
  // Go accepts (?<name>...), which Debian 12's RE2 knows only as (?P<name>...).
  if (expression->error_code() == RE2::ErrorBadPerlOp && RE2::GlobalReplace(&pattern, R"(\(\?(<\w+>))", R"((?P\1)") > 0) {
    expression = std::make_shared<const RE2>(pattern, RE2::Quiet);
  }
  if (!expression->ok()) throw PatternError(as_go_reports(*expression));
  return expression;
}

/// A definition's patterns are used for each of its objects, and compiling a pattern takes far longer than a search.
std::shared_ptr<const RE2> cached_pattern(const std::string& pattern) {
  constexpr std::size_t kept_max = 64, kept_size_max = 500;
  if (pattern.size() > kept_size_max) return compile_pattern(pattern);
  thread_local std::map<std::string, std::shared_ptr<const RE2>> kept;
  if (const auto found = kept.find(pattern); found != kept.end()) return found->second;
  if (kept.size() >= kept_max) kept.clear();
  return kept.emplace(pattern, compile_pattern(pattern)).first->second;
}

}  // namespace

std::string pattern_problem(const std::string& pattern) {
  try {
    cached_pattern(pattern);
    return "";
  } catch (const PatternError& error) {
    return error.what();
  }
}

bool is_full_match(const std::string& text, const std::string& pattern) { return RE2::FullMatch(text, *cached_pattern(pattern)); }

bool has_match(const std::string& text, const std::string& pattern) { return RE2::PartialMatch(text, *cached_pattern(pattern)); }

std::string first_match(const std::string& text, const std::string& pattern) {
  const std::vector<std::string> first = all_matches(text, pattern, 1);
  return first.empty() ? "" : first[0];
}

std::vector<std::string> all_matches(const std::string& text, const std::string& pattern, std::int64_t limit) {
  const auto expression = cached_pattern(pattern);
  std::vector<std::string> found;
  re2::StringPiece match;
  std::size_t at = 0, last_end = std::string::npos;
  while (std::ssize(found) != limit && expression->Match(text, at, text.size(), RE2::UNANCHORED, &match, 1)) {
    const std::size_t end = static_cast<std::size_t>(match.data() - text.data()) + match.size();
    if (end != last_end) found.emplace_back(match.data(), match.size());  // Go skips an empty match right after another match
    if (end == text.size()) break;
    at = last_end = end;
    if (match.empty()) at += std::max<std::size_t>(runtime::utf8_length(text, at), 1);
  }
  return found;
}

}  // namespace skidpad::client::cel
