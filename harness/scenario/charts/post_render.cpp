#include "harness/scenario/charts/post_render.hpp"

#include <iostream>
#include <sstream>

#include "harness/client/kubernetes/object.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::scenario {
namespace post_rendering {
namespace {

/// With a cluster, the chart may render fields that it did not render without one. Those stay.
void patch_leniently(Json& object, const Json& operations) {
  for (const Json& operation : operations) {
    try {
      const Json::json_pointer path(runtime::text_at(operation, {"path"}));
      const Json& value = runtime::find(operation, {"value"});
      if (value.is_object() && object.contains(path) && object[path].is_object()) object[path].update(value, true);
      else object = object.patch(Json::array({operation}));
    } catch (const Json::exception&) {
      continue;
    }
  }
}

std::string edited(const std::string& document, const Json& edits) {
  std::vector<std::string> doubled;
  auto parsed = runtime::parse_yaml(document, doubled);
  const auto edit = parsed ? edits.find(edit_key(parsed.value())) : edits.end();
  if (edit == edits.end()) return document;
  if (edit->is_null()) return "";
  patch_leniently(parsed.value(), *edit);
  const std::size_t source = document.find("# Source: ");
  const std::string comment = source == std::string::npos ? "" : document.substr(source, document.find('\n', source) - source) + "\n";
  return "---\n" + comment + parsed.value().dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace
}  // namespace post_rendering

std::string edit_key(const Json& object) {
  return runtime::text_at(object, {"kind"}) + "/" + client::namespace_of(object) + "/" + client::name_of(object);
}

std::string with_edits(const std::string& documents, const Json& edits) {
  std::istringstream lines(documents);
  std::string all, document;
  for (std::string line; std::getline(lines, line);) {
    if (line == "---") all += post_rendering::edited(std::exchange(document, ""), edits);
    document += line + "\n";
  }
  return all + post_rendering::edited(document, edits);
}

int post_render(const std::string& edits_file) {
  const std::string documents(std::istreambuf_iterator<char>(std::cin), {});
  std::cout << with_edits(documents, Json::parse(read_manifest_bytes(edits_file))) << std::flush;
  return std::cout ? 0 : 1;
}

}  // namespace skidpad::scenario
