// fmt.Sprintf and strconv.Quote, as far as values of templates can tell the difference.
#include <algorithm>
#include <cmath>
#include <cstdio>
#include <optional>

#include "harness/catalog/go_template/functions.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::catalog::go_template {
namespace {

/// A wider field is an error in the template.
constexpr int width_max = 10'000;

struct Verb {
  bool left = false, plus = false, space = false, zeros = false, sharp = false;
  int width = 0;
  std::optional<int> precision;
  char letter = 0;
};

std::size_t character_count(std::string_view text) {
  return static_cast<std::size_t>(
      std::count_if(text.begin(), text.end(), [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; }));
}

std::string padded(std::string text, const Verb& verb, bool is_number) {
  const std::size_t width = static_cast<std::size_t>(verb.width), length = character_count(text);
  if (length >= width) return text;
  if (verb.left) return text + std::string(width - length, ' ');
  if (!verb.zeros) return std::string(width - length, ' ') + text;
  const bool has_sign = is_number && (text[0] == '-' || text[0] == '+' || text[0] == ' ');
  return text.substr(0, has_sign ? 1 : 0) + std::string(width - length, '0') + text.substr(has_sign ? 1 : 0);
}

std::string with_sign(std::string digits, bool negative, const Verb& verb) {
  return (negative ? "-" : verb.plus ? "+" : verb.space ? " " : "") + std::move(digits);
}

std::string digits_of(std::uint64_t number, unsigned base, bool upper) {
  std::string digits;
  do {
    digits += (upper ? "0123456789ABCDEF" : "0123456789abcdef")[number % base];
    number /= base;
  } while (number > 0);
  return {digits.rbegin(), digits.rend()};
}

std::optional<std::string> integer_text(std::int64_t number, const Verb& verb) {
  const std::uint64_t magnitude = number < 0 ? 0 - static_cast<std::uint64_t>(number) : static_cast<std::uint64_t>(number);
  const auto in_base = [&](unsigned base, const char* prefix, bool upper = false) {
    std::string digits = digits_of(magnitude, base, upper);
    if (verb.precision) {
      digits.insert(0, std::string(static_cast<std::size_t>(std::max(0, *verb.precision - static_cast<int>(digits.size()))), '0'));
    }
    return with_sign((verb.sharp ? prefix : "") + digits, number < 0, verb);
  };
  switch (verb.letter) {
    case 'v':
    case 'd': return in_base(10, "");
    case 'b': return in_base(2, "0b");
    case 'o': return in_base(8, "0");
    case 'x': return in_base(16, "0x");
    case 'X': return in_base(16, "0X", true);
    case 'c': {
      std::string character;
      runtime::append_character(character, number < 0 || number > 0x10FFFF ? 0xFFFD : static_cast<std::uint32_t>(number));
      return character;
    }
    case 'q': {
      std::string character;
      runtime::append_character(character, number < 0 || number > 0x10FFFF ? 0xFFFD : static_cast<std::uint32_t>(number));
      return "'" + character + "'";
    }
    case 'U': {
      const std::string digits = digits_of(magnitude, 16, true);
      return "U+" + std::string(digits.size() < 4 ? 4 - digits.size() : 0, '0') + digits;
    }
    default: return std::nullopt;
  }
}

std::optional<std::string> real_text(double number, const Verb& verb) {
  if (verb.letter == 'v' && !verb.precision) return (verb.plus && number >= 0 ? "+" : "") + float_text(number);
  if (verb.letter == 'g' && !verb.precision) return with_sign(float_text(std::fabs(number)), std::signbit(number), verb);
  if (std::string_view("eEfFgGv").find(verb.letter) == std::string_view::npos) return std::nullopt;
  const std::string pattern = std::string("%.*") + (verb.letter == 'v' ? 'g' : verb.letter);
  std::string text(400 + width_max, ' ');
  const int length = std::snprintf(text.data(), text.size(), pattern.c_str(), verb.precision.value_or(6), std::fabs(number));
  text.resize(static_cast<std::size_t>(std::max(0, length)));
  return with_sign(std::move(text), std::signbit(number), verb);
}

std::optional<std::string> text_text(std::string text, const Verb& verb) {
  if (verb.precision && verb.letter != 'x') {
    std::size_t end = 0;
    for (int left = *verb.precision; left > 0 && end < text.size(); --left) {
      end += std::max<std::size_t>(1, runtime::utf8_length(text, end));
    }
    text.resize(end);
  }
  switch (verb.letter) {
    case 'v':
    case 's': return text;
    case 'q': return verb.sharp && text.find('`') == text.npos ? "`" + text + "`" : quote_text(text);
    case 'x': return runtime::to_hex(text);
    default: return std::nullopt;
  }
}

/// Formats one value. A verb that does not fit its type gives the same output as in Go.
std::string formatted(const Value& value, const Verb& verb) {
  const auto misfit = [&] {
    return std::string("%!") + verb.letter + "(" + value.type() + (value.is_nothing() ? "" : "=" + value.text()) + ")";
  };
  if (verb.letter == 'T') return padded(value.type(), verb, false);
  if (const Integer* number = value.as<Integer>()) {
    const auto text = integer_text(number->number, verb);
    return text ? padded(*text, verb, true) : misfit();
  }
  if (const double* number = value.as<double>()) {
    const auto text = real_text(*number, verb);
    return text ? padded(*text, verb, true) : misfit();
  }
  if (const std::string* text = value.as<std::string>()) {
    const auto written = text_text(*text, verb);
    return written ? padded(*written, verb, false) : misfit();
  }
  if (const List* list = value.list()) {
    std::string text = "[";
    for (const Value& item : list->items) text += (text.size() > 1 ? " " : "") + formatted(item, verb);
    return text + "]";
  }
  const bool fits =
      verb.letter == 'v' || (verb.letter == 't' && value.as<bool>() != nullptr) || (verb.letter == 's' && value.map() != nullptr);
  if (!fits) return misfit();
  return padded(value.is_nothing() ? "<nil>" : value.text(), verb, false);
}

class Formatter {
 public:
  Formatter(std::string_view pattern, const std::vector<Value>& values) : pattern_(pattern), values_(values) {}

