#include "harness/scenario/own/call_pattern.hpp"

#include <fnmatch.h>

namespace skidpad::scenario {
namespace {

std::string action_of_call(const history::ControllerCall& call) { return call.verb + " " + resource_text(call) + (call.subresource.empty() ? "" : "/" + call.subresource); }

}  // namespace

std::string resource_text(const history::ControllerCall& call) { return call.group.empty() ? call.resource : call.resource + "." + call.group; }

std::string call_text(const history::ControllerCall& call) {
  const bool is_named = !call.name.empty() && call.generate_name.empty();
  return action_of_call(call) + " " + (call.namespace_name.empty() ? "" : call.namespace_name + "/") + (is_named ? call.name : call.generate_name + "*");
}

bool matches_call(std::string_view pattern, const history::ControllerCall& call) {
  const std::string action = action_of_call(call);
  if (!pattern.starts_with(action + " ")) return pattern == action;
  const std::string object(pattern.substr(action.size() + 1));
  const std::string place = object.find('/') == std::string::npos ? "" : call.namespace_name + "/";
  const auto fits = [&](const std::string& name) { return ::fnmatch(object.c_str(), (place + name).c_str(), FNM_NOESCAPE) == 0; };
  return fits(call.name) || (!call.generate_name.empty() && fits(call.generate_name));
}

bool sets_field(std::string_view path, const history::ControllerCall& call) {
  return std::ranges::any_of(call.changed_fields, [path](std::string_view field) { return field.starts_with(path) && (field.size() == path.size() || field[path.size()] == '.' || field[path.size()] == '['); });
}

}  // namespace skidpad::scenario
