#include "harness/client/cel/cel_parser.hpp"

namespace skidpad::client::cel {
namespace {

constexpr int depth_max = 100;
constexpr std::size_t integer_digits_max = 19;

Node node_of(NodeKind kind, std::size_t at, std::string name = "") {
  Node node;
  node.kind = kind;
  node.name = std::move(name);
  node.at = at;
  return node;
}

Node literal_of(std::size_t at, Json value) {
  Node node = node_of(NodeKind::literal, at);
  node.value = std::move(value);
  return node;
}

/// Names that CEL keeps for itself are written with underscores: "__namespace__", "a__dash__b".
std::string unescaped_field(const std::string& name) {
  static const std::pair<const char*, const char*> signs[] = {{"__underscores__", "__"}, {"__dot__", "."}, {"__dash__", "-"}, {"__slash__", "/"}};
  if (name.find("__") == std::string::npos) return name;
  std::string text = name;
  for (const auto& [escaped, sign] : signs) {
    for (std::size_t at = text.find(escaped); at != std::string::npos; at = text.find(escaped, at + 1)) text.replace(at, std::strlen(escaped), sign);
  }
  if (text == name && text.size() > 4 && text.compare(0, 2, "__") == 0 && text.compare(text.size() - 2, 2, "__") == 0) return text.substr(2, text.size() - 4);
  return text;
}

bool word_character(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; }

/// Behind the text that begins here with a quote; where it goes wrong if it never ends.
std::size_t text_end(const std::string& text, std::size_t at) {
  const std::string triple(3, text[at]);
  const bool is_long = text.compare(at, 3, triple) == 0;
  const std::string quote = is_long ? triple : triple.substr(0, 1);
  for (at += quote.size(); at < text.size(); ++at) {
    if (text.compare(at, quote.size(), quote) == 0) return at + quote.size();
    if (text[at] == '\\') ++at;
    if (!is_long && at < text.size() && text[at] == '\n') break;
  }
  return std::min(at, text.size());
}

/// Of the word, number, text or sign that begins here.
std::size_t token_end(const std::string& text, std::size_t at) {
  if (text[at] == '"' || text[at] == '\'') return text_end(text, at);
  if (!word_character(text[at])) {
    for (const char* pair : {"==", "!=", "<=", ">=", "&&", "||"}) {
      if (text.compare(at, 2, pair) == 0) return at + 2;
    }
    return at + 1;
  }
  while (at < text.size() && word_character(text[at])) ++at;
  return at;
}

/// Signs that mean nothing: the real compiler complains of each, goes on without it and says what else is wrong.
struct UnknownSigns {
  std::string rest;        ///< the text with blanks in their place
  std::string complaints;  ///< empty if there are none
};

UnknownSigns without_unknown_signs(const std::string& text) {
  UnknownSigns found{text, ""};
  for (std::size_t at = 0; at < text.size();) {
    const char sign = text[at];
    if (text.compare(at, 2, "//") == 0) {
      at = std::min(text.find('\n', at), text.size());
      continue;
    }
    const bool alone = (sign == '=' || sign == '&' || sign == '|') && token_end(text, at) == at + 1;
    const bool known = word_character(sign) || std::isspace(static_cast<unsigned char>(sign)) != 0 || (!alone && std::string_view("[]{}().,:?-+*/%!<>=&|'\"").find(sign) != std::string_view::npos);
    const std::size_t token = token_end(text, at);
    const bool open = (sign == '"' || sign == '\'') && (token < at + 2 || text[token - 1] != sign);  // a text that never ends
    if (known && !open) {
      at = token;
      continue;
    }
    std::size_t end = open ? token : at + 1;
    while (end < text.size() && (static_cast<unsigned char>(text[end]) & 0xC0) == 0x80) ++end;  // the rest of a character
    if (alone && end < text.size()) ++end;                                                    // the one that should have been its other half
    found.complaints += (found.complaints.empty() ? "" : "\n") + complaint(text, at, "Syntax error: token recognition error at: '" + text.substr(at, end - at) + "'");
    for (; at < end; ++at) found.rest[at] = ' ';
  }
  return found;
}

class Parser {
 public:
  /// @param shown  in complaints
  Parser(const std::string& text, const std::string& shown) : text_(text), shown_(shown) {}

  Node run() {
    Node node = ternary();
    skip();
    if (at_ < text_.size()) fail_at_rest();
    return node;
  }

