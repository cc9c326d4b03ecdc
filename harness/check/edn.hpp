/// @file edn.hpp
/// Reads EDN, in which Jepsen and Porcupine write their histories, and JSON: it is the same but for a colon behind each key, and `//`
/// before comments where people add some. Promise: any text gives values or one UsageError "FILE:LINE: document: what is wrong"; time in
/// proportion to the text. Not kept: the difference between `:ok`, `ok` and "ok", tags (`#inst`), and what makes a list a vector or a set.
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
  std::vector<EdnValue> items;    ///< of a list; of a map its keys and values in turn
  std::size_t line = 0;           ///< where it begins, from 1

  /// The value of a key, nil where there is none.
  const EdnValue& at(std::string_view key) const;
  bool is_pair() const { return kind == Kind::list && items.size() == 2; }
};

/// As one text: equal values, equal texts. "nil" for nil.
std::string to_text(const EdnValue& value);

class EdnReader {
 public:
  /// @param line  of the file that `text` begins on.
  EdnReader(std::string_view text, std::string_view file, std::size_t line = 1) : text_(text), file_(file), line_(line) {}

  /// The next value of the text; false at its end.
  bool next(EdnValue& value);
  /// The same, but lists are gone into: one value at a time however long a list that holds all of them.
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
  std::string closing_;   ///< of the lists gone into
};

}  // namespace skidpad::check
