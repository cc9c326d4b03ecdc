// Goal: a scenario reads the same however it was saved, pasted or typed.
// Method: the scenarios of the tree are written again with seeded slips, each of which leaves one meaning, and compared with the clean
// ones.
#include <gtest/gtest.h>

#include <map>
#include <regex>
#include <sstream>

#include "harness/language/spelling.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/random.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/scenario_testing.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::scenario {
namespace {

using runtime::Random;

std::string replaced(const std::string& text, const char* pattern, const char* by) {
  static std::map<std::string, std::regex> compiled;
  return std::regex_replace(text, compiled.try_emplace(pattern, pattern).first->second, by);
}

/// Of characters that UTF-8 writes in at most three bytes.
std::string utf16(const std::string& text) {
  std::string bytes = "\xFF\xFE";
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t length = runtime::utf8_length(text, at);
    unsigned character = static_cast<unsigned char>(text[at]) & (length == 1 ? 0x7Fu : 0x3Fu >> (length - 1));
    for (std::size_t i = 1; i < length; ++i) character = character << 6 | (static_cast<unsigned char>(text[at + i]) & 0x3Fu);
    bytes += {static_cast<char>(character & 255), static_cast<char>(character >> 8)};
    at += length;
  }
  return bytes;
}

struct Slip {
  const char* name;
  std::string (*make)(const std::string& line);
};

/// Of one line. Names of the user's own and what is in a comment stay as they are.
const Slip slips[] = {
    {"number in quotes",
     [](const std::string& line) { return replaced(line, "^( *(?:etcd|workers|clients|replicas|keys): )([0-9]+)$", "$1\"$2\""); }},
    {"number of a spreadsheet",
     [](const std::string& line) { return replaced(line, "^( *(?:etcd|workers|clients|replicas|keys): )([0-9]+)$", "$1$2.0"); }},
    {"Yes and OFF", [](const std::string& line) { return replaced(replaced(line, ": true$", ": Yes"), ": false$", ": \"OFF\""); }},
    {"time without quotes", [](const std::string& line) { return replaced(line, ": \"([0-9]+m?s)\"$", ": $1"); }},
    {"space before the unit", [](const std::string& line) { return replaced(line, "\"([0-9]+)(m?s)\"$", "\"$1 $2\""); }},
    {"seconds in words", [](const std::string& line) { return replaced(line, "\"([0-9]+)s\"$", "\"$1 Seconds\""); }},
    {"star for x", [](const std::string& line) { return replaced(line, "([0-9])x ([a-z])", "$1 * $2"); }},
    {"typographic quotes", [](const std::string& line) { return replaced(line, ": \"([^\"]*)\"$", ": “$1”"); }},
    {"capital key",
     [](const std::string& line) { return replaced(replaced(line, "^( *(?:- )?)kind:", "$1Kind:"), "^deadline:", "DEADLINE:"); }},
    {"hyphen in a key", [](const std::string& line) { return replaced(line, "^(steady|blast)_", "$1-"); }},
    {"hyphen in a word", [](const std::string& line) { return replaced(line, "((?:kind|target): [a-z]+)_", "$1-"); }},
    {"tab at the end", [](const std::string& line) { return line.starts_with('#') ? line : line + " \t"; }},
    {"comment after a tab", [](const std::string& line) { return line.empty() || line.starts_with('#') ? line : line + "\t# why"; }},
    {"no-break space", [](const std::string& line) { return line.starts_with('#') ? line : replaced(line, ": ", ":\xC2\xA0"); }},
};

constexpr std::size_t truth_slip = 2;

const std::pair<const char*, std::string (*)(const std::string& text)> ways_to_save[] = {
    {"as it is", [](const std::string& text) { return text; }},
    {"byte order mark", [](const std::string& text) { return "\xEF\xBB\xBF" + text; }},
    {"Windows line ends", [](const std::string& text) { return replaced(text, "\n", "\r\n"); }},
    {"UTF-16", [](const std::string& text) { return utf16(replaced(text, "\n", "\r\n")); }},
    {"fence of Markdown", [](const std::string& text) { return "```yaml\n" + text + "```\n"; }},
    {"document marks", [](const std::string& text) { return "---\n" + text + "---\n"; }},
    {"no last newline", [](const std::string& text) { return text.substr(0, text.size() - 1); }},
};

TEST(LoadScenario, TakesOffOneFenceAsWhoeverLooksForALineLaterDoes) {
  const auto file = testing::tree_scenarios().front();
  EXPECT_THROW(parse_scenario("```\n```yaml\n" + testing::read_file(file) + "```\n```\n", file.string()), ScenarioError);
}

TEST(LoadScenario, ReadsAlikeHoweverItWasSavedOrTyped) {
  Random random(20'261'223);
  std::vector<int> made(std::size(slips));
  for (const auto& file : testing::tree_scenarios()) {
    const std::string clean = testing::read_file(file);
    const Scenario expected = parse_scenario(clean, file.string());
    const std::size_t slip = random.below(std::size(slips));
    std::string text;
    std::istringstream lines(clean);
    std::size_t block_key = std::string::npos;  // its column; blocks of text and Kubernetes objects are taken as written
    for (std::string line; std::getline(lines, line);) {
      const std::size_t column = line.find_first_not_of(' ');
      if (column <= block_key) {
        block_key = line.ends_with(": |") || line.ends_with(" object:") || line.ends_with("- objects:") ? column : std::string::npos;
      }
      if (block_key != std::string::npos) {
        text += line + "\n";
        continue;
      }
      const bool is_truth = line.ends_with(": true") || line.ends_with(": false");  // so few that chance would miss them
      const std::size_t chosen = is_truth ? truth_slip : random.below(3) == 0 ? random.below(std::size(slips)) : slip;
      const std::string slipped = slips[chosen].make(line);
      made[chosen] += slipped != line ? 1 : 0;
      text += slipped + "\n";
    }
    const auto& [name, save] = ways_to_save[random.below(std::size(ways_to_save))];
    SCOPED_TRACE(file.string() + ", " + name);
    try {
      EXPECT_EQ(parse_scenario(save(text), file.string()), expected) << text;
    } catch (const ScenarioError& refused) {
      ADD_FAILURE() << refused.what() << "\n" << text;
    }
  }
  for (std::size_t slip = 0; slip < std::size(slips); ++slip) EXPECT_GT(made[slip], 0) << slips[slip].name << " was never made";
}

/// A word that another spelling of a second word could be would be guessed for it.
template <class Enum>
void expect_each_word_to_be_told(Enum any) {
  std::vector<std::string_view> known;
  for (const auto& word : words(any)) known.push_back(word.text);
  for (const std::string_view word : known) EXPECT_EQ(guess_word(" " + std::string(word), known), word);
}

TEST(Words, DifferInMoreThanCaseAndJoints) {
  expect_each_word_to_be_told(Timer{});
  expect_each_word_to_be_told(FaultKind{});
}

}  // namespace
}  // namespace skidpad::scenario
