#include "harness/scenario/steps/step_types.hpp"

#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/objects/check_problems.hpp"

namespace skidpad::fault::types {
namespace {

FaultType step_type(std::string_view word, std::string_view about, std::string_view details, std::string_view steady) {
  return {.word = word,
          .about = about,
          .details = details,
          .witness = "the objects, read again from the API",
          .is_step = true,
          .keys = {Key{"steady", Need::optional, steady, language::FlagRule{}, true}}};
}

FaultType file_step_type(std::string_view word, std::string_view about, std::string_view details, std::string_view steady) {
  FaultType type = step_type(word, about, details, steady);
  type.keys.push_back(Key{
      "namespace", Need::optional,
      "for the objects in `file` that name none; it must exist. When absent: `default`, or the run's own namespace on `kind` and `remote`",
      scenario::object_rules::namespace_name()});
  return type;
}

}  // namespace

FaultType apply_objects() {
  return file_step_type("apply", "a step: objects are created or updated, as by `kubectl apply`",
                        "Steps excuse no violation, and one that changes nothing makes the run unknown. On an existing cluster they need "
                        "their kinds in `blast_radius.objects`, and are undone after the run. "
                        "An object that was there before the run is patched with the manifest.",
                        "whether the steady state then requires the objects to be ready");
}

FaultType patch_objects() {
  FaultType type = step_type("patch", "a step: objects are changed, as by `kubectl patch`",
                             "See `apply`. Secrets that were in an existing cluster before the run are refused. With `optional` and `when: "
                             "at_rest`, the API may reject the patch, and it may change nothing.",
                             "whether the steady state then requires those objects to be ready whose spec has changed, except pods");
  type.keys.push_back(Key{"type", Need::optional, "when absent, `json` for a list, `merge` for custom resources, and otherwise `strategic`",
                          language::ChoiceRule{{"strategic", "merge", "json"}}});
  return type;
}

FaultType delete_objects() {
  return file_step_type("delete", "a step: objects are deleted, as by `kubectl delete`",
                        "See `apply`. Installed objects leave the steady state. What was in an existing cluster before the run is created "
                        "again afterwards, unless a controller owns it; "
                        "its Secrets, Namespaces, Nodes, volumes, claims and CustomResourceDefinitions are refused.",
                        "whether the steady state then requires their deletion to finish");
}

}  // namespace skidpad::fault::types

