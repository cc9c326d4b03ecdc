#include "harness/catalog/shell_script.hpp"

#include <re2/re2.h>

#include "harness/catalog/service_fields.hpp"

namespace skidpad::catalog {

std::vector<std::vector<std::string>> commands_of_script(std::string_view script) {
  static const RE2 substitution(R"(\$\((?:[^()]|\([^()]*\))*\)|`[^`]*`)", RE2::Latin1);
  // A token is whitespace, a comment or a redirection; otherwise a word; otherwise a command terminator.
  static const RE2 token(
      R"((?s)[ \t\r]+|\\\n|#[^\n]*|[\d&]?[<>]+&? *[^\s;&|()]*|((?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|[^\s;&|()<>'"\\])+)|(['"].*|.))",
      RE2::Latin1);
  std::string text(script);
  RE2::GlobalReplace(&text, substitution, "$_");
  std::vector<std::vector<std::string>> commands(1);
  re2::StringPiece rest(text);
  for (std::string word, end; RE2::Consume(&rest, token, &word, &end);) {
    if (!end.empty() && !commands.back().empty()) commands.emplace_back();
    for (std::string& plain : split_command(word)) commands.back().push_back(std::move(plain));
  }
  return commands;
}

}  // namespace skidpad::catalog
