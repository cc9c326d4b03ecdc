#include "fakes/kube_apiserver/server/object_requests.hpp"

#include "fakes/kube_apiserver/api/conversion.hpp"
#include "fakes/kube_apiserver/api/defaults.hpp"
#include "fakes/kube_apiserver/api/go_decoder.hpp"
#include "fakes/kube_apiserver/crd/custom_resources.hpp"
#include "fakes/kube_apiserver/server/answers.hpp"
#include "fakes/kube_apiserver/server/field_owners.hpp"
#include "fakes/kube_apiserver/server/patching.hpp"
#include "fakes/kube_apiserver/server/permission.hpp"
#include "fakes/kube_apiserver/server/request_body.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::joined;
using runtime::text_at;

/// Handles a patch that changes the object's kind or apiVersion.
void check_kind_kept(Request& request, const ObjectPtr& present, const Patch& patch, const Json& object) {
  const Resource& resource = *request.resource;
  const std::string kind = text_at(object, {"kind"});
  const std::string api_version = text_at(object, {"apiVersion"});
  if (patch.strategic() || (kind == resource.kind && api_version == resource.api_version())) return;
  if (resource.custom) {
    const auto differs = [&](const char* field, const std::string& given, const std::string& wanted) {
      return invalid(resource.group, kind, request.info.name, {invalid_text(field, given, "must be " + wanted)});
    };
    if (kind.empty()) throw patch.refused(in_version(request, present->value()), "Object 'Kind' is missing in '" + object.dump() + "'");
    throw kind != resource.kind ? differs("kind", kind, resource.kind) : differs("apiVersion", api_version, resource.api_version());
  }
  if (api_version.empty()) {  // read as the kind's internal version, whose fields have other names
    for (const auto& [key, value] : object.items()) {
      if (key != "kind" && key != "apiVersion" && query_value(request.query, "fieldValidation").empty()) {
        request.warnings.push_back("unknown field " + in_quotes(key));
      }
    }
  }
  if (api_version.empty()) {
    throw bad_request("the name of the object (" + request.info.name + " based on URL) was undeterminable: name must be provided");
  }
  const std::string problem =
      conversion_problem(object, api_version, kind.empty() ? resource.kind : kind, resource.api_version(), resource.kind);
  if (!problem.empty()) throw patch.refused(in_version(request, present->value()), problem);
}

/// Applies a patch to the object, and checks the result like the body of a PUT.
Json patched(Request& request, const ObjectPtr& present, const Patch& patch) {
  const Resource& resource = *request.resource;
  Json object = patch.applied_to(in_version(request, present->value()));
  keep_wish_for_no_owners(object);
  check_kind_kept(request, present, patch, object);
  object["kind"] = resource.kind;
  object["apiVersion"] = resource.api_version();
  const std::string validation = query_value(request.query, "fieldValidation");
  FieldComplaints complaints = patch.complaints();
  FieldComplaints* const wanted = validation == "Ignore" ? nullptr : &complaints;
  try {
    if (resource.custom) {
      canonicalise(object["metadata"], *Schema::instance().find("meta.v1.ObjectMeta"), wanted, "metadata");
      prune_and_default(object, resource, wanted);
    } else {
      canonicalise(object, *resource.type, wanted);
    }
  } catch (const DecodeError& error) {
    throw patch.misfit(in_version(request, present->value()), error);
  }
  if (!complaints.empty()) {
    if (validation == "Strict") {
      throw patch.refused(in_version(request, present->value()), "strict decoding error: " + joined(complaints, ", "));
    }
    request.warnings = complaints;
  }
  check_identity(request, object);
  if (!resource.custom) apply_defaults(object, resource);
  return object;
}

}  // namespace

Task<Answer> ObjectRequests::get(Request& request) {
  const std::string version = query_value(request.query, "resourceVersion");
  ObjectPtr object;
  const std::string key = request.key();
  if (version.empty()) {
    co_await context_.store.wait_until_fresh();
  } else if (version != "0") {
    if (version.find_first_not_of("0123456789") != std::string::npos || version.size() > 18) {
      throw plain_error("resourceVersion: Invalid value: " + in_quotes(version) + ": strconv.ParseUint: parsing " + in_quotes(version) +
                        ": invalid syntax");
    }
    co_await context_.store.wait_until_reached(std::stoll(version));
  }
  object = context_.store.cached(key);
  if (!object) throw not_found(*request.resource, request.info.name);
  co_return show(request, object, 200, context_.runtime.wall_now());
}

Task<Answer> ObjectRequests::create(Request& request) {
  const Resource& resource = *request.resource;
  if (resource.custom && resource.custom->terminating) {
    ApiError error(405, "MethodNotAllowed", "create not allowed while custom resource definition is terminating");
    error.details = {{"group", resource.group}, {"kind", resource.plural}};
    throw error;
  }
  read_write_options(request, "CreateOptions");
  Json object = decode_body(request, resource.type, resource.api_version(), resource.kind, true);
  Json& metadata = object["metadata"];
  const std::string where = text_at(metadata, {"namespace"});
  if (resource.namespaced) {
    if (!where.empty() && where != request.info.object_namespace) {
      throw bad_request("the namespace of the provided object does not match the namespace sent on the request");
    }
    metadata["namespace"] = request.info.object_namespace;
  } else {
    metadata.erase("namespace");
  }
  request.info.name = text_at(metadata, {"name"});
  const ObjectPtr made = co_await writer_.create(request, std::move(object));
  co_return show(request, made, 201, context_.runtime.wall_now());
}