namespace skidpad::scenario {
namespace {

std::string objects_in_words(const ObjectCheck& it) {
  std::string text = it.kind.value_or("an object");
  if (it.name) return text + " " + client::make_key(it.namespace_name.value_or(""), *it.name);
  if (it.selector) text += " " + in_quotes(*it.selector);
  return it.namespace_name ? text + " in " + *it.namespace_name : text;
}

std::optional<Problem> check_patch_form(const Json& patch, const std::string& type, const std::string& path) {
  if (patch.empty()) return Problem{path, "is empty; expected a change"};
  if (!type.empty() && patch.is_array() != (type == "json")) {
    return Problem{path, "does not fit `type: " + type + (type == "json" ? "`; expected a list of operations" : "`; expected a map")};
  }
  for (std::size_t i = 0; patch.is_array() && i < patch.size(); ++i) {
    static const std::set<std::string> operations{"add", "remove", "replace", "move", "copy", "test"};
    if (operations.contains(runtime::text_at(patch[i], {"op"})) && runtime::text_at(patch[i], {"path"}).starts_with('/')) continue;
    return Problem{path + "[" + std::to_string(i) + "]",
                   "is not an operation of JSON Patch; expected one such as {op: replace, path: /spec/replicas, value: 3}"};
  }
  return std::nullopt;
}

}  // namespace

std::optional<Problem> check_step(const Fault& fault, const std::string& path) {
  if (!fault.kind->is_step || fault.is_helm_step()) return std::nullopt;
  const Step& step = fault.step;
  if (step.file.has_value() == (step.manifest || step.objects)) {
    return Problem{path + ".object", std::string(step.file ? "contradicts `file`" : "is missing") + "; expected either `object` or `file`"};
  }
  if (!step.file && fault.settings.has("namespace")) {
    return Problem{path + ".namespace", "goes only with `file`; expected it within `object`"};
  }
  if (step.manifest) {
    const Json object = Json::parse(step.manifest->text);
    if (runtime::text_at(object, {"apiVersion"}).empty() || runtime::text_at(object, {"kind"}).empty() ||
        runtime::text_at(object, {"metadata", "name"}).empty()) {
      return Problem{path + ".object", "is not a manifest; expected apiVersion, kind and metadata.name"};
    }
  }
  if (step.objects) {
    if (step.objects->name.has_value() == step.objects->selector.has_value()) {
      return Problem{path + ".object", "does not say which objects; expected either `name` or `selector`"};
    }
    if (auto found = find_problem(ObjectCheck{.kind = step.objects->kind, .selector = step.objects->selector}, path + ".object")) {
      return found;
    }
  }
  return step.patch ? check_patch_form(Json::parse(step.patch->text), fault.settings.text("type"), path + ".patch") : std::nullopt;
}

std::optional<Problem> check_awaited(const Fault& fault, const std::string& path) {
  if (!fault.awaited) return std::nullopt;
  const ObjectCheck& object = fault.awaited->object;
  if (!fault.awaited->event) return find_problem(object, path + ".when");
  if (object == ObjectCheck{.kind = object.kind, .namespace_name = object.namespace_name, .name = object.name}) return std::nullopt;
  return Problem{path + ".when", "has keys that do not apply to an Event; expected only `kind`, `namespace` and `name` beside `event`"};
}

std::string fault_in_words(const Fault& fault) {
  const std::string kind(fault.kind->word);
  const Step& step = fault.step;
  if (fault.is_helm_step()) return kind;
  if (step.file) return kind + " " + runtime::printable(runtime::file_name(*step.file));
  if (step.manifest) return kind + " " + runtime::printable(manifest_title(Json::parse(step.manifest->text)));
  if (step.objects) {
    return kind + " " +
           objects_in_words({.kind = step.objects->kind,
                             .namespace_name = step.objects->namespace_name,
                             .name = step.objects->name,
                             .selector = step.objects->selector});
  }
  return kind + " on " + to_text(fault.target) +
         (fault.from && fault.from->choice == Target::Choice::selected ? " from " + to_text(*fault.from) : "");
}

std::string awaited_in_words(const Awaited& awaited) {
  const ObjectCheck& it = awaited.object;
  if (awaited.event) return "Event " + *awaited.event + " of " + objects_in_words(it);
  if (!it.kind) return "the objects of an assert file";
  std::string text = objects_in_words(it);
  if (it.ready) text += *it.ready ? " ready" : " not ready";
  if (it.condition) text += " with condition " + *it.condition;
  if (it.cel) text += " with " + runtime::printable(*it.cel);
  for (const auto& [words, count] :
       {std::pair(", exactly ", it.count), std::pair(", at least ", it.count_min), std::pair(", at most ", it.count_max)}) {
    if (count) text += words + std::to_string(*count);
  }
  return text;
}

std::vector<Manifest> manifests_of_step(const Step& step) {
  if (step.manifest) return {Manifest{.object = Json::parse(step.manifest->text)}};
  if (!step.file) return {};
  std::vector<Manifest> manifests = read_manifests(*step.file);
  if (manifests.empty()) throw UsageError(runtime::printable(*step.file) + ":1:1: has no object; expected Kubernetes manifests");
  for (const Manifest& manifest : manifests) {
    if (runtime::text_at(manifest.object, {"metadata", "name"}).empty()) {
      throw UsageError(manifest_error(manifest, "metadata.name: is missing; expected a name"));
    }
  }
  return manifests;
}

}  // namespace skidpad::scenario
