#include "harness/machines/node_command.hpp"

#include <utility>

namespace skidpad::machines {

namespace {

bool is_alphanumeric(char character) {
  return (character >= 'a' && character <= 'z') || (character >= 'A' && character <= 'Z') || (character >= '0' && character <= '9');
}

/// Encodes the text as a printf format: every character other than a letter or digit becomes \ooo.
std::string octal(std::string_view text) {
  std::string encoded;
  for (const char character : text) {
    if (is_alphanumeric(character) || character == ' ' || character == '/') {
      encoded += character;
      continue;
    }
    const auto byte = static_cast<unsigned char>(character);
    encoded += '\\';
    for (const int shift : {6, 3, 0}) encoded += static_cast<char>('0' + ((byte >> shift) & 7));
  }
  return encoded;
}

}  // namespace

std::string shell_line(const std::vector<std::string>& argv) {
  std::string line;
  for (const std::string& word : argv) line += (line.empty() ? "" : " ") + shell_quoted(word);
  return line;
}

std::vector<std::string> words_of_line(std::string_view line) {
  std::vector<std::string> words;
  bool in_word = false, in_quotes = false;
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (line[i] == ' ' && !in_quotes) {
      in_word = false;
      continue;
    }
    if (!std::exchange(in_word, true)) words.emplace_back();
    if (line[i] == '\'') in_quotes = !in_quotes;
    else if (line[i] == '\\' && !in_quotes && i + 1 < line.size()) words.back() += line[++i];
    else words.back() += line[i];
  }
  return words;
}

std::string node_script(const std::vector<std::string>& argv) {
  // Even plain words are quoted: as the first word, "a=b" would be an assignment, and "if" a keyword.
  std::string command;
  for (const std::string& word : argv) {
    std::string quoted = shell_quoted(word);
    if (quoted[0] != '\'') quoted = "'" + quoted + "'";
    command += quoted + " ";
  }
  return "PATH=\"$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin\" LC_ALL=C; export PATH LC_ALL; " + command +
         "; code=$?; [ \"$code\" -ne 255 ] || code=254; exit \"$code\"";
}

std::string login_shell_script(const std::vector<std::string>& argv, bool by_sudo) {
  const std::string shell = "/bin/sh -c 'eval \"$(printf \"$1\")\"' skidpad '" + octal(node_script(argv)) + "'";
  return by_sudo ? "exec sudo -n -- /usr/bin/env \"SSH_CONNECTION=$SSH_CONNECTION\" " + shell : "exec " + shell;
}

}  // namespace skidpad::machines
