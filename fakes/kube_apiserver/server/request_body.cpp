#include "fakes/kube_apiserver/server/request_body.hpp"

#include "fakes/kube_apiserver/api/defaults.hpp"
#include "fakes/kube_apiserver/api/go_decoder.hpp"
#include "fakes/kube_apiserver/api/protobuf.hpp"
#include "fakes/kube_apiserver/api/registered_kinds.hpp"
#include "fakes/kube_apiserver/crd/custom_resources.hpp"
#include "fakes/kube_apiserver/server/field_owners.hpp"
#include "fakes/kube_apiserver/server/yaml_body.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::joined;
using runtime::text_at;

/// "yaml: unmarshal errors:" and a line for each key that was met twice.
std::string doubled_keys_text(const std::vector<std::string>& doubled) {
  std::string text = "yaml: unmarshal errors:";
  for (const std::string& line : doubled) text += "\n  " + line;
  return text;
}

/// The first bytes of a body, in hexadecimal digits unless it looks like JSON.
std::string summary_of(std::string_view body) {
  constexpr std::size_t bytes_max = 30;
  if (body.empty()) return "<empty>";
  const std::string_view start = body.substr(0, bytes_max);
  std::string shown(start);
  if (body[0] != '{') {
    shown.clear();
    for (const char byte : start) {
      char digits[3];
      std::snprintf(digits, sizeof digits, "%02x", static_cast<unsigned char>(byte));
      shown += digits;
    }
  }
  return body.size() > bytes_max ? shown + " ..." : shown;
}

/// The error for a body whose kind cannot be determined.
ApiError unrecognised(const std::string& kind, const std::string& problem, std::string_view body) {
  return bad_request("the object provided is unrecognized (must be of type " + kind + "): " + problem + " (" + summary_of(body) + ")");
}

/// What is read of each body first: its version and kind.
const Type& type_meta() {
  static const Type type =
      local_struct(R"(struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" })",
                   {{"apiVersion", "s"}, {"kind", "s"}});
  return type;
}

/// Refuses a body whose apiVersion or kind does not match the request.
void check_kind(const Request& request, const Json& object, const std::string& api_version, const std::string& kind,
                const std::string& given_version, const std::string& given_kind) {
  if (given_kind == kind && given_version == api_version) return;
  const std::size_t slash = given_version.find('/');
  if (slash != std::string::npos && given_version.find('/', slash + 1) != std::string::npos) {
    throw unrecognised(kind, "unexpected GroupVersion string: " + given_version, request.http.body);
  }
  const std::string short_version = given_version.substr(slash == std::string::npos ? 0 : slash + 1);
  const std::string problem = conversion_problem(object, given_version, given_kind, api_version, kind);
  if (!problem.empty()) {
    throw bad_request(given_kind + " in version \"" + short_version + "\" cannot be handled as a " + kind + ": " + problem);
  }
  throw bad_request("the API version in the data (" + given_version + ") does not match the expected API version (" + api_version + ")");
}

/// Reports fields that are unknown in the version that the custom object names. In an undefined version, all fields are unknown. Objects of
/// other groups are not checked.
void judge_by_own_version(Json object, const std::string& given_version, const Resource& resource, FieldComplaints& complaints) {
  const std::string group = resource.group + "/";
  if (given_version.compare(0, group.size(), group) != 0) return;
  const std::map<std::string, Json>& schemas = *resource.custom->schemas;
  const auto schema = schemas.find(given_version.substr(group.size()));
  shape_by_schema(object, schema == schemas.end() ? Json::object() : schema->second, false, &complaints);
}

/// The options' values as Go prints them.
std::string shown_texts(const std::vector<std::string>& texts) {
  std::string shown = "[]string{";
  for (const std::string& text : texts) shown += (shown.back() == '{' ? "" : ", ") + in_quotes(text);
  return shown + "}";
}

/// Finds the empty lists that Go serialises although they are empty.
void note_empty_lists(const Json& value, const Type& type, const Json::json_pointer& place, std::vector<Json::json_pointer>& found) {
  for (const auto& [name, member] : value.items()) {
    const Field* field = type.field(name);
    if (field == nullptr) continue;
    if (member.is_array() && member.empty() && field->type->shape == Shape::list && !field->pointer && !field->omit_empty) {
      found.push_back(place / name);
    }
    if (member.is_object() && field->type->shape == Shape::object) note_empty_lists(member, *field->type, place / name, found);
  }
}

}  // namespace

std::string version_and_kind_problem(const std::string& text) {
  std::string problem = json_syntax_problem(text);
  if (problem.empty()) problem = json_type_problem(text, type_meta());
  return problem.empty() ? problem : "couldn't get version/kind; json parse error: " + problem;
}

