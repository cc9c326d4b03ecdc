/// @file judged_before.hpp
/// What the judge said of runs before, so that a night is judged once: by the digest of their recorded files, which are read all the same.
/// Promise: the file is not trusted. Each line is bound, by a code that only the holder of the secret can make, to the recorded files and
/// to the very program that judged them; any other line counts for nothing.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "harness/check/verdict.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::gate {

struct RunVerdict;

class JudgedBefore {
 public:
  /// @param file     made if it is not there; "": remembers nothing
  /// @param secret   of this user
  /// @param program  stands for the judge: another one may judge otherwise
  JudgedBefore(std::string file, std::string secret, std::string program);

  std::optional<RunVerdict> find(const std::string& digest) const;
  /// Kept by save().
  void remember(const std::string& digest, const RunVerdict& verdict);
  /// A cache that cannot be written is no error.
  void save();

 private:
  std::string code_of(std::string_view line) const;

  std::string file_;
  std::string secret_;
  std::string program_;
  std::map<std::string, std::string, std::less<>> known_;  ///< digest -> verdict as JSON
  std::string added_;
};

}  // namespace skidpad::gate
