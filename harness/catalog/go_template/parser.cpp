#include <algorithm>
#include <set>

#include "harness/catalog/go_template/lexer.hpp"
#include "harness/catalog/go_template/syntax.hpp"

namespace skidpad::catalog::go_template {
namespace {

/// The maximum nesting of actions and of parentheses.
constexpr std::size_t depth_max = 100;

class Parser {
 public:
  explicit Parser(std::string_view text) : tokens_(read_tokens(text)) {}

  Syntax parse() {
    syntax_.body = parse_nodes({}, 0);
    return std::move(syntax_);
  }

 private:
  using Ends = std::set<std::string_view>;

  /// Parses up to an action that begins with one of `ends`. Stops after its {{, and leaves the rest to the caller.
  std::vector<Node> parse_nodes(const Ends& ends, std::size_t depth) {
    if (depth > depth_max) throw Mistake{line(), "has more than " + std::to_string(depth_max) + " actions within each other"};
    const std::size_t opened = opened_;
    const std::string opened_word = opened_word_;
    std::vector<Node> nodes;
    while (at_ < tokens_.size()) {
      const Token& token = tokens_[at_++];
      if (token.kind == Token::Kind::text) {
        Node node;
        node.line = token.line;
        node.text = token.text;
        nodes.push_back(std::move(node));
        continue;
      }
      if (ends.contains(word())) return nodes;
      if (word() == "end" || word() == "else") {
        throw Mistake{line(), "has {{" + word() + "}} without an {{if}}, {{range}} or {{with}} before it"};
      }
      parse_action(nodes, depth);
    }
    if (!ends.empty()) throw Mistake{opened, "has a {{" + opened_word + "}} without its {{end}}"};
    return nodes;
  }

  void parse_action(std::vector<Node>& nodes, std::size_t depth) {
    Node node;
    node.line = line();
    const std::string first = word();
    if (first == "if" || first == "range" || first == "with") {
      ++at_;
      node.kind = first == "if" ? Node::Kind::if_else : first == "range" ? Node::Kind::range : Node::Kind::with;
      parse_branches(node, first, depth);
    } else if (first == "define" || first == "block") {
      ++at_;
      const std::string name = parse_name(first);
      if (first == "block") {
        node.kind = Node::Kind::call;
        node.text = name;
        node.pipeline = parse_pipeline(depth);
      }
      expect_close();
      remember(node.line, first);
      std::vector<Node> body = parse_nodes({"end"}, depth + 1);
      ++at_;
      expect_close();
      syntax_.templates[name] = std::move(body);
      if (first == "define") return;
    } else if (first == "template") {
      ++at_;
      node.kind = Node::Kind::call;
      node.text = parse_name(first);
      if (!at_close()) node.pipeline = parse_pipeline(depth);
      expect_close();
    } else {
      node.kind = Node::Kind::action;
      node.pipeline = parse_pipeline(depth);
      expect_close();
    }
    nodes.push_back(std::move(node));
  }

  /// Parses from after the keyword to the end of the action's {{end}}.
  void parse_branches(Node& node, const std::string& first, std::size_t depth) {
    node.pipeline = parse_pipeline(depth, first == "range");
    expect_close();
    remember(node.line, first);
    node.body = parse_nodes({"end", "else"}, depth + 1);
    if (word() == "else") {
      ++at_;
      if (word() == "if") {  // {{else if}} is an {{if}} inside of {{else}}, which share their {{end}}
        Node inner;
        inner.kind = Node::Kind::if_else;
        inner.line = line();
        ++at_;
        parse_branches(inner, "if", depth + 1);
        node.otherwise.push_back(std::move(inner));
        return;
      }
      expect_close();
      remember(node.line, first);
      node.otherwise = parse_nodes({"end"}, depth + 1);
    }
    ++at_;
    expect_close();
  }

  std::string parse_name(const std::string& action) {
    const std::string* name = at_ < tokens_.size() ? tokens_[at_].constant.as<std::string>() : nullptr;
    if (name == nullptr) throw Mistake{line(), "has a {{" + action + "}} without a name in quotes"};
    ++at_;
    return *name;
  }

  Pipeline parse_pipeline(std::size_t depth, bool is_range = false) {
    if (depth > depth_max) {
      throw Mistake{line(), "has more than " + std::to_string(depth_max) + " parentheses or actions within each other"};
    }
    Pipeline pipeline;
    pipeline.line = line();
    parse_variables(pipeline, is_range);
    do {
      Command command;
      while (starts_operand()) command.operands.push_back(parse_operand(depth));
      if (command.operands.empty()) {
        throw Mistake{line(),
                      "has " +
                          (at_ < tokens_.size() && !tokens_[at_].text.empty() ? "\"" + tokens_[at_].text + "\"" : std::string("nothing")) +
                          " where a value is expected"};
      }
      pipeline.commands.push_back(std::move(command));
    } while (take_sign("|"));
    return pipeline;
  }

