#include "harness/calls/pattern.hpp"

#include <fnmatch.h>

#include <algorithm>

namespace skidpad::calls {
namespace {

/// Removes the first `separator` and everything after it.
/// @return  the text after it; none if there is no separator
std::optional<std::string> cut_at(std::string_view& text, char separator) {
  const std::size_t at = text.find(separator);
  if (at == std::string_view::npos) return std::nullopt;
  std::string rest(text.substr(at + 1));
  text = text.substr(0, at);
  return rest;
}

}  // namespace

Pattern Pattern::of_line(std::string line) {
  Pattern pattern;
  pattern.line_ = std::move(line);
  return pattern;
}

Pattern Pattern::of_action(std::string_view action) {
  Pattern pattern;
  const std::string after_verb = cut_at(action, ' ').value_or("");
  std::string_view resource = after_verb;
  pattern.verb_ = action;
  pattern.object_ = cut_at(resource, ' ');
  pattern.subresource_ = cut_at(resource, '/').value_or("");
  pattern.group_ = cut_at(resource, '.');
  pattern.resource_ = resource;
  return pattern;
}

Pattern Pattern::of_object(std::string_view text) {
  Pattern pattern = of_action(text);
  pattern.group_ = pattern.group_.value_or("");
  return pattern;
}

bool Pattern::matches(const Call& call) const {
  if (!line_.empty()) return ::fnmatch(line_.c_str(), call.line.c_str(), 0) == 0;
  return call.verb == verb_ && call.resource == resource_ && call.subresource == subresource_ && (!group_ || call.group == group_) &&
         matches_object(call);
}

bool Pattern::matches_object(const Call& call) const {
  if (!object_) return true;
  const std::string place = object_->find('/') == std::string::npos ? "" : call.namespace_name + "/";
  const auto fits = [&](const std::string& name) { return ::fnmatch(object_->c_str(), (place + name).c_str(), FNM_NOESCAPE) == 0; };
  return fits(call.name) || (!call.generate_name.empty() && fits(call.generate_name));
}

std::string text_of(const Call& call) {
  const bool is_named = !call.name.empty() && call.generate_name.empty();
  const std::string object =
      (call.namespace_name.empty() ? "" : call.namespace_name + "/") + (is_named ? call.name : call.generate_name + "*");
  return call.verb + " " + call.resource_in_group() + (call.subresource.empty() ? "" : "/" + call.subresource) + " " + object;
}

bool sets_field(const Call& call, std::string_view path) {
  const auto is_within = [path](std::string_view field) {
    return field.starts_with(path) && (field.size() == path.size() || field[path.size()] == '.' || field[path.size()] == '[');
  };
  return std::ranges::any_of(call.changed_fields, is_within);
}

}  // namespace skidpad::calls
