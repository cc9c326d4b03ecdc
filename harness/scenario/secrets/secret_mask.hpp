/// @file secret_mask.hpp
/// Overwrites known secrets with stars, in texts and in the files of a run directory.
/// Promise: no length changes, and the judges read the trace the same way as before. The cost is linear in the text.
/// Limits: only complete secrets are found, and their beginnings before "...": as they are, in base64 or hexadecimal, or escaped for a URL
/// or for JSON.
#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace skidpad::scenario {

/// The forms in which a program may print the secret.
std::set<std::string> forms_of_secret(const std::string& secret);

/// Inside a longer text, a secret's base64 depends on where it begins. The encoding of one of these parts is always there.
std::vector<std::string> base64_parts_of(const std::string& secret);

/// Whether programs of the cluster have written the file. @param path  from the run directory
bool is_log_of_run(const std::filesystem::path& path);

class SecretMask {
 public:
  /// Returns whether the secret is new.
  bool add(const std::string& secret);
  bool empty() const { return secrets_.empty(); }

  std::string hide(std::string text) const;
  /// The same for a line of trace.jsonl. Outside of messages, a secret of under 12 bytes is not hidden, because it may be a word of the
  /// format. Neither is a secret that is in `names`. In the objects of a trial, a digest comes before the stars, so that different secrets
  /// stay different.
  std::string hide_in_event(std::string line, const std::set<std::string>& names) const;
  /// Hides the secrets in the trace, in the errors of the history, and in the logs that were written since the run began. Nothing may write
  /// to these files meanwhile.
  void hide_in_run(const std::filesystem::path& directory) const;

 private:
  struct Match {
    std::size_t begin = 0;
    std::size_t size = 0;
  };
  /// If the text starts with the beginning of a secret followed by "...", the size of that beginning. Otherwise 0.
  std::size_t shortened_size(std::string_view text) const;
  /// The matches may overlap.
  std::vector<Match> matches_in(std::string_view text) const;

  std::set<std::string> secrets_;
  std::set<std::string, std::less<>> forms_;
  std::map<std::string, std::set<std::size_t>, std::less<>> sizes_;  ///< of the forms, by their first bytes
  std::set<std::size_t> prefix_sizes_;
  std::vector<bool> first_pairs_ = std::vector<bool>(1 << 16);  ///< most places of a text are ruled out by two bytes
};

}  // namespace skidpad::scenario