  void parse_variables(Pipeline& pipeline, bool is_range) {
    const auto is_sign = [&](std::size_t at, std::string_view sign) {
      return at < tokens_.size() && tokens_[at].kind == Token::Kind::sign && tokens_[at].text == sign;
    };
    const auto is_variable = [&](std::size_t at) { return at < tokens_.size() && tokens_[at].kind == Token::Kind::variable; };
    std::size_t end = at_ + 1;
    if (!is_variable(at_)) return;
    if (is_range && is_sign(end, ",") && is_variable(end + 1)) end += 2;
    if (!is_sign(end, ":=") && !is_sign(end, "=")) return;
    for (; at_ < end; at_ += 2) pipeline.variables.push_back(tokens_[at_].text);
    pipeline.declares = tokens_[end].text == ":=";
    at_ = end + 1;
  }

  bool starts_operand() const {
    if (at_ >= tokens_.size()) return false;
    const Token& token = tokens_[at_];
    return token.kind != Token::Kind::close && (token.kind != Token::Kind::sign || token.text == "(");
  }

  Operand parse_operand(std::size_t depth) {
    const Token& token = tokens_[at_++];
    Operand operand;
    switch (token.kind) {
      case Token::Kind::constant: operand.constant = token.constant; break;
      case Token::Kind::dot: operand.kind = Operand::Kind::dot; break;
      case Token::Kind::field:
        operand.kind = Operand::Kind::dot;
        operand.fields.push_back(token.text);
        break;
      case Token::Kind::variable:
        operand.kind = Operand::Kind::variable;
        operand.name = token.text;
        break;
      case Token::Kind::word: read_word(token, operand); break;
      default:
        operand.kind = Operand::Kind::pipeline;
        operand.pipeline = std::make_shared<Pipeline>(parse_pipeline(depth + 1));
        if (!take_sign(")")) throw Mistake{token.line, "has a ( without its )"};
    }
    while (at_ < tokens_.size() && tokens_[at_].kind == Token::Kind::field && !tokens_[at_].after_space) {
      operand.fields.push_back(tokens_[at_++].text);
    }
    const bool takes_fields =
        operand.kind != Operand::Kind::constant && operand.kind != Operand::Kind::nil && operand.kind != Operand::Kind::function;
    if (!operand.fields.empty() && !takes_fields) {
      throw Mistake{token.line, "has \"." + operand.fields.front() + "\" right behind \"" + token.text + "\", which has no fields"};
    }
    return operand;
  }

  static void read_word(const Token& token, Operand& operand) {
    static const std::set<std::string_view> keywords{"if", "else", "end", "range", "with", "define", "block", "template"};
    if (keywords.contains(token.text)) throw Mistake{token.line, "has the keyword \"" + token.text + "\" where a value is expected"};
    if (token.text == "true" || token.text == "false") {
      operand.constant = Value(token.text == "true");
    } else {
      operand.kind = token.text == "nil" ? Operand::Kind::nil : Operand::Kind::function;
      operand.name = token.text;
    }
  }

  bool take_sign(std::string_view sign) {
    const bool is_there = at_ < tokens_.size() && tokens_[at_].kind == Token::Kind::sign && tokens_[at_].text == sign;
    at_ += is_there ? 1 : 0;
    return is_there;
  }
  bool at_close() const { return at_ < tokens_.size() && tokens_[at_].kind == Token::Kind::close; }
  void expect_close() {
    if (!at_close()) throw Mistake{line(), "has \"" + (at_ < tokens_.size() ? tokens_[at_].text : "") + "\" where }} is expected"};
    ++at_;
  }
  void remember(std::size_t line, const std::string& word) {
    opened_ = line;
    opened_word_ = word;
  }
  std::size_t line() const { return tokens_.empty() ? 1 : tokens_[std::min(at_, tokens_.size() - 1)].line; }
  std::string word() const { return at_ < tokens_.size() && tokens_[at_].kind == Token::Kind::word ? tokens_[at_].text : ""; }

  std::vector<Token> tokens_;
  std::size_t at_ = 0;
  std::size_t opened_ = 1;  ///< the line of the last {{if}} or similar action
  std::string opened_word_;
  Syntax syntax_;
};

}  // namespace

Syntax parse_template(std::string_view text) { return Parser(text).parse(); }

}  // namespace skidpad::catalog::go_template
