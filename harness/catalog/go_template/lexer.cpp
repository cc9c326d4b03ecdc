#include "harness/catalog/go_template/lexer.hpp"

#include <algorithm>
#include <charconv>

#include "harness/runtime/plain_text.hpp"

namespace skidpad::catalog::go_template {
namespace {

constexpr std::string_view blanks = " \t\r\n";

bool is_blank(char c) { return blanks.find(c) != std::string_view::npos; }
bool is_digit(char c) { return c >= '0' && c <= '9'; }
/// All non-ASCII bytes count as letters.
bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || static_cast<unsigned char>(c) >= 0x80; }
bool is_word(char c) { return is_letter(c) || is_digit(c); }

class Lexer {
 public:
  explicit Lexer(std::string_view text) : text_(text) {}

  std::vector<Token> read() {
    bool trims = false;
    while (at_ < text_.size()) {
      const std::size_t begin = at_;
      const std::size_t action = std::min(text_.find("{{", at_), text_.size());
      std::string_view plain = text_.substr(begin, action - begin);
      if (trims) plain.remove_prefix(std::min(plain.find_first_not_of(blanks), plain.size()));
      const bool trims_before = action + 3 < text_.size() && text_[action + 2] == '-' && is_blank(text_[action + 3]);
      if (trims_before) plain = plain.substr(0, plain.find_last_not_of(blanks) + 1);
      if (!plain.empty()) add(Token::Kind::text, std::string(plain));
      advance_to(action);
      if (action == text_.size()) break;
      advance_to(action + (trims_before ? 3 : 2));
      trims = read_action();
    }
    return std::move(tokens_);
  }

 private:
  /// True if what follows is trimmed.
  bool read_action() {
    const std::size_t opened = line_;
    if (const std::size_t comment = text_.find_first_not_of(blanks, at_);
        comment != text_.npos && text_.substr(comment).starts_with("/*")) {
      const std::size_t end = text_.find("*/", comment + 2);
      if (end == text_.npos) throw Mistake{opened, "has a comment without its end */"};
      advance_to(end + 2);
      const bool trims = closes_with_trim();
      if (!trims && !rest().starts_with("}}")) throw Mistake{line_, "has something behind a comment; expected }}"};
      advance_to(text_.find("}}", at_) + 2);
      return trims;
    }
    add(Token::Kind::open, "");
    for (;;) {
      const bool trims = closes_with_trim();
      const std::size_t content = std::min(text_.find_first_not_of(blanks, at_), text_.size());
      after_space_ = content > at_;
      if (!trims) advance_to(content);
      if (at_ == text_.size()) throw Mistake{opened, "has an action {{ without its end }}"};
      if (trims) advance_to(text_.find("}}", at_));
      if (rest().starts_with("}}")) {
        add(Token::Kind::close, "");
        advance_to(at_ + 2);
        return trims;
      }
      read_token();
    }
  }

  /// Whether whitespace and "-}}" come next.
  bool closes_with_trim() const {
    const std::size_t content = text_.find_first_not_of(blanks, at_);
    return content != text_.npos && content > at_ && text_.substr(content).starts_with("-}}");
  }

  void read_token() {
    const char c = text_[at_];
    const char next = at_ + 1 < text_.size() ? text_[at_ + 1] : ' ';
    if (c == '"' || c == '`' || c == '\'') return read_quoted(c);
    if (is_digit(c) || ((c == '-' || c == '+') && (is_digit(next) || next == '.')) || (c == '.' && is_digit(next))) return read_number();
    if (c == '.' && is_letter(next)) return add_word(Token::Kind::field, 1);
    if (c == '.') return add_sign(Token::Kind::dot, 1);
    if (c == '$') return add_word(Token::Kind::variable, 0);
    if (is_letter(c)) return add_word(Token::Kind::word, 0);
    if (c == ':' && next == '=') return add_sign(Token::Kind::sign, 2);
    if (std::string_view("()|,=").find(c) != std::string_view::npos) return add_sign(Token::Kind::sign, 1);
    throw Mistake{line_, "has \"" + std::string(text_.substr(at_, std::max<std::size_t>(1, runtime::utf8_length(text_, at_)))) +
                             "\" inside of {{ }}, where nothing begins with it"};
  }

  void add_word(Token::Kind kind, std::size_t skipped) {
    std::size_t end = at_ + 1;
    while (end < text_.size() && is_word(text_[end])) ++end;
    add(kind, std::string(text_.substr(at_ + skipped, end - at_ - skipped)));
    advance_to(end);
  }

  void add_sign(Token::Kind kind, std::size_t length) {
    add(kind, std::string(text_.substr(at_, length)));
    advance_to(at_ + length);
  }

  void read_number() {
    std::size_t end = at_ + 1;
    while (end < text_.size() && (is_word(text_[end]) || text_[end] == '.' ||
                                  ((text_[end] == '+' || text_[end] == '-') && (text_[end - 1] == 'e' || text_[end - 1] == 'E')))) {
      ++end;
    }
    const std::string_view text = text_.substr(at_, end - at_);
    Token& token = add(Token::Kind::constant, std::string(text));
    token.constant = number_of(text);
    advance_to(end);
  }

