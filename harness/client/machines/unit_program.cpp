#include "harness/client/machines/unit_program.hpp"

#include "harness/client/kubernetes/emulated_version.hpp"
#include "harness/client/machines/any_tag.hpp"
#include "harness/client/machines/template_flags.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::client::machines {

using runtime::Error;
using runtime::ErrorCode;

std::string unit_program_path(const std::string& unit) { return "/etc/units/" + unit + ".json"; }

Result<std::string> unit_program(std::string_view image_table, const std::string& image) {
  TRY(const Json table, runtime::parse_json(image_table));
  Json program = runtime::find(table, {image});
  if (program.is_null()) {
    TRY(program, runtime::parse_json(with_tag_of(image, runtime::find(table, {any_tag_of(image)}).dump())));
  }
  if (runtime::text_at(program, {"executable"}).empty()) return Error(ErrorCode::not_found, "this machine has no image " + image);
  program["image"] = image;
  return program.dump();
}

std::string with_unit_flags(std::string_view file, std::string_view file_before,
                            const std::optional<std::vector<std::string>>& template_flags) {
  const auto now = runtime::parse_json(file), before = runtime::parse_json(file_before);
  Json program = now && now.value().is_object() ? now.value() : Json::object();
  if (before && before.value().contains("template_flags")) program["template_flags"] = before.value().at("template_flags");
  if (template_flags) program["template_flags"] = *template_flags;
  return program.dump();
}

Result<std::string> with_image(std::string_view manifest, const std::string& container, const PodProgram& program) {
  TRY(const Json before, runtime::parse_yaml(manifest));
  Json pod = before;
  if (runtime::list_at(pod, {"spec", "containers"}).empty()) return Error(ErrorCode::invalid, "its file describes no containers");
  Json* chosen = nullptr;
  for (Json& each : pod["spec"]["containers"]) {
    if (chosen == nullptr || runtime::text_at(each, {"name"}) == container) chosen = &each;
  }
  if (!program.image.empty()) {
    (*chosen)["image"] = program.image;
    emulate_version(pod, runtime::text_at(*chosen, {"name"}), program.emulated_version);
  }
  if (program.template_flags) set_template_flags(pod, container, *program.template_flags);
  return pod == before ? std::string(manifest) : pod.dump(2) + "\n";
}

MachineUnit with_program(MachineUnit unit, std::string_view file) {
  const auto program = runtime::parse_json(file);
  if (!program || unit.argv.empty()) return unit;
  if (const Json& flags = runtime::find(program.value(), {"template_flags"}); flags.is_array()) set_template_flags(unit, flags_in(flags));
  const std::string executable = runtime::text_at(program.value(), {"executable"});
  if (executable.empty()) return unit;
  unit.argv.front() = executable;
  for (const auto& [name, value] : runtime::list_at(program.value(), {"environment"}).items()) {
    if (value.is_string()) unit.env[name] = value.get<std::string>();
  }
  return unit;
}

}  // namespace skidpad::client::machines
