#include "fakes/kube_apiserver/server/patching.hpp"

#include "fakes/kube_apiserver/api/go_decoder.hpp"
#include "fakes/kube_apiserver/api/patch.hpp"
#include "fakes/kube_apiserver/server/yaml_body.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

std::string operations_problem(std::string_view text) {
  static const Type operation = local_struct("handlers.jsonPatchOp", {{"op", "s"}, {"path", "s"}, {"from", "s"}, {"value", "a"}});
  static const Type operations = [] {
    Type list;
    list.shape = Shape::list;
    list.element = &operation;
    return list;
  }();
  return json_type_problem(text, operations);
}

/// Whether the real server would fail to decode these as JSON patch operations.
/// @param judged  also check that op, path and from are strings. With fieldValidation=Ignore, only applying the patch notices that
bool are_misshapen(const Json& operations, bool judged) {
  const auto is_other_than_text = [](const Json& value) { return !value.is_string() && !value.is_null(); };
  return !operations.is_array() || std::any_of(operations.begin(), operations.end(), [&](const Json& each) {
    if (!each.is_object()) return true;
    return judged && (is_other_than_text(each.value("op", Json())) || is_other_than_text(each.value("path", Json())) ||
                      is_other_than_text(each.value("from", Json())));
  });
}

}  // namespace

std::string patch_type(const Request& request) {
  std::string type(request.http.headers.get("Content-Type"));
  type = type.substr(0, type.find(';'));
  while (!type.empty() && type.back() == ' ') type.pop_back();
  return type;
}

void check_patch_type(const Resource& resource, const std::string& type) {
  if (type == "application/json-patch+json" || type == "application/merge-patch+json" ||
      (type == "application/strategic-merge-patch+json" && !resource.custom)) {
    return;
  }
  ApiError error(415, "UnsupportedMediaType", "415: Unsupported Media Type");
  if (resource.custom) {
    error.message =
        "the body of the request was in an unknown format - accepted media types include: application/json-patch+json, "
        "application/merge-patch+json, application/apply-patch+yaml";
  } else {
    error.details = Json::object();
  }
  throw error;
}

Patch::Patch(const Request& request, const Type* type) : media_type_(patch_type(request)), type_(type) {
  const std::string& text = request.http.body;
  const bool judged = query_value(request.query, "fieldValidation") != "Ignore";
  const bool operations = media_type_ == "application/json-patch+json";
  std::string problem;
  try {
    value_ = read_json(text, judged ? &complaints_ : nullptr);
    const bool merges = !operations && !strategic();
    if (value_.is_null() && merges) {
      failure_ = "Invalid JSON Patch";
      return;
    }
    if (value_.is_null()) value_ = operations ? Json::array() : Json::object();
    if (operations ? are_misshapen(value_, judged) : !value_.is_object()) {
      problem = operations ? operations_problem(text) : json_object_problem(text);
    }
  } catch (const DecodeError& error) {
    problem = json_syntax_problem(text);
    if (problem.empty()) problem = error.what();
  }
  if (!problem.empty()) {
    failure_ = strategic() || (operations && !judged) ? problem : judged ? "error decoding patch: " + problem : "Invalid JSON Patch";
    return;
  }
  if (strategic()) make_whole(value_);
  for (std::size_t i = 0; operations && judged && i < value_.size(); ++i) {
    for (const auto& [key, member] : value_[i].items()) {
      if (key != "op" && key != "path" && key != "from" && key != "value") {
        complaints_.push_back("json patch unknown field \"[" + std::to_string(i) + "]." + key + "\"");
      }
    }
  }
}

Json Patch::applied_to(Json object) const {
  if (!failure_.empty()) throw bad_request(failure_);
  if (media_type_ == "application/json-patch+json") return apply_json_patch(std::move(object), value_);
  if (media_type_ == "application/merge-patch+json") {
    if (!value_.is_object()) throw bad_request("Invalid JSON Patch");
    apply_merge_patch(object, value_);
  } else {
    apply_strategic_patch(object, value_, *type_);
  }
  return object;
}

ApiError Patch::refused(Json object, const std::string& problem) const {
  return invalid(
      "", "", "",
      {invalid_text(
          "patch", strategic() ? printed_value(value_) : applied_to(std::move(object)).dump(-1, ' ', false, Json::error_handler_t::replace),
          problem)});
}

ApiError Patch::misfit(Json object, const DecodeError& error) const {
  std::string problem;
  if (type_ != nullptr) {
    const Json result = applied_to(object);
    problem = strategic() ? value_type_problem(result, *type_)
                          : json_type_problem(result.dump(-1, ' ', false, Json::error_handler_t::replace), *type_);
  }
  return refused(std::move(object), problem.empty() ? error.what() : problem);
}

}  // namespace skidpad::fakes::kube_apiserver
