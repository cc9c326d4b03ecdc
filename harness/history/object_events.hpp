/// @file object_events.hpp
/// What a run records about the objects that its scenario installs or checks.
/// Promise: no event holds the data of a Secret.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::history {

/// The name of the layer whose members are the steady state's objects and checks. It also names the steady-state condition that requires
/// all of them.
inline constexpr std::string_view objects_layer = "objects";

/// An object that kept a check from holding when the run ended. Subject: Kind/namespace/name, or Kind/name.
struct StuckObject : TypedEvent {
  static constexpr std::string_view kind = "stuck_object";
  std::string group, resource, namespace_name, name;  ///< as in the path of a call
  std::string summary;  ///< "StatefulSet shop/db (1 of 2 ready)"
  std::vector<std::string> pods;  ///< "pod shop/db-1 stays Terminating on node worker-2, which is not Ready"
  std::vector<std::string> warnings;  ///< the newest Events of the object and of the objects that it owns
  void fields(EventFields& f) {
    f.sparse("group", group), f.required("resource", resource), f.sparse("namespace", namespace_name), f.required("name", name);
    f.required("summary", summary), f.sparse("pods", pods), f.sparse("warnings", warnings);
  }

  /// All of it in one line.
  std::string text() const {
    std::string details;
    for (const auto* lines : {&pods, &warnings}) {
      for (const std::string& line : *lines) details += (details.empty() ? ": " : "; ") + line;
    }
    return summary + details;
  }
};

/// The state of an entry of `expect.objects`: before the faults, at each change, and at the end. Subject: its path in the scenario.
struct ExpectedObjects : TypedEvent {
  static constexpr std::string_view kind = "expected_objects";
  std::optional<bool> holds;  ///< none: the objects could not be read
  std::string observed;
  Duration within{};
  bool always = false;
  bool last = false;  ///< read from the API once more, at the end
  std::string about;  ///< the subject that keeps it from holding
  void fields(EventFields& f) {
    f.sparse("holds", holds), f.sparse("about", about), f.field("observed", observed), f.milliseconds("within_ms", within),
        f.sparse("always", always), f.sparse("last", last);
  }
};

}  // namespace skidpad::history