std::string conversion_problem(const Json& object, const std::string& given_version, const std::string& given_kind,
                               const std::string& api_version, const std::string& kind) {
  const std::string given = internal_type(given_version, given_kind);
  if (given.empty()) {
    return "no kind \"" + given_kind + "\" is registered for version \"" + given_version +
           "\" in scheme \"pkg/api/legacyscheme/scheme.go:30\"";
  }
  if (const Resource* other = find_built_in_kind(given_version, given_kind)) {
    std::string problem = json_type_problem(object.dump(-1, ' ', false, Json::error_handler_t::replace), *other->type);
    if (!problem.empty()) return problem;
  }
  const std::string wanted = internal_type(api_version, kind);
  return given == wanted ? ""
                         : "converting (" + given_version.substr(given_version.find('/') + 1) + "." + given_kind + ") to (" + wanted +
                               "): unknown conversion";
}

void check_dry_run(const std::vector<std::string>& values, FieldErrors& errors) {
  if (std::any_of(values.begin(), values.end(), [](const std::string& value) { return value != "All"; })) {
    errors.push_back(unsupported_value("dryRun", shown_texts(values), {"All"}));
  }
}

void read_write_options(Request& request, const char* options_kind) {
  FieldErrors errors;
  if (query_has(request.query, "dryRun")) {
    check_dry_run(query_values(request.query, "dryRun"), errors);
    request.dry_run = true;
  }
  const std::string validation = query_value(request.query, "fieldValidation");
  if (!validation.empty() && validation != "Ignore" && validation != "Warn" && validation != "Strict") {
    errors.push_back(unsupported_value("fieldValidation", in_quotes(validation), {"", "Ignore", "Strict", "Warn"}));
  }
  const std::string manager = query_value(request.query, "fieldManager");
  if (manager.size() > 128) errors.push_back(too_long("fieldManager", "may not be more than 128 bytes"));
  for (std::size_t i = 0; i < manager.size(); ++i) {
    if (static_cast<unsigned char>(manager[i]) >= 0x20 && manager[i] != 0x7f) continue;
    char character[8];
    std::snprintf(character, sizeof character, "U+%04X", static_cast<unsigned char>(manager[i]));
    errors.push_back(
        invalid_text("fieldManager", manager, std::string("invalid character ") + character + " (at position " + std::to_string(i) + ")"));
  }
  if (query_has(request.query, "force") && request.http.method == "PATCH" &&
      request.http.headers.get("Content-Type").substr(0, 28) != "application/apply-patch+yaml") {
    errors.push_back(forbidden_value("force", "may not be specified for non-apply patch"));
  }
  if (!errors.empty()) throw invalid("meta.k8s.io", options_kind, "", errors);
}

