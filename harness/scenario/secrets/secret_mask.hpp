/// @file secret_mask.hpp
/// Overwrites known secrets with stars, in texts and in the files of a run directory.
/// Promise: no length changes, and the trace stays one that the judges read alike. The cost is linear in the text.
/// Limits: only whole secrets are found, and their beginnings before "...": as they are, in base64 or hexadecimal, or escaped for a URL or
/// for JSON.
#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace skidpad::scenario {

/// The ways in which a program may print it.
std::set<std::string> forms_of_secret(const std::string& secret);

/// Inside a longer text, a secret's base64 depends on where it begins. The encoding of one of these parts is always there.
std::vector<std::string> base64_parts_of(const std::string& secret);

/// Whether programs of the cluster have written the file. @param path  from the run directory
bool is_log_of_run(const std::filesystem::path& path);

class SecretMask {
 public:
  /// Whether it is new.
  bool add(const std::string& secret);
  bool empty() const { return secrets_.empty(); }

  std::string hide(std::string text) const;
  /// The same for a line of trace.jsonl. Outside of messages, a secret of under 12 bytes stays, because it may be a word of the format.
  /// So does one of `names`. In the objects of a trial, a digest comes before the stars, so that different secrets stay different.
  std::string hide_in_event(std::string line, const std::set<std::string>& names) const;
  /// In the trace, in the errors of the history, and in the logs that were written since the run began. Nobody may write to them meanwhile.
  void hide_in_run(const std::filesystem::path& directory) const;

 private:
  struct Match {
    std::size_t begin = 0;
    std::size_t size = 0;
  };
  /// Of the beginning of a secret with which the text starts, if "..." follows it. Otherwise 0.
  std::size_t shortened_size(std::string_view text) const;
  /// They may overlap.
  std::vector<Match> matches_in(std::string_view text) const;

  std::set<std::string> secrets_;
  std::set<std::string, std::less<>> forms_;
  std::map<std::string, std::set<std::size_t>, std::less<>> sizes_;  ///< of the forms, by their first bytes
  std::set<std::size_t> prefix_sizes_;
  std::vector<bool> first_pairs_ = std::vector<bool>(1 << 16);  ///< most places of a text are ruled out by two bytes
};

}  // namespace skidpad::scenario
