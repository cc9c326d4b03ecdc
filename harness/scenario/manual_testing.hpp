/// @file manual_testing.hpp
/// For tests: compares the output that a page of the manual shows with what skidpad printed.
/// A page marks such a block with "```text output LABEL". Within a block, "..." stands for text that was left out.
#pragma once

#include <regex>
#include <sstream>

#include "harness/scenario/scenario_testing.hpp"

namespace skidpad::scenario::testing {

enum class Match {
  lines,  ///< each line occurs, in order and apart from spacing: for simulated runs
  words,  ///< each word occurs, and numbers and units may differ: for runs in real time
};

/// All blocks of the page that have this label, one after the other.
inline std::string output_shown(const std::string& markdown, const std::string& label) {
  const std::string fence = "```text output " + label + "\n";
  std::string shown;
  for (std::size_t at = markdown.find(fence); at != std::string::npos; at = markdown.find(fence, at)) {
    at += fence.size();
    shown += markdown.substr(at, markdown.find("```", at) - at);
  }
  return shown;
}

inline std::string single_spaced(const std::string& text) {
  std::istringstream words(text);
  std::string spaced;
  for (std::string word; words >> word;) spaced += (spaced.empty() ? "" : " ") + word;
  return spaced;
}

/// The lines or words of `shown` that `printed` lacks.
inline std::vector<std::string> not_printed(const std::string& shown, const std::string& printed, Match match) {
  const std::string all = single_spaced(printed);
  const std::regex part(match == Match::lines ? R"(((?!\.\.\.).)+|\.\.\.)" : "[A-Za-z_]{3,}");
  std::vector<std::string> missing;
  std::size_t from = 0;
  for (std::sregex_iterator one(shown.begin(), shown.end(), part); one != std::sregex_iterator(); ++one) {
    const std::string wanted = single_spaced(one->str());
    if (wanted == "...") continue;
    const std::size_t at = all.find(wanted, from);
    if (at == std::string::npos) {
      missing.push_back(wanted);
    } else if (match == Match::lines) {
      from = at + wanted.size();
    }
  }
  return missing;
}

inline void expect_as_shown(const std::string& page, const std::string& label, const std::string& printed, Match match) {
  const std::string shown = output_shown(read_file(source_folder() / page), label);
  ASSERT_NE(shown, "") << page << " shows no output with the label " << label;
  EXPECT_EQ(not_printed(shown, printed, match), std::vector<std::string>()) << page << " differs from this output:\n" << printed;
}

}  // namespace skidpad::scenario::testing
