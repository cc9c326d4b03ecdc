#include "harness/client/kubernetes/exact_quantity.hpp"

#include <algorithm>
#include <cctype>

namespace skidpad::client::exact_quantity {
namespace {

[[noreturn]] void bad_quantity() {
  throw std::invalid_argument("quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'");
}

/// An unknown suffix that consists of valid suffix characters gets a different error message from any other.
[[noreturn]] void bad_suffix(std::string_view suffix) {
  std::size_t at = std::min(suffix.find_first_not_of("eEinumkKMGTP"), suffix.size());
  if (at < suffix.size() && (suffix[at] == '-' || suffix[at] == '+')) ++at;
  if (suffix.find_first_not_of("0123456789", at) != std::string_view::npos) bad_quantity();
  throw std::invalid_argument("unable to parse quantity's suffix");
}

constexpr Wide wide_max = (Wide{1} << 120);

Wide times(Wide value, Wide factor) {
  if (value != 0 && factor > wide_max / (value < 0 ? -value : value)) return value < 0 ? -wide_max : wide_max;
  return value * factor;
}

Wide power(int base, int exponent) {
  Wide result = 1;
  for (int i = 0; i < exponent; ++i) result = times(result, base);
  return result;
}

}  // namespace

Quantity parse(std::string_view text) {
  while (!text.empty() && std::isspace(static_cast<unsigned char>(text.front())) != 0) text.remove_prefix(1);
  while (!text.empty() && std::isspace(static_cast<unsigned char>(text.back())) != 0) text.remove_suffix(1);
  std::size_t at = 0;
  bool negative = false;
  if (at < text.size() && (text[at] == '+' || text[at] == '-')) negative = text[at++] == '-';
  Wide digits = 0;
  int decimals = 0;
  bool point = false;
  bool any = false;
  for (; at < text.size(); ++at) {
    if (text[at] == '.') {
      if (point) bad_quantity();
      point = true;
    } else if (text[at] >= '0' && text[at] <= '9') {
      any = true;
      if (digits > wide_max / 100) bad_quantity();
      digits = digits * 10 + (text[at] - '0');
      decimals += point ? 1 : 0;
    } else {
      break;
    }
  }
  if (!any) bad_quantity();
  const std::string_view suffix = text.substr(at);
  Quantity quantity;
  int exponent = 0;
  Wide factor = 1;
  static constexpr std::string_view binary[] = {"Ki", "Mi", "Gi", "Ti", "Pi", "Ei"};
  static constexpr std::pair<std::string_view, int> decimal[] = {{"n", -9}, {"u", -6}, {"m", -3}, {"", 0},   {"k", 3},
                                                                 {"M", 6},  {"G", 9},  {"T", 12}, {"P", 15}, {"E", 18}};
  bool known = false;
  for (int i = 0; i < 6; ++i) {
    if (suffix != binary[i]) continue;
    factor = power(1024, i + 1);
    quantity.suffix = Suffix::binary;
    known = true;
  }
  for (const auto& [name, value] : decimal) {
    if (suffix != name) continue;
    exponent = value;
    known = true;
  }
  if (!known && suffix.size() > 1 && (suffix[0] == 'e' || suffix[0] == 'E')) {
    std::size_t i = 1;
    const bool minus = suffix[i] == '-';
    if (suffix[i] == '-' || suffix[i] == '+') ++i;
    if (i >= suffix.size() || suffix.size() > 5) bad_suffix(suffix);
    for (; i < suffix.size(); ++i) {
      if (suffix[i] < '0' || suffix[i] > '9') bad_suffix(suffix);
      exponent = exponent * 10 + (suffix[i] - '0');
    }
    if (minus) exponent = -exponent;
    quantity.suffix = Suffix::exponent;
    known = true;
  }
  if (!known) bad_suffix(suffix);
  const int scale = 9 + exponent - decimals;
  Wide value = times(digits, factor);
  if (scale >= 0) {
    value = times(value, power(10, std::min(scale, 40)));
  } else {
    const Wide divisor = power(10, std::min(-scale, 36));
    value = value / divisor + (value % divisor != 0 ? 1 : 0);
  }
  quantity.nano = negative ? -value : value;
  return quantity;
}

}  // namespace skidpad::client::exact_quantity
