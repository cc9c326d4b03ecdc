#include "harness/gate/policy_value.hpp"

#include <algorithm>
#include <set>

#include "harness/language/spelling.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::gate {
namespace {

using language::in_quotes;
using scenario::Value;

constexpr std::string_view digits = "0123456789";

std::string expected_one_of(std::span<const std::string_view> known) {
  return "; expected " + std::string(known.size() > 1 ? "one of " : "") + runtime::joined(known, ", ");
}

std::string did_you_mean(std::string_view text, std::span<const std::string_view> known) {
  const std::string_view near = language::nearest(text, known);
  return near.empty() ? "" : ", did you mean " + in_quotes(near) + "?";
}

/// Days and weeks, which Go's durations lack.
std::optional<runtime::Duration> days_of(const std::string& text) {
  if (text.size() < 2 || text.size() > 5 || text.find_first_not_of(digits) != text.size() - 1) return std::nullopt;
  const std::chrono::hours day(24);
  const int count = std::stoi(text);
  if (text.back() == 'd') return count * day;
  if (text.back() == 'w') return 7 * count * day;
  return std::nullopt;
}

}  // namespace

void PolicyValue::refuse(const std::string& what) const {
  throw scenario::ScenarioError(file_,
                                scenario::Refusal{scenario::Stage::shape, value_.position, path_.empty() ? "document" : path_, what});
}

std::optional<PolicyValue> PolicyValue::find(std::string_view key) const {
  for (const auto& [name, value] : entries()) {
    const std::string_view known[] = {key};
    if (name == key || language::guess_word(name, known) == key) return value;
  }
  return std::nullopt;
}

PolicyValue PolicyValue::at(std::string_view key, std::string_view expected) const {
  if (auto found = find(key)) return *found;
  PolicyValue(value_, file_, path_ + (path_.empty() ? "" : ".") + std::string(key)).refuse("is missing; expected " + std::string(expected));
}

void PolicyValue::require_keys(std::span<const std::string_view> known) const {
  std::set<std::string_view> seen;
  for (const auto& [name, value] : entries()) {
    const std::string_view key = language::guess_word(name, known);
    if (key.empty()) value.refuse("is not a key here" + did_you_mean(name, known) + expected_one_of(known));
    if (!seen.insert(key).second) value.refuse("is " + std::string(key) + " once more, in another spelling; expected each key once");
  }
}

std::string PolicyValue::text(std::string_view expected) const {
  const std::string text(value_.kind == Value::Kind::scalar ? language::bare_text(value_.text) : "");
  if (text.empty()) refuse("has no text; expected " + std::string(expected));
  return text;
}

std::string PolicyValue::word(std::span<const std::string_view> known) const {
  const std::string given = text(runtime::joined(known, ", "));
  if (std::find(known.begin(), known.end(), given) != known.end()) return given;
  const std::string_view meant = language::guess_word(given, known);
  if (meant.empty()) refuse(in_quotes(given) + " is unknown" + did_you_mean(given, known) + expected_one_of(known));
  return std::string(meant);
}

std::string PolicyValue::answer() const {
  if (is_null()) return "";
  if (value_.kind != Value::Kind::scalar || value_.text.find('\0') != std::string::npos) {
    refuse("is not an answer; expected text, a number, true or false");
  }
  return value_.text;
}

bool PolicyValue::truth() const {
  constexpr std::string_view known[] = {"true", "false"};
  return word(known) == "true";
}

std::uint64_t PolicyValue::seed() const {
  const std::string given = text("a whole number");
  if (given.size() > 18 || given.find_first_not_of(digits) != std::string::npos) {
    refuse(in_quotes(given) + " is not a seed; expected a whole number from 0 to 999999999999999999");
  }
  return std::stoull(given);
}

runtime::Duration PolicyValue::duration() const {
  const std::string expected = R"(a duration such as "90s", "1h30m" or "7d")";
  const std::string given = text(expected);
  if (const auto days = days_of(given); days && *days > runtime::Duration::zero()) return *days;
  const auto span = language::parse_duration(given);
  if (span.value && *span.value > runtime::Duration::zero()) return *span.value;
  const auto guessed = language::guess_time_span(given);
  if (!guessed.value || !guessed.value->multiples.empty() || guessed.value->fixed <= runtime::Duration::zero()) {
    refuse(in_quotes(given) + " is not a duration; expected " + expected);
  }
  return guessed.value->fixed;
}

runtime::WallTime PolicyValue::moment() const {
  const std::string expected = R"(a day such as "2027-01-31", or a moment such as "2027-01-31T12:00:00Z")";
  const std::string given = text(expected);
  runtime::WallTime time;
  if (runtime::parse_rfc3339(given + "T00:00:00Z", time)) return time + std::chrono::hours(24);
  if (!runtime::parse_rfc3339(given, time)) refuse(in_quotes(given) + " is not a date; expected " + expected);
  return time;
}

std::string PolicyValue::sha256() const {
  std::string given = text("the SHA-256 of a file");
  if (given.starts_with("sha256:")) given.erase(0, 7);
  for (char& digit : given) digit = digit >= 'A' && digit <= 'F' ? static_cast<char>(digit - 'A' + 'a') : digit;
  if (given.size() != 64 || given.find_first_not_of("0123456789abcdef") != std::string::npos) {
    refuse("is no SHA-256; expected 64 hexadecimal digits, as sha256sum prints them");
  }
  return given;
}

std::vector<PolicyValue> PolicyValue::items() const {
  if (value_.kind == Value::Kind::null) refuse("has no value; expected a list");
  if (value_.kind != Value::Kind::list) return {*this};
  if (value_.entries.empty()) refuse("is an empty list; expected at least one");
  std::vector<PolicyValue> items;
  for (std::size_t i = 0; i < value_.entries.size(); ++i) {
    items.emplace_back(value_.entries[i].value, file_, path_ + "[" + std::to_string(i) + "]");
  }
  return items;
}

std::vector<std::pair<std::string, PolicyValue>> PolicyValue::entries() const {
  if (!is_map()) refuse("is not a map; expected keys and values");
  std::vector<std::pair<std::string, PolicyValue>> entries;
  for (const scenario::Entry& entry : value_.entries) {
    entries.emplace_back(entry.key, PolicyValue(entry.value, file_, path_ + (path_.empty() ? "" : ".") + entry.key));
  }
  return entries;
}

}  // namespace skidpad::gate