Json decode_body(Request& request, const Type* type, const std::string& api_version, const std::string& kind, bool default_fields) {
  const MediaType media = body_type(request.http.headers.get("Content-Type"));
  const std::string validation = query_value(request.query, "fieldValidation");
  const std::string& body = request.http.body;
  FieldComplaints complaints;
  FieldComplaints* const wanted = validation == "Ignore" ? nullptr : &complaints;
  Json object;
  std::vector<std::string> doubled;  // duplicate YAML keys
  if (media == MediaType::protobuf) {
    try {
      object = decode_protobuf(body, type);
    } catch (const DecodeError& error) {
      throw unrecognised(kind, error.what(), body);
    }
  } else if (media == MediaType::yaml) {
    auto parsed = read_yaml_body(body, doubled);
    if (!parsed) throw unrecognised(kind, parsed.error().message, body);
    object = std::move(parsed.value());
  } else {
    try {
      object = read_json(body, wanted, type);
    } catch (const DecodeError& error) {
      const std::string problem = version_and_kind_problem(body);
      throw unrecognised(kind, problem.empty() ? error.what() : problem, body);
    }
  }
  if (object.is_null()) object = Json::object();
  const auto is_text = [&](const char* key) { return !object.contains(key) || object[key].is_string() || object[key].is_null(); };
  if (!object.is_object() || !is_text("kind") || !is_text("apiVersion")) {
    throw unrecognised(kind, version_and_kind_problem(media == MediaType::json ? body : object.dump()), body);
  }
  const bool custom = type == nullptr;
  if (custom && text_at(object, {"kind"}).empty()) {
    throw unrecognised(kind, "Object 'Kind' is missing in '" + body + "'", body);
  }
  const std::string given_kind = text_at(object, {"kind"}, kind).empty() ? kind : text_at(object, {"kind"}, kind);
  const std::string said_version = text_at(object, {"apiVersion"});
  const std::string given_version = said_version.empty() && !custom ? api_version : said_version;
  const std::string short_version = api_version.substr(api_version.find('/') == std::string::npos ? 0 : api_version.find('/') + 1);
  const std::string cannot = given_kind + " in version \"" + short_version + "\" cannot be handled as a " + kind + ": ";
  if (custom && (given_kind != kind || given_version != api_version)) {
    const std::string name = text_at(object, {"metadata", "name"});
    if (given_version == api_version) {
      throw invalid(request.resource->group, given_kind, name, {invalid_text("kind", given_kind, "must be " + kind)});
    }
    if (wanted != nullptr && given_kind == kind) judge_by_own_version(object, given_version, *request.resource, complaints);
    if (validation == "Strict" && !complaints.empty()) {
      const std::string own_version = given_version.substr(given_version.find('/') + 1);
      throw bad_request(given_kind + " in version \"" + own_version + "\" cannot be handled as a " + kind +
                        ": strict decoding error: " + joined(complaints, ", "));
    }
    request.warnings.insert(request.warnings.end(), complaints.begin(), complaints.end());
    throw bad_request("the API version in the data (" + given_version + ") does not match the expected API version (" + api_version + ")");
  }
  check_kind(request, object, api_version, kind, given_version, given_kind);
  if (media != MediaType::protobuf) keep_wish_for_no_owners(object);
  object["kind"] = kind;
  object["apiVersion"] = api_version;
  if (type != nullptr) {
    const std::string from_yaml = media == MediaType::yaml ? object.dump(-1, ' ', false, Json::error_handler_t::replace) : "";
    if (request.http.method == "POST" && body.find("[]") != std::string::npos) {
      note_empty_lists(object, *type, Json::json_pointer(), request.empty_lists);
    }
    try {
      canonicalise(object, *type, media == MediaType::yaml ? wanted : nullptr);
    } catch (const DecodeError& error) {
      const std::string problem = media == MediaType::protobuf ? "" : json_type_problem(media == MediaType::json ? body : from_yaml, *type);
      throw bad_request(cannot + (problem.empty() ? error.what() : problem));
    }
  } else if (!object["metadata"].is_object()) {
    object["metadata"] = Json::object();
  }
  if (custom) {
    const Type* metadata_type = Schema::instance().find("meta.v1.ObjectMeta");
    try {
      canonicalise(object["metadata"], *metadata_type, wanted, "metadata");
      prune_and_default(object, *request.resource, wanted);
    } catch (const DecodeError& error) {
      throw bad_request(cannot + error.what());
    }
  }
  if (validation == "Strict" && !doubled.empty()) doubled = {doubled_keys_text(doubled)};
  if (wanted != nullptr) complaints.insert(complaints.begin(), doubled.begin(), doubled.end());
  if (!complaints.empty()) {
    if (validation == "Strict") throw bad_request(cannot + "strict decoding error: " + joined(complaints, ", "));
    for (std::string& complaint : complaints) request.warnings.push_back(std::move(complaint));
  }
  if (default_fields && request.resource != nullptr && !request.resource->custom) apply_defaults(object, *request.resource);
  return object;
}

void check_identity(const Request& request, const Json& object) {
  const std::string& wanted = request.info.name;
  const std::string where = text_at(object, {"metadata", "namespace"});
  if (request.resource->namespaced && !where.empty() && where != request.info.object_namespace) {
    throw bad_request("the namespace of the provided object does not match the namespace sent on the request");
  }
  const std::string name = text_at(object, {"metadata", "name"});
  if (name.empty()) throw bad_request("the name of the object (" + wanted + " based on URL) was undeterminable: name must be provided");
  if (name != wanted) throw bad_request("the name of the object (" + name + ") does not match the name on the URL (" + wanted + ")");
}

Json read_applied(Request& request, const std::string& api_version, const std::string& kind) {
  if (query_value(request.query, "fieldManager").empty()) {
    throw invalid("meta.k8s.io", "PatchOptions", "", {required_value("fieldManager", "is required for apply patch")});
  }
  std::vector<std::string> doubled;
  auto parsed = read_yaml_body(request.http.body, doubled);
  if (!parsed) throw bad_request("error decoding YAML: error converting YAML to JSON: " + parsed.error().message);
  const std::string validation = query_value(request.query, "fieldValidation");
  if (validation == "Strict" && !doubled.empty()) {
    throw bad_request("error strict decoding YAML: error converting YAML to JSON: " + doubled_keys_text(doubled));
  }
  if (validation != "Ignore") request.warnings.insert(request.warnings.end(), doubled.begin(), doubled.end());
  Json applied = std::move(parsed.value());
  if (!applied.is_object()) {
    throw bad_request("error decoding YAML: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal " +
                      std::string(applied.type_name()) + " into Go value of type map[string]interface {}");
  }
  const std::string given = text_at(applied, {"apiVersion"});
  const std::string given_kind = text_at(applied, {"kind"});
  if (given != api_version || given_kind != kind) {
    throw bad_request("invalid object type: " + std::string(given.find('/') == std::string::npos ? "/" : "") + given +
                      ", Kind=" + given_kind);
  }
  return applied;
}

}  // namespace skidpad::fakes::kube_apiserver
