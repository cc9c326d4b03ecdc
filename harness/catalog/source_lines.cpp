#include "harness/catalog/source_lines.hpp"

#include <set>

namespace skidpad::catalog {
namespace {

using NumberedLines = std::set<std::pair<std::string_view, std::size_t>>;

std::vector<std::string_view> trimmed_lines_of(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    lines.push_back(line.substr(0, line.find_last_not_of(" \t\r") + 1));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
  return lines;
}

void trace_entries(YamlValue& value, const std::vector<std::string_view>& rendered, const NumberedLines& source) {
  for (YamlEntry& entry : value.entries) {
    const std::size_t index = (value.is_map() ? entry.key_position : entry.value.position).line - 1;
    const auto found = index < rendered.size() ? source.lower_bound({rendered[index], value.position.line}) : source.end();
    entry.key_position.line = entry.value.position.line =
        found != source.end() && found->first == rendered[index] ? found->second : value.position.line;
    trace_entries(entry.value, rendered, source);
  }
}

}  // namespace

void trace_to_source(YamlValue& document, std::string_view rendered, std::string_view source) {
  if (rendered == source) return;
  NumberedLines numbered;
  for (const std::string_view line : trimmed_lines_of(source)) numbered.emplace(line, numbered.size() + 1);
  document.position.line = 1;
  trace_entries(document, trimmed_lines_of(rendered), numbered);
}

}  // namespace skidpad::catalog