 private:
  [[noreturn]] void fail_at_token(const std::string& wanted, bool could_go_on) {
    const std::string token = at_ < text_.size() ? text_.substr(at_, token_end(text_, at_) - at_) : "<EOF>";
    throw CelError(complaint(shown_, at_, std::string("Syntax error: ") + (could_go_on ? "extraneous" : "mismatched") + " input '" + token + "' expecting " + wanted));
  }
  /// Something follows the whole expression.
  [[noreturn]] void fail_at_rest() { fail_at_token("<EOF>", text_.find_first_not_of(" \t\r\n", token_end(text_, at_)) == std::string::npos); }
  /// The text ends, or a sign stands, where a value should be.
  [[noreturn]] void fail_without_value() {
    const std::size_t next = at_ < text_.size() ? text_.find_first_not_of(" \t\r\n", token_end(text_, at_)) : std::string::npos;
    const bool value_follows = next != std::string::npos && (word_character(text_[next]) || std::string_view("[{(.-!'\"").find(text_[next]) != std::string_view::npos);
    fail_at_token("{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}", value_follows);
  }
  [[noreturn]] void fail() {
    const std::string rest = at_ < text_.size() ? text_.substr(at_, 1) : "<EOF>";
    throw CelError(complaint(shown_, at_, "Syntax error: mismatched input '" + rest + "'"));
  }
  void skip() {
    for (; at_ < text_.size(); ++at_) {
      if (text_.compare(at_, 2, "//") == 0) {
        at_ = std::min(text_.find('\n', at_), text_.size());
        if (at_ == text_.size()) return;
      } else if (std::isspace(static_cast<unsigned char>(text_[at_])) == 0) {
        return;
      }
    }
  }
  bool take(std::string_view sign) {
    skip();
    if (text_.compare(at_, sign.size(), sign) != 0) return false;
    if (word_character(sign[0]) && at_ + sign.size() < text_.size() && word_character(text_[at_ + sign.size()])) return false;
    at_ += sign.size();
    return true;
  }
  void expect(std::string_view sign, const std::string& wanted = "") {
    if (take(sign)) return;
    if (at_ < text_.size() || (wanted.empty() && sign != ")")) fail();
    if (!wanted.empty()) fail_at_token(wanted, false);
    fail_at_end(")");
  }
  [[noreturn]] void fail_at_end(const std::string& missing) { throw CelError(complaint(shown_, at_, "Syntax error: missing '" + missing + "' at '<EOF>'")); }
  std::string word() {
    skip();
    const std::size_t start = at_;
    while (at_ < text_.size() && word_character(text_[at_])) ++at_;
    if (start == at_ || std::isdigit(static_cast<unsigned char>(text_[start])) != 0) fail();
    return text_.substr(start, at_ - start);
  }

  struct Deeper {
    explicit Deeper(Parser& parser) : parser(parser) {
      if (++parser.depth_ > depth_max) throw CelError(complaint(parser.shown_, 0, "expression recursion limit exceeded"));
    }
    ~Deeper() { --parser.depth_; }
    Parser& parser;
  };

