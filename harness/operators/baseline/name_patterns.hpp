/// @file name_patterns.hpp
/// Learns which words of names are generated, from the names that several runs had. Also serves for the paths of fields.
#pragma once

#include <set>
#include <span>

#include "harness/history/typed_event.hpp"

namespace skidpad::operators {

/// Runs of letters, digits and `*`, and each other character by itself.
std::vector<std::string_view> words_of_name(std::string_view name);

/// With `*` for what Kubernetes or the cluster chooses anew each time, even if a few runs agree on it: UIDs, times, hashes of pod templates
/// and the numbers of nodes.
std::string without_chosen_parts(std::string name, std::string_view generate_name = "");

struct NamePatterns {
  std::vector<std::string> patterns;  ///< `*` stands for one word; the narrowest first
  std::vector<std::string> fixed;  ///< sorted: they fit a pattern, but every run had them
  void fields(history::EventFields& f) { f.sparse("patterns", patterns), f.sparse("fixed", fixed); }

  /// The name itself if no part of it is generated.
  std::string of(const std::string& name) const;
};

/// By resource.
using PatternsByResource = std::map<std::string, NamePatterns>;
std::string pattern_in(const PatternsByResource& all, const std::string& resource, const std::string& name);

/// @param runs  the names of each; those with a `*` become patterns as they are
NamePatterns learn_patterns(std::span<const std::set<std::string>> runs);

}  // namespace skidpad::operators
