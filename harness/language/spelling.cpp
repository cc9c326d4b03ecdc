#include "harness/language/spelling.hpp"

#include <algorithm>
#include <array>
#include <vector>

namespace skidpad::language {
namespace {

using namespace std::chrono_literals;

constexpr std::string_view digits = "0123456789";
constexpr Duration longest = 999h;

struct UnitNames {
  Duration length;
  std::array<std::string_view, 6> names;  ///< in lower case; "M" alone does not mean minutes
};
constexpr std::array<UnitNames, 6> unit_names{{
    {24h, {"d", "day", "days"}},
    {1h, {"h", "hr", "hrs", "hour", "hours"}},
    {1min, {"m", "min", "mins", "minute", "minutes"}},
    {1s, {"s", "sec", "secs", "second", "seconds"}},
    {1ms, {"ms", "msec", "msecs", "millisecond", "milliseconds"}},
    {1us, {"us", "usec", "\xC2\xB5s", "\xCE\xBCs", "microsecond", "microseconds"}},  // µs, with the micro sign or the Greek mu
}};

std::string lower(std::string_view text) {
  std::string result(text);
  for (char& c : result) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  return result;
}

/// Keeps letters (in lower case), digits and colons, and drops '_', '-' and spaces. Empty if the text has any other character.
std::string folded(std::string_view text) {
  std::string result;
  for (const char c : lower(bare_text(text))) {
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == ':') result += c;
    else if (c != '_' && c != '-' && c != ' ') return {};
  }
  return result;
}

/// Removes leading spaces from the text, then takes the following characters that are in `allowed`.
std::string_view take(std::string_view& text, std::string_view allowed) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  const std::string_view taken = text.substr(0, std::min(text.find_first_not_of(allowed), text.size()));
  text.remove_prefix(taken.size());
  return taken;
}

/// A decimal number in millionths; none if it has more than 9 digits before the point or 6 after it.
std::optional<std::int64_t> take_millionths(std::string_view& text) {
  const std::string_view whole = take(text, digits);
  std::string_view decimals;
  if (text.starts_with('.')) {
    text.remove_prefix(1);
    decimals = text.substr(0, std::min(text.find_first_not_of(digits), text.size()));
    text.remove_prefix(decimals.size());
    if (decimals.empty()) return std::nullopt;
  }
  if ((whole.empty() && decimals.empty()) || whole.size() > 9 || decimals.size() > 6) return std::nullopt;
  std::int64_t millionths = 0;
  for (const char c : whole) millionths = millionths * 10 + (c - '0');
  for (std::size_t place = 0; place < 6; ++place) millionths = millionths * 10 + (place < decimals.size() ? decimals[place] - '0' : 0);
  return millionths;
}

std::optional<Duration> take_unit(std::string_view& text) {
  const std::size_t end = std::min(text.find_first_of(" .0123456789", std::min(text.find_first_not_of(' '), text.size())), text.size());
  const std::string_view name = bare_text(text.substr(0, end));
  text.remove_prefix(end);
  if (name == "M") return std::nullopt;
  for (const UnitNames& unit : unit_names) {
    for (const std::string_view known : unit.names) {
      if (!known.empty() && known == lower(name)) return unit.length;
    }
  }
  return std::nullopt;
}

std::optional<Timer> timer_of(std::string_view name) {
  std::vector<std::string_view> known;
  for (const auto& word : words(Timer{})) known.push_back(word.text);
  const std::string_view found = guess_word(name, known);
  for (const auto& word : words(Timer{})) {
    if (word.text == found) return word.value;
  }
  return std::nullopt;
}

Parsed<TimeSpan> not_understood() { return Parsed<TimeSpan>::bad(""); }

/// "1.5x floor", "3 * nodeMonitorGracePeriod", "floor"; "1 min 30 sec", "1.5m".
Parsed<TimeSpan> guess_term(std::string_view term) {
  if (const auto timer = timer_of(term)) {
    TimeSpan once;
    once.multiples.push_back({*timer, 1000});
    return Parsed<TimeSpan>::ok(std::move(once));
  }
  std::string_view rest = term;
  const auto factor = take_millionths(rest);
  if (!factor) return not_understood();
  for (const std::string_view times : {"x", "X", "*", "\xC3\x97"}) {  // ×
    if (!bare_text(rest).starts_with(times)) continue;
    const auto timer = timer_of(bare_text(rest).substr(times.size()));
    if (!timer || *factor == 0 || *factor % 1000 != 0 || *factor > 999'999'000) return not_understood();
    TimeSpan span;
    span.multiples.push_back({*timer, static_cast<std::uint32_t>(*factor / 1000)});
    return Parsed<TimeSpan>::ok(std::move(span));
  }
  Duration total{0}, unit_before = Duration::max();
  for (rest = term; !bare_text(rest).empty();) {
    const auto millionths = take_millionths(rest);
    if (!millionths) return not_understood();
    if (bare_text(rest).empty()) return Parsed<TimeSpan>::bad(in_quotes(term) + " has no unit");
    const auto unit = take_unit(rest);
    if (!unit || *unit >= unit_before) return not_understood();
    unit_before = *unit;
    const std::int64_t microseconds = std::chrono::duration_cast<std::chrono::microseconds>(*unit).count();
    if (*millionths / 1'000'000 > longest / *unit) return Parsed<TimeSpan>::bad(in_quotes(term) + " is longer than 999h");
    // Multiply whole units and the fraction separately: millionths times an hour in microseconds would overflow.
    const std::int64_t part = *millionths % 1'000'000 * microseconds;
    if (part % 1'000'000 != 0) return not_understood();
    total += *unit * (*millionths / 1'000'000) + std::chrono::microseconds(part / 1'000'000);
  }
  return Parsed<TimeSpan>::ok(TimeSpan(total));
}

}  // namespace

