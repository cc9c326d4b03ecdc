#include "harness/cli/reference/markdown.hpp"

#include <cctype>
#include <utility>

namespace skidpad::cli::reference {
namespace {

std::string escaped(std::string_view text) {
  std::string result;
  bool is_code = false;
  for (const char character : text) {
    if (character == '`') is_code = !is_code;
    if (!is_code && (character == '<' || character == '*')) result += '\\';
    result += character == '\n' ? ' ' : character;
  }
  return result;
}

std::string table_line(Markdown::Cells cells) {
  std::string line = "|";
  for (const std::string_view cell : cells) {
    line += ' ';
    for (const char character : escaped(cell)) {
      if (character == '|') line += '\\';
      line += character;
    }
    line += " |";
  }
  return line + "\n";
}

}  // namespace

std::string code(std::string_view text) { return "`" + std::string(text) + "`"; }

std::string anchor_of(std::string_view title) {
  std::string anchor;
  for (const unsigned char character : title) {
    if (character == ' ') anchor += '-';
    else if (std::isalnum(character) != 0 || character == '-' || character == '_') anchor += static_cast<char>(std::tolower(character));
  }
  return anchor;
}

std::string link_to(std::string_view name, const std::string& prefix) {
  return "[" + code(name) + "](#" + anchor_of(prefix + std::string(name)) + ")";
}

std::string capitalised(std::string_view text) {
  std::string result(text);
  if (!text.empty() && !text.starts_with("etcd")) {
    result.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text.front())));
  }
  return result;
}

void Markdown::heading(std::size_t level, std::string_view title) {
  headings_.emplace_back(level, title);
  add_block(std::string(level, '#') + " " + escaped(title) + "\n");
}

std::vector<std::string> Markdown::titles(std::size_t level) const {
  std::vector<std::string> found;
  for (const auto& heading : headings_) {
    if (heading.first == level) found.push_back(heading.second);
  }
  return found;
}

void Markdown::paragraph(std::string_view text) {
  if (!text.empty()) add_block(escaped(text) + "\n");
}

void Markdown::item(std::string_view label, std::string_view text) {
  if (text.empty()) return;
  if (!std::exchange(is_in_list_, true)) text_ += '\n';
  text_ += "- **" + std::string(label) + ":** " + escaped(text) + "\n";
}

void Markdown::table(Cells columns) {
  pending_header_ = table_line(columns);
  for (std::size_t i = 0; i < columns.size(); ++i) pending_header_ += "|---";
  pending_header_ += "|\n";
}

void Markdown::row(Cells cells) {
  if (!pending_header_.empty()) add_block(std::exchange(pending_header_, ""));
  text_ += table_line(cells);
  if (const std::string_view first = *cells.begin(); first.starts_with('`') && !headings_.empty()) {
    terms_.emplace(first.substr(0, first.find('`', 1) + 1), headings_.back().second);
  }
}

void Markdown::add_block(const std::string& block) {
  text_ += (text_.empty() ? "" : "\n") + block;
  is_in_list_ = false;
}

}  // namespace skidpad::cli::reference
