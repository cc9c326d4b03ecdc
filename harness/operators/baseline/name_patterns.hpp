/// @file name_patterns.hpp
/// Learns which words in names are generated, from the names that several runs had. Also used for the paths of fields.
#pragma once

#include <set>
#include <span>

#include "harness/history/typed_event.hpp"

namespace skidpad::operators {

/// Splits a name into sequences of letters, digits and `*`, and single other characters.
std::vector<std::string_view> words_of_name(std::string_view name);

/// Puts `*` in place of what Kubernetes or the cluster chooses anew each time, even if a few runs agree on it: UIDs, times, hashes of pod
/// templates and the numbers of nodes.
std::string without_chosen_parts(std::string name, std::string_view generate_name = "");

struct NamePatterns {
  std::vector<std::string> patterns;  ///< `*` stands for one word; the narrowest first
  std::vector<std::string> fixed;  ///< names that match a pattern, but that every run had; sorted
  void fields(history::EventFields& f) { f.sparse("patterns", patterns), f.sparse("fixed", fixed); }

  /// The name itself if no part of it is generated.
  std::string of(const std::string& name) const;
};

/// By resource.
using PatternsByResource = std::map<std::string, NamePatterns>;
std::string pattern_in(const PatternsByResource& all, const std::string& resource, const std::string& name);

/// @param runs  the names in each run; a name with a `*` becomes a pattern as it is
NamePatterns learn_patterns(std::span<const std::set<std::string>> runs);

}  // namespace skidpad::operators
