/// @file events.hpp
/// What the watcher of reboots records. The subject is always a node.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::suites::reboots {

/// What the administrator's annotations ask for.
struct RebootRequest : history::TypedEvent {
  static constexpr std::string_view kind = "reboot_wish";
  bool needed = false;
  std::string held_by;      ///< pause, window or before_check
  bool unverified = false;  ///< an after-reboot check is not true
  void fields(history::EventFields& f) { f.required("needed", needed), f.sparse("held_by", held_by), f.sparse("unverified", unverified); }
};

struct MachineDown : history::TypedEvent {
  static constexpr std::string_view kind = "machine_down";
  void fields(history::EventFields&) {}
};

struct MachineBack : history::TypedEvent {
  static constexpr std::string_view kind = "machine_back";
  void fields(history::EventFields&) {}
};

}  // namespace skidpad::suites::reboots
