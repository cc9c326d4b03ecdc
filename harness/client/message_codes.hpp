/// @file message_codes.hpp
/// Reason codes for the places where a released format has only a message: an Event, an audit line, a ClusterVersion's failure, or a
/// fault that was not injected. The writer builds the message around the code, and the reader asks the code, so the rest can be reworded.
/// Promise: no code's text changes, because stored runs and running clusters contain it. A new decision gets a field of its own instead.
#pragma once

#include <string>
#include <string_view>

namespace skidpad::client::message_code {

struct Code {
  enum class Place {
    start,
    anywhere,
    end
  };
  std::string text;
  Place place = Place::start;

  bool is_in(std::string_view message) const {
    if (place == Place::anywhere) return message.find(text) != std::string_view::npos;
    return place == Place::start ? message.starts_with(text) : message.ends_with(text);
  }
};

// Of a remediation.
inline Code given_up() { return {"Given up"}; }
inline Code never_joined() { return {"has not become Ready within", Code::Place::anywhere}; }
inline Code about_machine(const std::string& name) { return {"Machine " + name + " ", Code::Place::anywhere}; }

// Of a managed etcd.
inline Code about_member(const std::string& name) { return {"Member " + name + " "}; }
inline Code not_a_member() { return {"no member of the cluster", Code::Place::anywhere}; }
inline Code recovery_step(const std::string& step) { return {": " + step, Code::Place::end}; }

// Of an audit line.
inline constexpr char removing_verb[] = "removing";
inline Code audited(const std::string& verb, const std::string& member) { return {verb + " " + member + " "}; }

// Of an upgrade.
inline Code needs_administrator() { return {"A person has to decide"}; }

// Of a fault that was not injected.
inline Code trigger_missed() { return {"by the deadline", Code::Place::anywhere}; }

}  // namespace skidpad::client::message_code
