// The manual as a whole: its links lead somewhere, and the README leads to every page.
#include <gtest/gtest.h>

#include <cctype>
#include <iterator>
#include <map>
#include <set>
#include <sstream>

#include "harness/scenario/manual_testing.hpp"

namespace skidpad::cli::documentation_test {
namespace {

using scenario::testing::files_below;
using scenario::testing::read_file;
using scenario::testing::source_folder;
using std::filesystem::path;

struct Outline {
  std::set<std::string> anchors;
  std::vector<std::string> relative_links;
};

/// As GitHub derives it.
std::string anchor_of(std::string_view heading) {
  std::string anchor;
  for (const unsigned char letter : heading.substr(heading.find(' ') + 1)) {
    if (letter == ' ') anchor += '-';
    if (std::isalnum(letter) != 0 || letter == '-' || letter == '_') anchor += static_cast<char>(std::tolower(letter));
  }
  return anchor;
}

Outline outline_of(const std::string& markdown) {
  Outline outline;
  std::map<std::string, int> uses;
  std::istringstream lines(markdown);
  bool is_fenced = false;
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("```")) is_fenced = !is_fenced;
    if (is_fenced) continue;
    if (line.starts_with('#')) {
      const std::string anchor = anchor_of(line);
      const int earlier = uses[anchor]++;
      outline.anchors.insert(earlier == 0 ? anchor : anchor + "-" + std::to_string(earlier));
    }
    for (std::size_t at = line.find("]("); at != std::string::npos; at = line.find("](", at)) {
      at += 2;
      const std::string link = line.substr(at, line.find(')', at) - at);
      if (link.find("://") == std::string::npos) outline.relative_links.push_back(link);
    }
  }
  return outline;
}

/// The README and every page of the manual.
const std::map<path, Outline>& pages() {
  static const auto all = [] {
    std::vector<path> files = files_below(source_folder() / "docs", ".md");
    files.push_back(source_folder() / "README.md");
    std::map<path, Outline> outlines;
    for (const path& file : files) outlines[file.lexically_normal()] = outline_of(read_file(file));
    return outlines;
  }();
  return all;
}

bool resolves(const path& page, const std::string& link) {
  const std::size_t hash = link.find('#');
  const path target = (hash == 0 ? page : page.parent_path() / link.substr(0, hash)).lexically_normal();
  if (hash == std::string::npos) return exists(target);
  return pages().contains(target) && pages().at(target).anchors.contains(link.substr(hash + 1));
}

/// The paths into the manual that a source file names. Those within a URL are left out.
std::vector<std::string> paths_named_in(const std::string& source) {
  constexpr std::string_view folder = "docs/";
  std::vector<std::string> paths;
  for (std::size_t at = source.find(folder); at != std::string::npos; at = source.find(folder, at + 1)) {
    if (at >= 2 && source[at - 1] == '/' && std::isalnum(static_cast<unsigned char>(source[at - 2])) != 0) continue;
    std::string named = source.substr(at, source.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789/-_.#", at) - at);
    while (named.ends_with('.')) named.pop_back();
    paths.push_back(named);
  }
  return paths;
}

std::vector<path> source_files() {
  std::vector<path> files{source_folder() / "dev", source_folder() / "CMakeLists.txt", source_folder() / "Dockerfile",
                          source_folder() / "action.yml"};
  for (const char* folder : {".github", "benchmarks", "cmake", "controllers", "docs/nightly", "fakes", "harness", "kind-configs",
                             "packaging", "reports", "scenarios"}) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(source_folder() / folder)) {
      const bool is_recorded = entry.path().string().find("/golden/") != std::string::npos;
      if (entry.is_regular_file() && !is_recorded) files.push_back(entry.path());
    }
  }
  return files;
}

TEST(ManualChecks, FindLinksAndNoticeBrokenOnes) {
  const Outline outline = outline_of("# What's `a_b`?\n[a](a.md#b), [c](https://example.com)\n```\n# [d](d.md)\n```\n## Keys\n## Keys\n");
  EXPECT_EQ(outline.anchors, (std::set<std::string>{"whats-a_b", "keys", "keys-1"}));
  EXPECT_EQ(outline.relative_links, std::vector<std::string>{"a.md#b"});
  EXPECT_EQ(paths_named_in("See example.com/docs/a and docs/tutorial.md."), std::vector<std::string>{"docs/tutorial.md"});
  EXPECT_FALSE(resolves(source_folder() / "README.md", "no-such-page.md"));
  EXPECT_FALSE(resolves(source_folder() / "README.md", "#no-such-heading"));
}

TEST(ManualChecks, NoticeOutputThatWasNotPrinted) {
  using scenario::testing::Match;
  using scenario::testing::not_printed;
  using Missing = std::vector<std::string>;
  const std::string shown =
      scenario::testing::output_shown("```text\nother\n```\n```text output a\nPASS  in 5 s, ...\n...\nall held\n```\n", "a");
  EXPECT_EQ(not_printed(shown, "PASS in\n5 s, at last\nall  held\n", Match::lines), Missing());
  EXPECT_EQ(not_printed(shown, "PASS in 6 s,\nall held\n", Match::lines), Missing{"PASS in 5 s,"});
  EXPECT_EQ(not_printed(shown, "all held\nPASS in 5 s,\n", Match::lines), Missing{"all held"});
  EXPECT_EQ(not_printed(shown, "PASS in 600 ms,\nall held\n", Match::words), Missing());
  EXPECT_EQ(not_printed(shown, "PASS in 5 s,\nall kept\n", Match::words), Missing{"held"});
}

TEST(ManualPages, HaveNoBrokenLinks) {
  for (const auto& [page, outline] : pages()) {
    for (const std::string& link : outline.relative_links) EXPECT_TRUE(resolves(page, link)) << page << " links to " << link;
  }
}

TEST(ManualPages, ExistWhereSourcesNameThem) {
  for (const path& file : source_files()) {
    std::ostringstream text;
    text << std::ifstream(file).rdbuf();  // much quicker than read_file() in a build without optimisation
    for (const std::string& named : paths_named_in(text.str())) {
      EXPECT_TRUE(resolves(source_folder() / "README.md", named)) << file << " names " << named;
    }
  }
}

TEST(ManualPages, AreAllLinkedFromTheReadme) {
  const std::string readme = read_file(source_folder() / "README.md");
  for (const path& page : files_below(source_folder() / "docs", ".md")) {
    EXPECT_NE(readme.find("](" + page.lexically_relative(source_folder()).string()), std::string::npos) << page;
  }
}

}  // namespace
}  // namespace skidpad::cli::documentation_test