std::string_view bare_text(std::string_view text) {
  const auto trim = [&text] {
    text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
    text = text.substr(0, text.find_last_not_of(' ') + 1);
  };
  trim();
  constexpr std::array<std::string_view, 6> quotes{"\xE2\x80\x9C", "\xE2\x80\x9D", "\xE2\x80\x9E",
                                                   "\xE2\x80\x98", "\xE2\x80\x99", "\xE2\x80\x9A"};
  const auto is_quote = [&](std::string_view character) { return std::find(quotes.begin(), quotes.end(), character) != quotes.end(); };
  if (text.size() >= 6 && is_quote(text.substr(0, 3)) && is_quote(text.substr(text.size() - 3))) {
    text = text.substr(3, text.size() - 6);
    trim();
  }
  return text;
}

std::string_view guess_word(std::string_view text, std::span<const std::string_view> known) {
  const std::string wanted = folded(text);
  std::string_view found;
  for (const std::string_view word : known) {
    if (wanted.empty() || folded(word) != wanted) continue;
    if (!found.empty()) return {};
    found = word;
  }
  return found;
}

std::optional<bool> guess_truth(std::string_view text) {
  const std::string word = lower(bare_text(text));
  for (const std::string_view yes : {"true", "yes", "on", "y"}) {
    if (word == yes) return true;
  }
  for (const std::string_view no : {"false", "no", "off", "n"}) {
    if (word == no) return false;
  }
  return std::nullopt;
}

Parsed<std::uint32_t> guess_count(std::string_view text) {
  std::string_view number = bare_text(text);
  if (number.starts_with('+')) number.remove_prefix(1);
  if (const std::size_t point = number.find('.');
      point != std::string_view::npos && point + 1 < number.size() && number.find_first_not_of('0', point + 1) == std::string_view::npos) {
    number = number.substr(0, point);  // 3.0, as spreadsheets and some JSON encoders write it
  }
  std::string whole;
  for (std::size_t at = 0; at < number.size(); ++at) {  // 1_000
    const bool between_thousands = number[at] == '_' && at > 0 && (number.size() - at) % 4 == 0;
    if (!between_thousands) whole += number[at];
  }
  Parsed<std::uint32_t> parsed = parse_count(whole);
  return parsed.value ? parsed : Parsed<std::uint32_t>::bad("");
}

Parsed<Ratio> guess_ratio(std::string_view text) {
  std::string compact;
  std::string_view rest = bare_text(text);
  while (!rest.empty()) {  // "5 %", "1 / 20", ".5%", "05%"
    std::string_view number = take(rest, digits);
    const bool follows_digit = !compact.empty() && digits.find(compact.back()) != std::string_view::npos;
    if (!number.empty() && follows_digit) return Parsed<Ratio>::bad("");  // "1 000%"
    const bool is_decimals = compact.ends_with('.');
    while (!is_decimals && number.size() > 1 && number.front() == '0') number.remove_prefix(1);
    if (number.empty() && rest.starts_with('.') && compact.empty()) compact += '0';
    compact += number;
    if (rest.empty()) break;
    if (rest.front() != ' ') compact += rest.front();
    rest.remove_prefix(1);
  }
  Parsed<Ratio> parsed = parse_ratio(compact);
  return parsed.value ? parsed : Parsed<Ratio>::bad("");
}

Parsed<Target> guess_target(std::string_view text) {
  std::string joined = lower(bare_text(text));
  std::replace_if(joined.begin(), joined.end(), [](char c) { return c == ' ' || c == '-'; }, '_');
  if (Parsed<Target> parsed = parse_target(joined); parsed.value) return parsed;
  std::vector<std::string_view> known;
  for (const TargetWord& word : target_words()) known.push_back(word.text);
  const std::string_view found = guess_word(text, known);
  return found.empty() ? Parsed<Target>::bad("") : parse_target(found);
}

Parsed<TimeSpan> guess_time_span(std::string_view text) {
  if (text.size() > 200) return not_understood();
  TimeSpan total;
  for (std::string_view rest = bare_text(text);;) {
    const std::size_t end = std::min(rest.find('+'), rest.size());
    Parsed<TimeSpan> term = guess_term(bare_text(rest.substr(0, end)));
    if (!term.value) return term;
    total = std::move(total) + *term.value;
    if (end == rest.size()) break;
    rest.remove_prefix(end + 1);
  }
  // Format the total and parse it again with the strict parser, which knows the limits of a sum.
  return parse_time_span(to_text(total));
}

}  // namespace skidpad::language
