#include "harness/history/value_ranges.hpp"

#include <charconv>

namespace skidpad::history {

std::string to_ranges(std::span<const std::int64_t> sorted) {
  std::string text;
  for (std::size_t first = 0, last = 0; first < sorted.size(); first = ++last) {
    while (last + 1 < sorted.size() && sorted[last + 1] > sorted[last] && sorted[last + 1] - 1 == sorted[last]) ++last;
    if (first > 0) text += ' ';
    text += std::to_string(sorted[first]);
    if (last > first) text += ".." + std::to_string(sorted[last]);
  }
  return text;
}

std::optional<std::vector<std::int64_t>> parse_ranges(std::string_view text) {
  const auto take = [&text](std::int64_t& number) {
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    text.remove_prefix(std::size_t(end - text.data()));
    return error == std::errc();
  };
  const auto skip = [&text](std::string_view start) {
    const bool is_there = text.starts_with(start);
    if (is_there) text.remove_prefix(start.size());
    return is_there;
  };
  std::vector<std::int64_t> values;
  while (!text.empty()) {
    std::int64_t first = 0;
    if ((!values.empty() && !skip(" ")) || !take(first) || (!values.empty() && first < values.back())) return std::nullopt;
    std::int64_t last = first;
    if (skip("..") && (!take(last) || last < first)) return std::nullopt;
    if (std::uint64_t(last) - std::uint64_t(first) >= range_values_max - values.size()) return std::nullopt;
    for (; first < last; ++first) values.push_back(first);
    values.push_back(last);
  }
  return values;
}

}  // namespace skidpad::history
