#include "harness/scenario/layout.hpp"

#include <algorithm>

#include "harness/language/values.hpp"

namespace skidpad::scenario {
namespace {

/// A line that has content.
struct Line {
  std::size_t number = 0;           ///< from 1
  std::string_view content;         ///< without indentation and comment
  std::vector<std::size_t> begins;  ///< columns of its dashes and of what follows them
};

/// An indentation level at which a later line could continue.
struct Level {
  std::size_t column = 0;
  std::size_t line = 0;  ///< the last line that began in this column
};

Line read_line(std::string_view text, std::size_t number) {
  Line line{.number = number, .content = text.substr(0, text.find(" #")), .begins = {}};
  const std::size_t end = line.content.find_last_not_of(" \r");
  line.content = line.content.substr(0, end == std::string_view::npos ? 0 : end + 1);
  std::size_t column = 1;
  const auto skip = [&](std::size_t count) {
    line.content.remove_prefix(count);
    column += count;
  };
  skip(std::min(line.content.find_first_not_of(' '), line.content.size()));
  if (line.content.starts_with('#')) line.content = {};
  if (line.content.empty()) return line;
  line.begins.push_back(column);
  while (line.content.starts_with("- ")) {
    skip(std::min(line.content.find_first_not_of(' ', 1), line.content.size()));
    line.begins.push_back(column);
  }
  return line;
}

bool has_key(const Line& line) { return line.content.ends_with(':') || line.content.find(": ") != std::string_view::npos; }

/// Whether the lines below it are text, as after `key: |` or `- >-`.
bool opens_block(const Line& line) {
  const std::string_view word = line.content.substr(line.content.rfind(' ') + 1);
  return (word.starts_with('|') || word.starts_with('>')) && word.find_first_not_of("+-123456789", 1) == std::string_view::npos;
}

/// Plain words, which are a value in the wrong place or a key without its colon.
bool lacks_colon(const Line& line) {
  return !has_key(line) && line.begins.size() == 1 && line.content.find_first_of("[]{},\"'|>") == std::string_view::npos;
}

Refusal refuse_line(const Line& line, std::string what) {
  return Refusal{Stage::text, {line.number, line.begins.front()}, "document", std::move(what)};
}
Refusal refuse_without_colon(const Line& line) {
  return refuse_line(line, language::in_quotes(line.content) + " has no colon; expected KEY: VALUE");
}

}  // namespace

std::optional<Refusal> find_layout_trouble(std::string_view text, std::size_t line_of_end) {
  std::vector<Level> levels;
  Line before;
  for (std::size_t number = 1; number <= line_of_end && !text.empty(); ++number) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    const Line line = read_line(text.substr(0, end), number);
    text.remove_prefix(std::min(end + 1, text.size()));
    if (line.begins.empty() || line.content == "---") continue;
    const std::size_t column = line.begins.front();
    if (opens_block(before) && column > (has_key(before) ? before.begins.back() : before.begins.front())) continue;
    const bool is_deeper = !levels.empty() && column > levels.back().column;
    if (is_deeper && has_key(before) && !before.content.ends_with(':') && has_key(line)) {
      return refuse_line(line, "is indented deeper than line " + std::to_string(before.number) +
                                   ", which has a value already; expected both to begin in the same column");
    }
    std::optional<Level> deeper;
    while (!levels.empty() && levels.back().column > column) {
      deeper = levels.back();
      levels.pop_back();
    }
    if (deeper && (levels.empty() || levels.back().column != column)) {
      return refuse_line(line, "begins in column " + std::to_string(column) + ", where nothing above it does; expected column " +
                                   std::to_string(deeper->column) + ", as line " + std::to_string(deeper->line) + " does");
    }
    // Plain words below a key may be its value, unless a key follows them.
    if (lacks_colon(line) && !is_deeper) return refuse_without_colon(line);
    if (!before.begins.empty() && before.begins.front() == column && lacks_colon(before)) return refuse_without_colon(before);
    for (const std::size_t begin : line.begins) {
      if (levels.empty() || levels.back().column < begin) levels.push_back({begin, number});
      else levels.back().line = number;
    }
    before = line;
  }
  return std::nullopt;
}

}  // namespace skidpad::scenario
