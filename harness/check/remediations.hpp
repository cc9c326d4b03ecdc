/// @file remediations.hpp
/// The node replacements in a run, from the events of the controllers that made them.
#pragma once

#include "harness/check/observed.hpp"

namespace skidpad::check {

struct Remediation {
  std::string node;
  Duration started{};
  std::optional<Duration> ended;
  bool finished = false;            ///< succeeded: a replacement joined
  std::size_t nodes_unhealthy = 0;  ///< when it started, the node itself included
  std::size_t nodes_known = 0;
};

/// In order of their start. A start for a node that is already being remediated is the same remediation.
std::vector<Remediation> remediations(const Observed& run);

/// Counts nodes that an administrator marked to be left alone and then deleted, and that did not come back. They need no replacement.
std::size_t count_retired_workers(const Observed& run);

/// "worker-1" for "worker-1-r2", but "my-rack-1" for "my-rack-1".
inline std::string place_of(const std::string& worker) {
  const std::size_t digits = worker.find_last_not_of("0123456789") + 1;
  const bool is_replacement = digits < worker.size() && std::string_view(worker).substr(0, digits).ends_with("-r");
  return is_replacement ? worker.substr(0, digits - 2) : worker;
}

}  // namespace skidpad::check
