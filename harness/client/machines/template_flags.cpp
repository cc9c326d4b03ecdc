#include "harness/client/machines/template_flags.hpp"

#include <algorithm>

namespace skidpad::client::machines {
namespace {

TemplateFlags noted_flags(const std::string& note, std::string_view key) {
  const auto parsed = runtime::parse_json(note);
  return parsed ? flags_in(runtime::find(parsed.value(), {key})) : TemplateFlags();
}

bool is_named_among(const TemplateFlags& flags, std::string_view word) {
  const auto name_of = [](std::string_view flag) { return flag.substr(0, flag.find('=')); };
  return std::ranges::any_of(flags, [&](const std::string& flag) { return name_of(flag) == name_of(word); });
}

/// @return the new note; "" for none
std::string exchange_noted_flags(std::vector<std::string>& command, const std::string& note, const TemplateFlags& flags) {
  const TemplateFlags before = noted_flags(note, "flags");
  std::erase_if(command, [&](const std::string& word) { return is_named_among(before, word); });
  std::ranges::copy(noted_flags(note, "replaced"), std::back_inserter(command));
  const auto gives_way = [&](const std::string& word) { return is_named_among(flags, word); };
  TemplateFlags replaced;
  std::ranges::copy_if(command, std::back_inserter(replaced), gives_way);
  std::erase_if(command, gives_way);
  command.insert(command.end(), flags.begin(), flags.end());
  return flags.empty() ? "" : Json{{"flags", flags}, {"replaced", replaced}}.dump();
}

std::string flag_note_of(const Json& pod) { return runtime::text_at(pod, {"metadata", "annotations", template_flags_annotation}); }

std::string flag_note_of(const MachineUnit& unit) {
  const auto note = unit.env.find(template_flags_variable);
  return note == unit.env.end() ? "" : note->second;
}

}  // namespace

TemplateFlags flags_in(const Json& list) {
  TemplateFlags flags;
  if (!list.is_array()) return flags;
  for (const Json& word : list) {
    if (word.is_string()) flags.push_back(word.get<std::string>());
  }
  return flags;
}

TemplateFlags template_flags_of(const Json& pod) { return noted_flags(flag_note_of(pod), "flags"); }
TemplateFlags template_flags_of(const MachineUnit& unit) { return noted_flags(flag_note_of(unit), "flags"); }

void set_template_flags(Json& pod, const std::string& container, const TemplateFlags& flags) {
  if (template_flags_of(pod) == flags || runtime::list_at(pod, {"spec", "containers"}).empty()) return;
  Json* chosen = nullptr;
  for (Json& each : pod["spec"]["containers"]) {
    if (chosen == nullptr || runtime::text_at(each, {"name"}) == container) chosen = &each;
  }
  std::vector<std::string> command = flags_in(runtime::find(*chosen, {"command"}));
  const std::string note = exchange_noted_flags(command, flag_note_of(pod), flags);
  (*chosen)["command"] = command;
  Json& annotations = pod["metadata"]["annotations"];
  annotations[template_flags_annotation] = note;
  if (note.empty()) annotations.erase(template_flags_annotation);
  if (annotations.empty()) pod["metadata"].erase("annotations");
}

void set_template_flags(MachineUnit& unit, const TemplateFlags& flags) {
  if (template_flags_of(unit) == flags) return;
  const std::string note = exchange_noted_flags(unit.argv, flag_note_of(unit), flags);
  unit.env[template_flags_variable] = note;
  if (note.empty()) unit.env.erase(template_flags_variable);
}

}  // namespace skidpad::client::machines
