#include "fakes/kube_apiserver/server/webhook_patch.hpp"

#include "fakes/kube_apiserver/api/defaults.hpp"
#include "fakes/kube_apiserver/api/go_decoder.hpp"
#include "fakes/kube_apiserver/api/patch.hpp"
#include "fakes/kube_apiserver/crd/custom_resources.hpp"
#include "fakes/kube_apiserver/server/field_owners.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::text_at;

bool can_apply(const Json& object, const Json& operations) {
  try {
    (void)apply_json_patch(object, operations);
    return true;
  } catch (const ApiError&) {
    return false;
  }
}

/// Why an operation of a patch does not fit the object.
std::string patch_problem(const Json& object, const Json& operation) {
  const std::string kind = text_at(operation, {"op"});
  const std::string path = text_at(operation, {"path"});
  if (kind == "test") return "testing value " + path + " failed: test failed";
  if (kind == "remove" && can_apply(object, Json::array({{{"op", "add"}, {"path", path}, {"value", nullptr}}}))) {
    return "error in remove for path: '" + path + "': Unable to remove nonexistent key: " + path.substr(path.rfind('/') + 1) +
           ": missing value";
  }
  const bool known = kind == "add" || kind == "remove" || kind == "replace" || kind == "move" || kind == "copy";
  return known
             ? kind + " operation does not apply: doc is missing path: " + (kind == "replace" ? path : in_quotes(path)) + ": missing value"
             : "Unexpected kind: " + kind;
}

/// The object after a webhook's patch.
Json patched(const Json& object, const Json& operations) {
  try {
    return apply_json_patch(object, operations);
  } catch (const ApiError& error) {
    if (error.code == 413 || !operations.is_array()) throw;
  }
  const auto first = [&operations](std::size_t count) {
    return Json(Json::array_t(operations.begin(), operations.begin() + static_cast<std::ptrdiff_t>(count)));
  };
  std::size_t fits = 0;
  for (std::size_t fails = operations.size(); fails - fits > 1;) {
    const std::size_t middle = fits + (fails - fits) / 2;
    (can_apply(object, first(middle)) ? fits : fails) = middle;
  }
  throw internal_error(patch_problem(apply_json_patch(object, first(fits)), operations[fits]));
}

}  // namespace

Json patch_in(const Json& response) {
  const std::string text = runtime::base64_decoded(text_at(response, {"patch"}), runtime::Base64::one_line).value_or("");
  if (text.empty()) return Json::array();
  if (const std::string problem = json_syntax_problem(text); !problem.empty()) throw internal_error(problem);
  Json operations = Json::parse(text);
  if (operations.is_null()) return Json::array();
  if (!operations.is_array()) {
    throw internal_error("json: cannot unmarshal " + std::string(operations.is_boolean() ? "bool" : operations.type_name()) +
                         " into Go value of type jsonpatch.Patch");
  }
  return operations;
}

Json patched_by_webhook(const Request& request, const Json& object, const Json& operations, const Resource& resource) {
  Json made = patched(object, operations);
  for (const char* key : {"kind", "apiVersion"}) {
    if (text_at(made, {key}).empty()) made[key] = object.at(key);
  }
  if (made["kind"] != object["kind"] || made["apiVersion"] != object["apiVersion"]) {
    throw internal_error("no kind " + in_quotes(text_at(made, {"kind"})) + " is registered for version " +
                         in_quotes(text_at(made, {"apiVersion"})) + " in scheme \"pkg/runtime/scheme.go:100\"");
  }
  const Type* const type = type_seen(request, resource);
  if (type == nullptr) {
    if (resource.custom) prune_and_default(made, resource, nullptr);
    return made;
  }
  try {
    canonicalise(made, *type, nullptr);
  } catch (const DecodeError&) {
    throw internal_error(json_type_problem(made.dump(), *type));
  }
  if (type == resource.type) apply_defaults(made, resource);
  return made;
}

}  // namespace skidpad::fakes::kube_apiserver
