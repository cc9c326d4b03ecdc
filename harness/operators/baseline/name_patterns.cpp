#include "harness/operators/baseline/name_patterns.hpp"

#include <re2/re2.h>

namespace skidpad::operators {
namespace {

bool is_in_word(char c) { return c == '*' || std::isalnum(static_cast<unsigned char>(c)) != 0; }

bool fits_name_pattern(std::string_view pattern, std::string_view name) {
  auto next = name.begin();
  for (const char c : pattern) {
    if (next == name.end() || (c == '*' ? !is_in_word(*next) : c != *next)) return false;
    next = c == '*' ? std::find_if_not(next, name.end(), is_in_word) : next + 1;
  }
  return next == name.end();
}

/// Whether one generator may have made both. "ready" and "failed" are just different words.
bool look_generated(std::string_view one, std::string_view other) {
  const auto has_digit = [](std::string_view word) { return word.find_first_of("0123456789") != std::string_view::npos; };
  return is_in_word(one.front()) && is_in_word(other.front()) && (one.size() == other.size() || (has_digit(one) && has_digit(other)));
}

/// "" if the names have no common pattern.
std::string common_pattern(std::string_view one, std::string_view other) {
  const auto ours = words_of_name(one), theirs = words_of_name(other);
  if (ours.size() != theirs.size()) return "";
  std::string pattern;
  for (std::size_t index = 0; index < ours.size(); ++index) {
    if (ours[index] != theirs[index] && !look_generated(ours[index], theirs[index])) return "";
    pattern += ours[index] == theirs[index] ? ours[index] : "*";
  }
  return pattern;
}

std::pair<std::ptrdiff_t, std::ptrdiff_t> width_of_pattern(const std::string& pattern) {
  return {std::ranges::count(pattern, '*'), -std::ssize(pattern)};
}

/// For each name that only `ours` has, adds the narrowest pattern that also matches a name that only `theirs` has.
void add_patterns_between(const std::set<std::string>& ours, const std::set<std::string>& theirs, std::set<std::string>& patterns) {
  std::vector<std::string> only_theirs;
  std::ranges::set_difference(theirs, ours, std::back_inserter(only_theirs));
  for (const std::string& name : ours) {
    if (theirs.contains(name) ||
        std::ranges::any_of(patterns, [&name](const std::string& known) { return fits_name_pattern(known, name); })) {
      continue;
    }
    std::string best;
    for (const std::string& other : only_theirs) {
      const std::string pattern = common_pattern(name, other);
      if (!pattern.empty() && (best.empty() || width_of_pattern(pattern) < width_of_pattern(best))) best = pattern;
    }
    if (!best.empty()) patterns.insert(best);
  }
}

}  // namespace

std::vector<std::string_view> words_of_name(std::string_view name) {
  std::vector<std::string_view> words;
  for (auto next = name.begin(); next != name.end(); next += std::ssize(words.back())) {
    words.emplace_back(next, std::max(next + 1, std::find_if_not(next, name.end(), is_in_word)));
  }
  return words;
}

std::string without_chosen_parts(std::string name, std::string_view generate_name) {
  static const RE2 uid_or_time(R"([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|\b20\d\d(?:-?\d\d){2}(?:[-t.]?\d\d){0,3}z?\b|\b\d{8,}\b)");
  static const RE2 numbered(R"(\b(worker|control-plane)-\d+\b|(kube-api-access)-\w{5}\b|-[4-9bcdf]{6,10}\b)");
  constexpr std::size_t suffix_size = 5, prefix_size_max = 58;
  if (!generate_name.empty() && name.size() > suffix_size &&
      name.substr(0, name.size() - suffix_size).ends_with(generate_name.substr(0, prefix_size_max))) {
    name.replace(name.size() - suffix_size, suffix_size, "*");
  }
  RE2::GlobalReplace(&name, uid_or_time, "*");
  RE2::GlobalReplace(&name, numbered, R"(\1\2-*)");
  return name;
}

std::string NamePatterns::of(const std::string& name) const {
  const auto found = std::ranges::find_if(patterns, [&name](const std::string& pattern) { return fits_name_pattern(pattern, name); });
  return found == patterns.end() || std::ranges::binary_search(fixed, name) ? name : *found;
}

std::string pattern_in(const PatternsByResource& all, const std::string& resource, const std::string& name) {
  const auto found = all.find(resource);
  return found == all.end() ? name : found->second.of(name);
}

NamePatterns learn_patterns(std::span<const std::set<std::string>> runs) {
  std::set<std::string> patterns, names;
  for (const auto& ours : runs) {
    names.insert(ours.begin(), ours.end());
    for (const auto& theirs : runs) add_patterns_between(ours, theirs, patterns);
  }
  const auto is_in_all = [&runs](const std::string& name) {
    return std::ranges::all_of(runs, [&name](const auto& run) { return run.contains(name); });
  };
  NamePatterns learned{{patterns.begin(), patterns.end()}, {}};
  for (const std::string& name : names) {
    if (name.find('*') != std::string::npos && is_in_all(name)) learned.patterns.push_back(name);
  }
  std::ranges::stable_sort(learned.patterns, {}, width_of_pattern);
  for (const std::string& name : names) {
    if (learned.of(name) != name && is_in_all(name)) learned.fixed.push_back(name);
  }
  return learned;
}

}  // namespace skidpad::operators
