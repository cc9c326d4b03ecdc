/// @file suite.hpp
/// A suite is one topic of the harness in one folder: its events, watchers, judges, waivers, faults and hints for exploration.
/// Promise: the core knows a suite only through this struct. A controller's descriptor names its suite; nothing else lists it.
#pragma once

#include "harness/check/end_facts.hpp"
#include "harness/check/interrupted_upgrade.hpp"
#include "harness/check/suite_reference.hpp"
#include "harness/check/waiver.hpp"

namespace skidpad::fault {
struct FaultType;
}
namespace skidpad::explore {
class Hints;
}
namespace skidpad::scenario {
class Watcher;
struct RunContext;
}  // namespace skidpad::scenario

namespace skidpad::suites {

struct Suite {
  std::string_view name;  ///< human-readable
  std::vector<const check::GuaranteeType*> guarantees;
  std::vector<check::Waiver> waivers;
  std::vector<check::EventFormat> (*event_formats)() = nullptr;
  std::unique_ptr<scenario::Watcher> (*watcher)(scenario::RunContext& run) = nullptr;
  std::vector<fault::FaultType (*)()> faults;
  const explore::Hints* hints = nullptr;
  void (*add_end_facts)(const check::JudgedRun& run, check::EndFacts& facts) = nullptr;
  std::vector<runtime::FormatRow> end_facts;  ///< describes the facts of `add_end_facts`, for the reference
  std::optional<check::InterruptedUpgrade> (*interrupted_upgrade)(const check::JudgedRun& run) = nullptr;
};

/// The core suite first, then the suites that the controllers of this build name.
std::span<const Suite* const> all();

}  // namespace skidpad::suites