  Node ternary() {
    const Deeper deeper(*this);
    Node condition = either();
    if (!take("?")) return condition;
    Node node = node_of(NodeKind::ternary, at_ - 1);
    node.parts.push_back(std::move(condition));
    node.parts.push_back(either());
    expect(":", "':'");
    node.parts.push_back(ternary());
    return node;
  }
  Node joined(NodeKind kind, const char* sign, Node (Parser::*part)()) {
    Node left = (this->*part)();
    if (!take(sign)) return left;
    Node node = node_of(kind, at_ - 2);
    node.parts.push_back(std::move(left));
    do {
      node.parts.push_back((this->*part)());
    } while (take(sign));
    return node;
  }
  Node either() { return joined(NodeKind::either, "||", &Parser::both); }
  Node both() { return joined(NodeKind::both, "&&", &Parser::relation); }
  /// After the sign has been taken.
  Node binary(const std::string& name, Node left, Node (Parser::*part)()) {
    Node node = node_of(NodeKind::call, at_ - name.size(), name);
    Node right = (this->*part)();
    node.parts.push_back(std::move(left));
    node.parts.push_back(std::move(right));
    return node;
  }
  Node relation() {
    Node left = sum();
    for (;;) {
      bool found = false;
      for (const char* sign : {"==", "!=", "<=", ">=", "<", ">", "in"}) {
        if (!take(sign)) continue;
        left = binary(sign, std::move(left), &Parser::sum);
        found = true;
        break;
      }
      if (!found) return left;
    }
  }
  Node sum() {
    Node left = product();
    for (;;) {
      if (take("+")) {
        left = binary("+", std::move(left), &Parser::product);
      } else if (take("-")) {
        left = binary("-", std::move(left), &Parser::product);
      } else {
        return left;
      }
    }
  }
  Node product() {
    Node left = unary();
    for (;;) {
      if (take("*")) {
        left = binary("*", std::move(left), &Parser::unary);
      } else if (take("/")) {
        left = binary("/", std::move(left), &Parser::unary);
      } else if (take("%")) {
        left = binary("%", std::move(left), &Parser::unary);
      } else {
        return left;
      }
    }
  }
  Node unary() {
    const Deeper deeper(*this);
    for (const char* sign : {"!", "-"}) {
      if (!take(sign)) continue;
      Node node = node_of(NodeKind::call, at_ - 1, sign);
      node.parts.push_back(unary());
      return node;
    }
    return member();
  }
  std::vector<Node> arguments() {
    std::vector<Node> list;
    if (take(")")) return list;
    if (at_ >= text_.size()) fail_at_token("{'[', '{', '(', ')', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}", false);
    do {
      list.push_back(ternary());
    } while (take(","));
    expect(")");
    return list;
  }
  Node member() {
    Node node = primary();
    for (;;) {
      skip();
      const std::size_t dot = at_;
      const bool optional_field = take(".?");
      if (optional_field || take(".")) {
        skip();
        const std::size_t field = at_;
        const std::string name = word();
        if (name == "true" || name == "false" || name == "null" || name == "in") {
          at_ = field;
          fail_at_token("IDENTIFIER", false);
        }
        skip();
        const std::size_t bracket = at_;
        if (!optional_field && take("(")) {
          node = method(std::move(node), name, bracket, arguments());
          continue;
        }
        Node next = node_of(NodeKind::select, dot, unescaped_field(name));
        next.optional = optional_field;
        next.parts.push_back(std::move(node));
        node = std::move(next);
      } else if (take("[")) {
        Node next = node_of(NodeKind::index, dot);
        next.optional = take("?");
        next.parts.push_back(std::move(node));
        next.parts.push_back(ternary());
        expect("]");
        node = std::move(next);
      } else {
        return node;
      }
    }
  }
  Node method(Node target, const std::string& name, std::size_t bracket, std::vector<Node> given) {
    const bool macro = name == "all" || name == "exists" || name == "exists_one" || name == "existsOne" || name == "map" || name == "filter" || name == "optMap";
    Node node = node_of(macro && given.size() >= 2 ? NodeKind::comprehension : NodeKind::method, bracket, name == "existsOne" ? "exists_one" : name);
    node.parts.push_back(std::move(target));
    if (node.kind == NodeKind::comprehension) {
      if (given[0].kind != NodeKind::identifier || given.size() > (name == "map" ? 3U : 2U)) fail();
      node.variable = given[0].name;
      given.erase(given.begin());
    }
    for (Node& each : given) node.parts.push_back(std::move(each));
    return node;
  }
  Node primary() {
    skip();
    if (at_ >= text_.size()) fail_without_value();
    if (take("(")) {
      Node node = ternary();
      expect(")");
      return node;
    }
    if (take("[")) {
      Node node = node_of(NodeKind::list, at_ - 1);
      while (!take("]")) {
        node.parts.push_back(ternary());
        if (!take(",")) {
          expect("]", "{']', ','}");
          break;
        }
        skip();
        if (at_ == text_.size()) fail_at_end("]");
      }
      return node;
    }
    if (take("{")) {
      Node node = node_of(NodeKind::map, at_ - 1);
      while (!take("}")) {
        node.parts.push_back(ternary());
        expect(":");
        node.parts.push_back(ternary());
        if (!take(",")) {
          expect("}", "{'}', ','}");
          break;
        }
      }
      return node;
    }
    const char c = text_[at_];
    const std::size_t start = at_;
    if (c == '"' || c == '\'') return literal_of(start, quoted(false));
    if ((c == 'r' || c == 'R' || c == 'b' || c == 'B') && at_ + 1 < text_.size() && (text_[at_ + 1] == '"' || text_[at_ + 1] == '\'')) {
      ++at_;
      return literal_of(start, quoted(c == 'r' || c == 'R'));
    }
    if (std::isdigit(static_cast<unsigned char>(c)) != 0 || c == '.') return literal_of(start, number());
    if (!word_character(c)) fail_without_value();
    const std::string name = word();
    if (name == "true" || name == "false") return literal_of(start, name == "true");
    if (name == "null") return literal_of(start, nullptr);
    skip();
    const std::size_t bracket = at_;
    if (!take("(")) return node_of(NodeKind::identifier, start, name);
    std::vector<Node> given = arguments();
    if (name == "has") {
      if (given.size() != 1 || given[0].kind != NodeKind::select) throw CelError(complaint(shown_, given.empty() ? bracket : given[0].at, "invalid argument to has() macro"));
      given[0].kind = NodeKind::present;
      return std::move(given[0]);
    }
    Node node = node_of(NodeKind::call, bracket, name);
    node.parts = std::move(given);
    return node;
  }
  Json number() {
    const std::size_t start = at_;
    const bool hexadecimal = text_.compare(at_, 2, "0x") == 0;
    if (hexadecimal) {
      at_ += 2;
      while (at_ < text_.size() && std::isxdigit(static_cast<unsigned char>(text_[at_])) != 0) ++at_;
      if (at_ == start + 2 || at_ > start + 17) fail();
      return static_cast<std::int64_t>(std::stoull(text_.substr(start + 2, at_ - start - 2), nullptr, 16));
    }
    bool whole = true;
    while (at_ < text_.size()) {
      const char c = text_[at_];
      const bool point = c == '.' && at_ + 1 < text_.size() && std::isdigit(static_cast<unsigned char>(text_[at_ + 1])) != 0;
      const bool exponent = (c == 'e' || c == 'E') && at_ > start;
      if (point || exponent) whole = false;
      if (exponent && at_ + 1 < text_.size() && (text_[at_ + 1] == '-' || text_[at_ + 1] == '+')) ++at_;
      if (std::isdigit(static_cast<unsigned char>(c)) == 0 && !point && !exponent) break;
      ++at_;
    }
    const std::string digits = text_.substr(start, at_ - start);
    if (take("u") || take("U")) {}
    if (!whole) {
      char* end = nullptr;
      const double value = std::strtod(digits.c_str(), &end);
      if (end == digits.c_str()) fail();
      return value;
    }
    if (digits.empty() || digits.size() >= integer_digits_max) throw CelError(complaint(shown_, start, "invalid int literal"));
    return static_cast<std::int64_t>(std::stoll(digits));
  }
  Json quoted(bool raw) {
    const char quote = text_[at_];
    const std::string triple(3, quote);
    const bool long_text = text_.compare(at_, 3, triple) == 0;
    at_ += long_text ? 3 : 1;
    std::string value;
    for (;;) {
      if (at_ >= text_.size()) fail();
      if (long_text ? text_.compare(at_, 3, triple) == 0 : text_[at_] == quote) break;
      if (raw || text_[at_] != '\\') {
        value += text_[at_++];
        continue;
      }
      if (at_ + 1 >= text_.size()) fail();
      const char c = text_[at_ + 1];
      at_ += 2;
      static constexpr std::string_view from = "abfnrtv\\?\"'`";
      static constexpr std::string_view to = "\a\b\f\n\r\t\v\\?\"'`";
      const std::size_t known = from.find(c);
      if (known != std::string_view::npos) {
        value += to[known];
      } else if (c == 'u' && at_ + 4 <= text_.size() && text_.find_first_not_of("0123456789abcdefABCDEF", at_) >= at_ + 4) {
        value += Json::parse("\"\\u" + text_.substr(at_, 4) + "\"", nullptr, false).get<std::string>();
        at_ += 4;
      } else {
        fail();
      }
    }
    at_ += long_text ? 3 : 1;
    return value;
  }

  const std::string& text_;
  const std::string& shown_;
  std::size_t at_ = 0;
  int depth_ = 0;
};

}  // namespace

Node parse_expression(const std::string& text) {
  const UnknownSigns unknown = without_unknown_signs(text);
  if (unknown.complaints.empty()) return Parser(text, text).run();
  std::string problem;
  try {
    (void)Parser(unknown.rest, text).run();
  } catch (const CelError& error) {
    problem = "\n" + error.message;
  }
  throw CelError(unknown.complaints + problem);
}

}  // namespace skidpad::client::cel