Task<Answer> ObjectRequests::replace(Request& request) {
  read_write_options(request, "UpdateOptions");
  const Resource& resource = *request.resource;
  Json object = decode_body(request, resource.type, resource.api_version(), resource.kind, true);
  const std::string& name = request.info.name;
  if (request.audit) request.audit->sent_version = text_at(object, {"metadata", "resourceVersion"});
  check_identity(request, object);
  const bool may_create = rules_of(resource).create_on_update && request.sub == nullptr;
  if (may_create) {
    const std::string key = request.key();
    ObjectPtr present = context_.store.cached(key);
    if (!present) present = co_await context_.store.read(key);
    if (!present) {
      const std::string uid = text_at(object, {"metadata", "uid"});
      if (!uid.empty()) throw uid_conflict(resource, name, key, uid, "");
      authorize_creation(context_.authorizer, request, name);
      object["metadata"].erase("resourceVersion");
      if (resource.namespaced) object["metadata"]["namespace"] = request.info.object_namespace;
      const ObjectPtr made = co_await writer_.create(request, std::move(object));
      co_return show(request, made, 201, context_.runtime.wall_now());
    }
  }
  const auto replaced = [&object](const ObjectPtr&) { return object; };
  const ObjectPtr changed = co_await writer_.change(request, replaced);
  co_return show(request, changed, 200, context_.runtime.wall_now());
}

Task<Answer> ObjectRequests::patch(Request& request) {
  read_write_options(request, "PatchOptions");
  const Resource& resource = *request.resource;
  const std::string type = patch_type(request);
  if (type == "application/apply-patch+yaml") co_return co_await apply(request);
  check_patch_type(resource, type);
  const Patch patch(request, resource.type);
  const auto change = [&](const ObjectPtr& present) { return patched(request, present, patch); };
  const ObjectPtr changed = co_await writer_.change(request, change);
  co_return show(request, changed, 200, context_.runtime.wall_now());
}

Task<Answer> ObjectRequests::apply(Request& request) {
  const Resource& resource = *request.resource;
  const std::string name = request.info.name;
  Json applied = read_applied(request, resource.api_version(), resource.kind);
  if (!runtime::find(applied, {"metadata", "managedFields"}).is_null()) throw bad_request("metadata.managedFields must be nil");
  const std::string applied_name = text_at(applied, {"metadata", "name"});
  if (!applied_name.empty() && applied_name != name) {
    throw bad_request("the name of the object (" + applied_name + ") does not match the name on the URL (" + name + ")");
  }
  if (!applied["metadata"].is_object()) applied["metadata"] = Json::object();
  const std::string where = text_at(applied, {"metadata", "namespace"});
  if (resource.namespaced && !where.empty() && where != request.info.object_namespace) {
    throw bad_request("the namespace of the provided object does not match the namespace sent on the request");
  }
  const std::string applied_uid = text_at(applied, {"metadata", "uid"});
  const AppliedConfiguration configuration(request, std::move(applied), context_.now_text());

  const auto finished = [&](Json object) {
    object["kind"] = resource.kind;
    object["apiVersion"] = resource.api_version();
    if (resource.custom) {
      canonicalise(object["metadata"], *Schema::instance().find("meta.v1.ObjectMeta"), nullptr, "metadata");
      prune_and_default(object, resource, nullptr);
    } else {
      try {
        canonicalise(object, *resource.type, nullptr);
      } catch (const DecodeError& error) {
        const std::string problem = value_type_problem(object, *resource.type);
        throw plain_error(
            "failed to convert new object (" + configuration.title() + ") to proper version: unable to convert unstructured object to " +
            configuration.title().substr(configuration.title().find("; ") + 2) + ": " + (problem.empty() ? error.what() : problem));
      }
    }
    if (!resource.custom) apply_defaults(object, resource);
    return object;
  };

  const std::string key = request.key();
  ObjectPtr present = context_.store.cached(key);
  if (!present) present = co_await context_.store.read(key);
  request.applying = true;
  if (!present) {
    if (request.sub != nullptr) throw not_found(resource, name);
    if (applied_name.empty() && applied_uid.empty()) {
      throw bad_request("the name of the object (" + name + " based on URL) was undeterminable: name must be provided");
    }
    authorize_creation(context_.authorizer, request, name);
    if (!applied_uid.empty()) {
      throw conflict(resource, name,
                     "uid mismatch: the provided object specified uid " + applied_uid + ", and no existing object was found");
    }
    Json object = finished(configuration.as_new());
    if (resource.namespaced) object["metadata"]["namespace"] = request.info.object_namespace;
    const ObjectPtr made = co_await writer_.create(request, std::move(object));
    co_return show(request, made, 201, context_.runtime.wall_now());
  }
  const auto merged = [&](const ObjectPtr& current) { return finished(configuration.merged_with(in_version(request, current->value()))); };
  const ObjectPtr changed = co_await writer_.change(request, merged);
  co_return show(request, changed, 200, context_.runtime.wall_now());
}

}  // namespace skidpad::fakes::kube_apiserver
