/// @file suite_reference.hpp
/// What a suite contributes to the reference: its guarantees, faults and end facts, and the kinds of events that it records.
#pragma once

#include "harness/check/guarantee_type.hpp"
#include "harness/history/typed_event.hpp"
#include "harness/runtime/format_table.hpp"

namespace skidpad::check {

struct EventFormat {
  std::string_view kind;
  std::string_view subject;
  std::string_view about;  ///< what it records, and the fields whose names do not explain them
  Json fields{};           ///< see EventFields::outline()
};

/// The kind and the fields come from the type that watchers write and judges read.
template <class Event>
EventFormat event_format(std::string_view subject, std::string_view about) {
  return {Event::kind, subject, about, history::EventFields::outline(Event())};
}

struct SuiteReference {
  std::string_view name;
  std::span<const GuaranteeType* const> guarantees;
  std::vector<EventFormat> events;
  std::span<const runtime::FormatRow> end_facts;
  std::vector<std::string_view> faults;  ///< their words
  bool is_of_controller = false;  ///< it tests a bundled controller
};

/// The core first. Defined in harness/suites/registry.cpp.
std::vector<SuiteReference> suite_references();

}  // namespace skidpad::check
