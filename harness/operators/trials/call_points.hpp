/// @file call_points.hpp
/// What undisturbed runs show of a controller: the different calls of each step, what it watches, and what changes around it.
#pragma once

#include <functional>
#include <set>
#include <span>

#include "harness/history/controller_calls.hpp"
#include "harness/scenario/own/trial.hpp"

namespace skidpad::operators {

/// One call, named so that another run finds it again.
struct CallPoint {
  scenario::Disturbance at;  ///< `how` is not set
  history::ControllerCall call;
  bool is_reliable = false;                 ///< every run made it
  std::optional<std::uint32_t> made_again;  ///< for a delete: the step that next creates an object of that name
};

/// What happened to the objects of one resource in one step.
struct StepChange {
  bool creates = false, removes = false;
  bool reduces = false;           ///< outside the statuses, a number has decreased or a field was removed
  bool undoes_last_step = false;  ///< apart from their statuses, the same objects are again as they were two steps before
  std::optional<std::uint32_t> made_again;  ///< the first later step that creates an object with the name of a removed one
};

struct CallPoints {
  std::vector<CallPoint> changes;  ///< writes that changed something, in the order of one run
  std::vector<CallPoint> others;   ///< writes that changed nothing, and reads that no cache answered
  std::map<std::string, std::map<std::string, std::uint32_t>> watched;  ///< by controller and resource: the step in which the watch began
  std::map<std::uint32_t, std::map<std::string, StepChange>> changed;  ///< by step and resource
  std::set<std::string> inputs;  ///< resources whose objects the scenario creates
  std::set<std::string> electing;  ///< controllers that hold a Lease
  std::vector<std::string> idle_writes;  ///< "update databases/status": updates that changed nothing, in every run
  std::vector<std::string> writes;  ///< distinct writes that changed something in any run; see write_name()
  std::uint32_t last_step = 0;  ///< the last step that was made

  /// Whether no object was created or deleted in that step, and controllers that otherwise create objects changed no more than a status.
  bool is_ignored(std::uint32_t step) const;
};

/// "update databases/status shop/orders, which sets status.phase"
inline std::string write_name(const scenario::Disturbance& at) {
  return at.call.value_or("") + (at.sets ? ", which sets " + *at.sets : "");
}

/// Puts `*` for the generated parts of [NAMESPACE/]NAME.
using NamePattern = std::function<std::string(std::string_view resource, std::string_view name)>;

CallPoints find_call_points(std::span<const history::RunRecord> undisturbed, const NamePattern& pattern_of);

}  // namespace skidpad::operators
