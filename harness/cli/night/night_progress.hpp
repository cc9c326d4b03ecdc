/// @file night_progress.hpp
/// Shows a night's progress: a line that updates in a terminal, or an occasional line elsewhere. A run that did not pass is reported at
/// once.
#pragma once

#include <chrono>
#include <string>

#include "harness/night/pace.hpp"

namespace skidpad::cli {

class NightProgress {
 public:
  NightProgress(const night::Schedule& schedule, const night::Pace& pace, std::size_t at_once, bool quiet);
  ~NightProgress();
  void ended(const night::RunResult& result);
  /// Called often; draws seldom.
  void tick();

 private:
  std::string line() const;
  void clear();

  const night::Schedule& schedule_;
  const night::Pace& pace_;
  std::size_t at_once_;
  bool quiet_, terminal_;
  std::size_t width_ = 0, failed_ = 0, flakes_ = 0;
  std::chrono::steady_clock::time_point begun_, drawn_;
};

}  // namespace skidpad::cli
