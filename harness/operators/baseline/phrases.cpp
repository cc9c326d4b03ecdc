#include "harness/operators/baseline/phrases.hpp"

#include <re2/re2.h>

#include <algorithm>

namespace skidpad::operators {

std::vector<std::string> phrases_of(const std::vector<std::string>& lines) {
  static const RE2 items(R"(([^][,;\s"]+))", RE2::Latin1), words(R"(([[:alnum:]]+(?:\.\d[[:alnum:]]*)*))", RE2::Latin1);
  std::vector<std::string> phrases;
  for (const std::string& line : lines) {
    if (line.find("-----BEGIN ") != std::string::npos) continue;
    re2::StringPiece rest(line);
    for (re2::StringPiece item; RE2::FindAndConsume(&rest, items, &item);) {
      re2::StringPiece last;
      for (re2::StringPiece word; RE2::FindAndConsume(&item, words, &word); last = word) {
        phrases.push_back(last.empty() ? std::string(word) + "..." : std::string(last.begin(), word.end()));
      }
      if (!last.empty()) phrases.push_back("..." + std::string(last));
    }
  }
  std::ranges::sort(phrases);
  return phrases;
}

}  // namespace skidpad::operators