  Value number_of(std::string_view text) const {
    const bool negative = text.front() == '-';
    std::string_view digits = text.substr(negative || text.front() == '+' ? 1 : 0);
    int base = 10;
    const bool has_base = digits.size() > 2 && digits[0] == '0' && std::string_view("xXoObB").find(digits[1]) != std::string_view::npos;
    if (has_base) {
      base = digits[1] == 'x' || digits[1] == 'X' ? 16 : digits[1] == 'o' || digits[1] == 'O' ? 8 : 2;
      digits.remove_prefix(2);
    } else if (digits.size() > 1 && digits[0] == '0' && std::all_of(digits.begin(), digits.end(), is_digit)) {
      base = 8;
    }
    const std::string signed_digits = (negative ? "-" : "") + std::string(digits);
    const char* end = signed_digits.data() + signed_digits.size();
    std::int64_t number = 0;
    if (const auto whole = std::from_chars(signed_digits.data(), end, number, base); whole.ec == std::errc() && whole.ptr == end) {
      return int_value(number);
    }
    double real = 0;
    const auto read = std::from_chars(signed_digits.data(), end, real);
    if (base != 10 || read.ec != std::errc() || read.ptr != end) {
      throw Mistake{line_, "has \"" + std::string(text) + "\", which is no number"};
    }
    return {real};
  }

  void read_quoted(char quote) {
    const std::size_t opened = line_;
    std::string content;
    std::size_t at = at_ + 1;
    for (;; ++at) {
      if (at >= text_.size() || (text_[at] == '\n' && quote != '`')) {
        throw Mistake{opened, std::string("has a text without its closing ") + quote};
      }
      if (text_[at] == quote) break;
      if (text_[at] == '\\' && quote != '`') {
        at = read_escaped(at + 1, content);
      } else if (text_[at] != '\r') {
        content += text_[at];
      }
    }
    Token& token = add(Token::Kind::constant, std::string(text_.substr(at_, at + 1 - at_)));
    token.constant = quote == '\'' ? character_of(content) : Value(std::move(content));
    advance_to(at + 1);
  }

  /// Reads the escape sequence after a backslash. Returns the position of its last character.
  std::size_t read_escaped(std::size_t at, std::string& content) const {
    constexpr std::string_view letters = "abfnrtv\\'\"", meant = "\a\b\f\n\r\t\v\\'\"";
    const char c = at < text_.size() ? text_[at] : ' ';
    if (const std::size_t known = letters.find(c); known != letters.npos) {
      content += meant[known];
      return at;
    }
    const std::size_t length = c == 'x' ? 2 : c == 'u' ? 4 : c == 'U' ? 8 : c >= '0' && c <= '7' ? 3 : 0;
    const std::size_t begin = at + (c >= '0' && c <= '7' ? 0 : 1);
    std::uint32_t code = 0;
    const std::string_view digits = text_.substr(std::min(begin, text_.size()), length);
    const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), code, length == 3 ? 8 : 16);
    if (length == 0 || digits.size() != length || read.ec != std::errc() || read.ptr != digits.data() + length) {
      throw Mistake{line_, "has a text with an unknown sequence behind \\"};
    }
    if (length <= 3) {
      content += static_cast<char>(code);
    } else {
      if (code > 0x10FFFF || (code >= 0xD800 && code < 0xE000)) throw Mistake{line_, "has a text with a character that there is not"};
      runtime::append_character(content, code);
    }
    return begin + length - 1;
  }

  Value character_of(const std::string& content) const {
    if (content.empty() || runtime::utf8_length(content, 0) != content.size()) {
      throw Mistake{line_, "has something else than one character within ' '; expected \" around a text"};
    }
    std::uint32_t code = static_cast<unsigned char>(content[0]);
    if (content.size() > 1) code &= 0x7FU >> content.size();
    for (std::size_t at = 1; at < content.size(); ++at) code = code << 6U | (static_cast<unsigned char>(content[at]) & 0x3FU);
    return int_value(code);
  }

  Token& add(Token::Kind kind, std::string text) {
    Token token;
    token.kind = kind;
    token.line = line_;
    token.after_space = after_space_;
    token.text = std::move(text);
    return tokens_.emplace_back(std::move(token));
  }

  std::string_view rest() const { return text_.substr(at_); }
  void advance_to(std::size_t at) {
    line_ += static_cast<std::size_t>(
        std::count(text_.begin() + static_cast<std::ptrdiff_t>(at_), text_.begin() + static_cast<std::ptrdiff_t>(at), '\n'));
    at_ = at;
  }

  std::string_view text_;
  std::size_t at_ = 0;
  std::size_t line_ = 1;
  bool after_space_ = false;
  std::vector<Token> tokens_;
};

}  // namespace

std::vector<Token> read_tokens(std::string_view text) { return Lexer(text).read(); }

}  // namespace skidpad::catalog::go_template
