/// @file markdown.hpp
/// Builds a page in GitHub's Markdown. Texts may contain code spans and links; `<`, `*` and, in tables, `|` are escaped.
#pragma once

#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace skidpad::cli::reference {

std::string code(std::string_view text);
/// The anchor that GitHub gives a heading.
std::string anchor_of(std::string_view title);
/// The name as code, linked to the heading `prefix + name` on the same page.
std::string link_to(std::string_view name, const std::string& prefix = "");
/// With a capital letter, unless it starts with "etcd".
std::string capitalised(std::string_view text);

class Markdown {
 public:
  using Cells = std::initializer_list<std::string_view>;

  void heading(std::size_t level, std::string_view title);
  /// Nothing if the text is empty.
  void paragraph(std::string_view text);
  /// "- **Label:** text"; nothing if the text is empty.
  void item(std::string_view label, std::string_view text);
  /// The table appears with its first row.
  void table(Cells columns);
  void row(Cells cells);

  const std::string& text() const { return text_; }
  /// The titles of the headings of this level, in order.
  std::vector<std::string> titles(std::size_t level) const;
  /// The code with which each row of a table begins, and the title of its section.
  const std::multimap<std::string, std::string>& terms() const { return terms_; }

 private:
  void add_block(const std::string& block);

  std::string text_;
  std::vector<std::pair<std::size_t, std::string>> headings_;
  std::multimap<std::string, std::string> terms_;
  std::string pending_header_;
  bool is_in_list_ = false;
};

}  // namespace skidpad::cli::reference
