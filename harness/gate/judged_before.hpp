/// @file judged_before.hpp
/// A cache of the judge's verdicts, so that a night is judged only once. The key is the digest of a run's recorded files, which are still
/// read every time.
/// Promise: the cache file is not trusted. Each line has an authentication code that only the holder of the secret can compute, and that
/// binds it to the recorded files and to the exact program that judged them. Any other line is ignored.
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
  /// @param file     created if it does not exist; "": nothing is cached
  /// @param secret   this user's secret
  /// @param program  identifies the judge, since another program may judge differently
  JudgedBefore(std::string file, std::string secret, std::string program);

  std::optional<RunVerdict> find(const std::string& digest) const;
  /// The verdict is written to the file by save().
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
