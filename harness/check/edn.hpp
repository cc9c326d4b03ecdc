/// @file edn.hpp
/// Reads EDN, in which Jepsen and Porcupine write their histories. Also reads JSON, which differs only in the colon after each key, and in
/// `//` comments that people may add.
/// Promise: any text gives values or one UsageError "FILE:LINE: document: what is wrong", in time linear in its length.
/// Not kept: the difference between `:ok`, `ok` and "ok", tags (`#inst`), and the difference between lists, vectors and sets.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace skidpad::check {

struct EdnValue {
  enum class Kind {
    nil,
    word,
    list,
    map
  };
  Kind kind = Kind::nil;
  std::string text;               ///< of a word: a text, number, keyword or symbol
  std::vector<EdnValue> items;    ///< a list's items, or a map's keys and values alternating
  std::size_t line = 0;           ///< where it begins, from 1

  /// The value of a key, nil where there is none.
  const EdnValue& at(std::string_view key) const;
  bool is_pair() const { return kind == Kind::list && items.size() == 2; }
};

/// The value as text; equal values give equal texts. "nil" for nil.
std::string to_text(const EdnValue& value);

class EdnReader {
 public:
  /// @param line  the line of the file on which `text` begins
  EdnReader(std::string_view text, std::string_view file, std::size_t line = 1) : text_(text), file_(file), line_(line) {}

  /// The next value of the text; false at its end.
  bool next(EdnValue& value);
  /// Like next(), but descends into lists. It returns one value at a time, even if one long list holds all of them.
  bool next_inside_lists(EdnValue& value);

 private:
  [[noreturn]] void refuse(std::size_t line, const std::string& what) const;
  void skip_blanks();
  void read(EdnValue& value, std::size_t depth);
  void read_items(EdnValue& value, char end, std::size_t depth);
  void read_quoted(std::string& text);
  void read_escape(std::string& text);
  std::uint32_t read_hexadecimal();

  std::string_view text_;
  std::string file_;
  std::size_t at_ = 0;
  std::size_t line_;
  std::string closing_;   ///< closing brackets of the open lists
};

}  // namespace skidpad::check