  std::string run() {
    while (at_ < pattern_.size()) {
      const std::size_t next = std::min(pattern_.find('%', at_), pattern_.size());
      result_ += pattern_.substr(at_, next - at_);
      at_ = next + 1;
      if (next < pattern_.size()) format_next();
    }
    if (used_ < values_.size()) {
      result_ += "%!(EXTRA ";
      for (std::size_t at = used_; at < values_.size(); ++at) {
        result_ += (at > used_ ? ", " : "") + values_[at].type() + (values_[at].is_nothing() ? "" : "=" + values_[at].text());
      }
      result_ += ")";
    }
    return std::move(result_);
  }

 private:
  void format_next() {
    Verb verb;
    read_flags(verb);
    verb.width = read_number().value_or(0);
    if (verb.width < 0) verb.left = true, verb.width = -verb.width;
    if (at_ < pattern_.size() && pattern_[at_] == '.') {
      ++at_;
      verb.precision = std::max(0, read_number().value_or(0));
    }
    if (verb.left) verb.zeros = false;
    if (at_ >= pattern_.size()) {
      result_ += "%!(NOVERB)";
      return;
    }
    verb.letter = pattern_[at_++];
    if (verb.letter == '%') {
      result_ += '%';
    } else if (used_ >= values_.size()) {
      result_ += std::string("%!") + verb.letter + "(MISSING)";
    } else {
      result_ += formatted(values_[used_++], verb);
    }
  }

  void read_flags(Verb& verb) {
    for (; at_ < pattern_.size(); ++at_) {
      switch (pattern_[at_]) {
        case '-': verb.left = true; break;
        case '+': verb.plus = true; break;
        case ' ': verb.space = true; break;
        case '0': verb.zeros = true; break;
        case '#': verb.sharp = true; break;
        default: return;
      }
    }
  }

  std::optional<int> read_number() {
    if (at_ < pattern_.size() && pattern_[at_] == '*') {
      ++at_;
      const Integer* given = used_ < values_.size() ? values_[used_++].as<Integer>() : nullptr;
      return given == nullptr ? 0 : static_cast<int>(std::clamp<std::int64_t>(given->number, -width_max, width_max));
    }
    std::optional<int> number;
    for (; at_ < pattern_.size() && pattern_[at_] >= '0' && pattern_[at_] <= '9'; ++at_) {
      number = std::min(width_max, number.value_or(0) * 10 + (pattern_[at_] - '0'));
    }
    return number;
  }

  std::string_view pattern_;
  const std::vector<Value>& values_;
  std::size_t at_ = 0;
  std::size_t used_ = 0;
  std::string result_;
};

}  // namespace

std::string format(std::string_view pattern, const std::vector<Value>& values) { return Formatter(pattern, values).run(); }

std::string quote_text(std::string_view text) {
  constexpr std::string_view signs = "\a\b\f\n\r\t\v\\\"", letters = "abfnrtv\\\"";
  std::string result = "\"";
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t length = runtime::utf8_length(text, at);
    const char c = text[at];
    if (const std::size_t known = signs.find(c); known != signs.npos) {
      result += {'\\', letters[known]};
    } else if (length == 0 || (length == 1 && (static_cast<unsigned char>(c) < 0x20 || c == 0x7F))) {
      result += "\\x" + runtime::to_hex(text.substr(at, 1));
    } else {
      result += text.substr(at, length);
    }
    at += std::max<std::size_t>(1, length);
  }
  return result + "\"";
}

}  // namespace skidpad::catalog::go_template
