/// @file flag_facts.hpp
/// The flags of Kubernetes 1.2 to 1.37 and etcd 2.0 to 3.7: in which minor releases each exists, and which values it takes.
/// Limits: where the first or last release is not known exactly, the span is too wide, never too narrow. Names of feature gates are not
/// known.
#pragma once

#include <map>
#include <string_view>

namespace skidpad::catalog {

/// A minor release as one number: 112 is 1.12.
using MinorRelease = int;

enum class FlagType : char {
  text = 's',
  truth = 'b',
  integer = 'i',
  number = 'f',
  duration = 'd',
  unknown = '?'
};

struct FlagFact {
  MinorRelease first = 0;
  MinorRelease last = 0;  ///< 0: the newest release that is covered has it
  FlagType type = FlagType::text;
  bool is_in(MinorRelease release) const { return release >= first && (last == 0 || release <= last); }
};
using FlagFacts = std::map<std::string_view, FlagFact>;

/// The component's flags, by name. Empty for a program that is not a component.
const FlagFacts& flag_facts(std::string_view component);
/// The words that a flag takes, alone or between commas. Empty if it is not limited to words.
const FlagFacts& flag_words(std::string_view component, std::string_view flag);
/// Whether the facts are complete for this release.
bool has_flag_facts(std::string_view component, MinorRelease release);

}  // namespace skidpad::catalog
