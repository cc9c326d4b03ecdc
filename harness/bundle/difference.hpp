/// @file difference.hpp
/// Compares a run with its repetition: their circumstances and, on the simulator, every byte.
#pragma once

#include <string>
#include <vector>

#include "harness/bundle/bundle.hpp"

namespace skidpad::bundle {

struct Difference {
  std::string what;  ///< "driver", "etcd's binary", "timer node_monitor_period"
  std::string then;
  std::string now;
};

/// The differences that may give a repetition another outcome. Empty if none is known.
std::vector<Difference> differences(const history::Header& then, const history::Header& now);

/// Compares one recorded file between the two runs.
struct Comparison {
  std::string file;
  bool same = false;
  std::size_t lines = 0;       ///< of the first recording
  std::size_t line = 0;        ///< the first line that differs, counted from 1
  std::string then;            ///< that line; "" if the file has ended
  std::string now;
};
Comparison compare(const std::string& file, const std::string& then, const std::string& now);

}  // namespace skidpad::bundle
