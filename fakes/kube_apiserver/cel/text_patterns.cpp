#include "fakes/kube_apiserver/cel/text_patterns.hpp"

#include <map>

namespace skidpad::fakes::kube_apiserver::cel {
namespace {

constexpr std::size_t recursive_size_max = 1000;

/// Takes the longest of several ways to match where it can.
std::regex regex_for(const std::string& text, const std::string& pattern) { return std::regex(pattern, text.size() <= recursive_size_max ? std::regex::ECMAScript : without_recursion); }

}  // namespace

/// The patterns of a definition come again with each of its objects, and reading one takes far longer than a search.
bool has_match(const std::string& text, const std::string& pattern) {
  constexpr std::size_t kept_max = 64, kept_size_max = 500;
  if (pattern.size() > kept_size_max) return std::regex_search(text, std::regex(pattern, without_recursion));
  thread_local std::map<std::string, std::regex> kept;
  if (kept.size() >= kept_max && !kept.contains(pattern)) kept.clear();
  return std::regex_search(text, kept.try_emplace(pattern, pattern, without_recursion).first->second);
}

std::string first_match(const std::string& text, const std::string& pattern) {
  const std::vector<std::string> first = all_matches(text, pattern, 1);
  return first.empty() ? "" : first[0];
}

std::vector<std::string> all_matches(const std::string& text, const std::string& pattern, std::int64_t limit) {
  const std::regex expression = regex_for(text, pattern);
  std::vector<std::string> found;
  for (std::sregex_iterator match(text.begin(), text.end(), expression); match != std::sregex_iterator() && limit != 0; ++match, --limit) found.push_back(match->str());
  return found;
}

}  // namespace skidpad::fakes::kube_apiserver::cel
