/// @file remediations.hpp
/// The replacements of nodes in a run, from the events of whoever made them.
#pragma once

#include "harness/check/observed.hpp"

namespace skidpad::check {

struct Remediation {
  std::string node;
  Duration started{};
  std::optional<Duration> ended;
  bool finished = false;            ///< ended well: a replacement joined
  std::size_t nodes_unhealthy = 0;  ///< when it started, the node itself included
  std::size_t nodes_known = 0;
};

/// In order of their start. A start for a node that is already being remediated is the same remediation.
std::vector<Remediation> remediations(const Observed& run);

/// Nodes that their administrator marked to be left alone and then deleted, and that did not come back: nobody need replace them.
std::size_t count_retired_workers(const Observed& run);

/// "worker-1" of "worker-1-r2".
inline std::string place_of(const std::string& worker) { return worker.substr(0, worker.rfind("-r")); }

}  // namespace skidpad::check
