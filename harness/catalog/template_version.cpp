#include "harness/catalog/template_version.hpp"

#include <algorithm>
#include <charconv>
#include <vector>

namespace skidpad::catalog {
namespace {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;

constexpr std::string_view digits = "0123456789", small_letters = "abcdefghijklmnopqrstuvwxyz";

std::string_view without_v(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of('v'), text.size()));
  return text;
}

/// The first run of such characters.
std::string_view run_of(std::string_view text, std::string_view characters) {
  const std::size_t begin = std::min(text.find_first_of(characters), text.size());
  text.remove_prefix(begin);
  return text.substr(0, text.find_first_not_of(characters));
}

std::vector<std::string_view> parts_of(std::string_view version) {
  version = without_v(version.substr(0, version.find('+')));
  std::vector<std::string_view> parts;
  while (!version.empty()) {
    const std::size_t end = std::min(version.find_first_of(".-"), version.size());
    if (end > 0) parts.push_back(version.substr(0, end));
    version.remove_prefix(std::min(end + 1, version.size()));
  }
  return parts;
}

int compare_numbers(std::string_view one, std::string_view other) {
  const auto significant = [](std::string_view number) { return number.substr(std::min(number.find_first_not_of('0'), number.size())); };
  one = significant(one);
  other = significant(other);
  if (one.size() != other.size()) return one.size() < other.size() ? -1 : 1;
  return one.compare(other);
}

int compare_parts(std::string_view one, std::string_view other) {
  const std::string_view word = run_of(one, small_letters), other_word = run_of(other, small_letters);
  if (!word.empty() && !other_word.empty() && word != other_word) return word.compare(other_word);
  const std::string_view number = run_of(one, digits), other_number = run_of(other, digits);
  if ((number.empty() || other_number.empty()) && one != other) return one.compare(other);
  return compare_numbers(number, other_number);
}

int compare_versions(std::string_view one, std::string_view other) {
  const std::vector<std::string_view> parts = parts_of(one), other_parts = parts_of(other);
  for (std::size_t at = 0; at < std::min(parts.size(), other_parts.size()); ++at) {
    if (const int order = compare_parts(parts[at], other_parts[at]); order != 0) return order;
  }
  if (parts.size() == other_parts.size()) return 0;
  const std::string_view next = parts.size() > other_parts.size() ? parts[other_parts.size()] : other_parts[parts.size()];
  const bool longer_is_newer = next.find_first_not_of(digits) == next.npos;
  return (parts.size() > other_parts.size()) == longer_is_newer ? 1 : -1;
}

/// "1.2.3", with any suffix.
bool has_three_numbers(std::string_view version) {
  version = version.substr(0, version.find_first_of("-+"));
  int numbers = 0;
  for (;;) {
    const std::string_view number = version.substr(0, version.find('.'));
    if (number.empty() || number.find_first_not_of(digits) != number.npos) return false;
    ++numbers;
    if (number.size() == version.size()) return numbers == 3;
    version.remove_prefix(number.size() + 1);
  }
}

struct Condition {
  std::string comparison;  ///< "", "<", "<=", ">", ">=", "!"
  std::string version;
  std::string next;        ///< for "1.2.x", the first version after all that match; otherwise ""

  bool holds_for(std::string_view candidate) const {
    const int order = compare_versions(candidate, version);
    const bool is_behind = !next.empty() ? compare_versions(candidate, next) >= 0 : order > 0;
    if (comparison == "<") return order < 0;
    if (comparison == "<=") return !is_behind;
    if (comparison == ">") return is_behind;
    if (comparison == ">=") return order >= 0;
    const bool is_equal = order >= 0 && !is_behind;
    return comparison == "!" ? !is_equal : is_equal;
  }
};

/// "1.x" and "1.2.x" stand for 1.0.0 to 2.0.0 and 1.2.0 to 1.3.0.
bool read_wildcard(Condition& condition) {
  std::string_view text = condition.version;
  while (text.ends_with(".x") || text.ends_with(".*")) text.remove_suffix(2);
  if (text.size() == condition.version.size()) return false;
  const std::vector<std::string_view> parts = parts_of(text);
  std::uint32_t last = 0;
  if (parts.empty() || parts.size() > 2) return false;
  const std::string_view number = parts.back();
  if (std::from_chars(number.data(), number.data() + number.size(), last).ptr != number.data() + number.size()) return false;
  const std::string first(parts.front());
  condition.next = parts.size() == 1 ? std::to_string(last + 1) + ".0.0" : first + "." + std::to_string(last + 1) + ".0";
  condition.version = std::string(text) + (parts.size() == 1 ? ".0.0" : ".0");
  return true;
}

Result<Condition> read_condition(std::string_view word) {
  Condition condition;
  const std::size_t begin = std::min(word.find_first_not_of("<>=!"), word.size());
  condition.comparison = word.substr(0, begin);
  if (condition.comparison == "=" || condition.comparison == "==") condition.comparison = "";
  if (condition.comparison == "!=") condition.comparison = "!";
  condition.version = without_v(word.substr(begin));
  const bool is_known = condition.comparison.empty() || condition.comparison == "!" || condition.comparison == "<" ||
                        condition.comparison == "<=" || condition.comparison == ">" || condition.comparison == ">=";
  if (!is_known) {
    return Error(ErrorCode::invalid, "\"" + std::string(word) + "\" begins with no comparison; expected one of = != < <= > >=");
  }
  if (!read_wildcard(condition) && !has_three_numbers(condition.version)) {
    return Error(ErrorCode::invalid, "\"" + std::string(word) + "\" has no version with three numbers, such as 1.2.3 or 1.2.x");
  }
  return condition;
}

using Range = std::vector<std::vector<Condition>>;  ///< matches if all conditions of one inner list hold

Result<Range> read_range(std::string_view text) {
  Range range(1);
  std::string pending;  // a comparison that stands alone belongs to the next word
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t begin = text.find_first_not_of(" \t", at);
    if (begin == text.npos) break;
    const std::size_t end = std::min(text.find_first_of(" \t", begin), text.size());
    const std::string word = pending + std::string(text.substr(begin, end - begin));
    at = end;
    pending.clear();
    if (word == "||") {
      if (range.back().empty()) return Error(ErrorCode::invalid, "has || without a version before it");
      range.emplace_back();
    } else if (word.find_first_not_of("<>=!") == word.npos) {
      pending = word;
    } else {
      TRY(Condition condition, read_condition(word));
      range.back().push_back(std::move(condition));
    }
  }
  if (range.back().empty() || !pending.empty()) return Error(ErrorCode::invalid, "ends without a version");
  return range;
}

}  // namespace

bool is_newer(std::string_view version, std::string_view than) { return compare_versions(version, than) > 0; }

bool is_between(std::string_view least, std::string_view version, std::string_view most) {
  if (version.empty()) return true;
  return (least.empty() || !is_newer(least, version)) && (most.empty() || !is_newer(version, most));
}

Result<bool> is_within(std::string_view version, std::string_view range) {
  TRY(const Range conditions, read_range(range));
  if (!has_three_numbers(without_v(version))) return Error(ErrorCode::invalid, "\"" + std::string(version) + "\" has no three numbers");
  return std::any_of(conditions.begin(), conditions.end(), [&](const std::vector<Condition>& all) {
    return std::all_of(all.begin(), all.end(), [&](const Condition& condition) { return condition.holds_for(version); });
  });
}

std::string trouble_with_range(std::string_view range) {
  const auto read = read_range(range);
  return read ? "" : read.error().message;
}

}  // namespace skidpad::catalog
