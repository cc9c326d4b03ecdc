#include "fakes/kube_apiserver/crd/custom_definition.hpp"
#include "fakes/kube_apiserver/server/document_tags.hpp"
#include "fakes/kube_apiserver/server/openapi.hpp"
#include "fakes/kube_apiserver/server/openapi_paths.hpp"
#include "fakes/kube_apiserver/server/openapi_schemas.hpp"

namespace skidpad::fakes::kube_apiserver {

std::string openapi_v3_hash(const std::string& group_version, const std::string& release,
                            const std::vector<std::shared_ptr<const Resource>>& customs) {
  std::string facts = release + " " + group_version;
  for (const auto& custom : customs) {
    if ("apis/" + custom->group + "/" + custom->version == group_version) {
      facts += " " + custom->plural + std::to_string(custom->custom->revision) + custom->custom->schema.dump();
    }
  }
  return document_hash(facts);
}

std::string openapi_v3_index(const std::string& release, const std::vector<std::shared_ptr<const Resource>>& customs) {
  Json paths = Json::object();
  const auto add = [&](const std::string& path) {
    paths[path] = {{"serverRelativeURL", "/openapi/v3/" + path + "?hash=" + openapi_v3_hash(path, release, customs)}};
  };
  for (const char* path : {".well-known/openid-configuration", "api", "apis", "openid/v1/jwks", "version"}) add(path);
  for (const Resource& resource : built_in_resources()) {
    if (!resource.group.empty()) add("apis/" + resource.group);
    add(resource.group.empty() ? "api/v1" : "apis/" + resource.group + "/" + resource.version);
  }
  for (const auto& custom : customs) add("apis/" + custom->group + "/" + custom->version);
  return Json({{"paths", paths}}).dump();
}

namespace {

Json security_schemes() {
  return {{"securitySchemes",
           {{"BearerToken",
             {{"type", "apiKey"}, {"name", "authorization"}, {"in", "header"}, {"description", "Bearer Token authentication"}}}}}};
}

/// "1.32" of "v1.32.13".
std::string minor_release(const std::string& release) {
  const std::size_t start = release.find_first_of("0123456789");
  return start == std::string::npos ? release : release.substr(start, release.rfind('.') - start);
}

void add_schemas(const Resource& resource, Json& schemas) {
  collect_schemas(*resource.type, openapi_v3_prefix, schemas);
  schemas[definition_name(resource.type->id)]["x-kubernetes-group-version-kind"] = kind_extension(resource, resource.kind);
  if (resource.has_verb("list")) schemas[definition_name(resource.type->id) + "List"] = list_definition(resource, openapi_v3_prefix);
  for (const Subresource& sub : resource.subresources) {
    const std::string group = sub.group.empty() ? "core" : sub.group.substr(0, sub.group.find('.'));
    const Type* type = sub.version.empty() ? nullptr : Schema::instance().find(group + "." + sub.version + "." + sub.kind);
    if (type == nullptr) continue;
    collect_schemas(*type, openapi_v3_prefix, schemas);
    schemas[definition_name(type->id)]["x-kubernetes-group-version-kind"] =
        Json::array({{{"group", sub.group}, {"kind", sub.kind}, {"version", sub.version}}});
  }
}

/// Adds the schemas that patches and watches refer to, and the response kinds that all groups share.
void add_general_schemas(Json& schemas) {
  const std::string meta = "io.k8s.apimachinery.pkg.apis.meta.v1.";
  const std::string anything = "io.k8s.apimachinery.pkg.runtime.RawExtension";
  schemas[meta + "Patch"] = schemas[anything] = {{"type", "object"}};
  schemas[meta + "WatchEvent"] = {{"type", "object"},
                                  {"required", {"type", "object"}},
                                  {"properties",
                                   {{"type", {{"type", "string"}, {"default", ""}}},
                                    {"object", {{"allOf", Json::array({{{"$ref", openapi_v3_prefix + anything}}})}}}}}};
  for (const char* kind : {"APIResourceList", "DeleteOptions", "Status", "WatchEvent"}) {
    schemas[meta + kind]["x-kubernetes-group-version-kind"] = Json::array({{{"group", ""}, {"kind", kind}, {"version", "v1"}}});
  }
}

Json custom_schema(const Resource& custom) {
  const std::string meta = std::string(openapi_v3_prefix) + "io.k8s.apimachinery.pkg.apis.meta.v1.";
  Json schema = custom.custom->schema.is_object() ? custom.custom->schema : Json{{"type", "object"}};
  schema["properties"]["apiVersion"] = {{"type", "string"}, {"description", api_version_description}};
  schema["properties"]["kind"] = {{"type", "string"}, {"description", kind_description}};
  schema["properties"]["metadata"] = {{"description", object_metadata_description},
                                      {"allOf", Json::array({{{"$ref", meta + "ObjectMeta"}}})}};
  schema["x-kubernetes-group-version-kind"] = kind_extension(custom, custom.kind);
  for (const std::string& field : custom.custom->selectable) schema["x-kubernetes-selectable-fields"].push_back({{"fieldPath", field}});
  return schema;
}

/// The document for a path that every server has besides its resources.
std::string general_document(const std::string& path, const std::string& release) {
  static const std::set<std::string> known = {".well-known/openid-configuration", "api", "apis", "openid/v1/jwks", "version"};
  const bool group = std::any_of(built_in_resources().begin(), built_in_resources().end(),
                                 [&](const Resource& each) { return "apis/" + each.group == path; });
  if (!known.contains(path) && !group) return "";
  const Json get = {{"get", {{"responses", {{"200", {{"description", "OK"}}}, {"401", {{"description", "Unauthorized"}}}}}}}};
  return Json({{"openapi", "3.0.0"},
               {"info", {{"title", "Kubernetes"}, {"version", minor_release(release)}}},
               {"paths", {{"/" + path + "/", get}}},
               {"components", security_schemes()}})
      .dump();
}

}  // namespace

std::string openapi_v3_of(const std::string& group_version, const std::string& release,
                          const std::vector<std::shared_ptr<const Resource>>& customs) {
  Json schemas = Json::object();
  Json paths = Json::object();
  const std::string root = "/" + group_version;
  const Resource* any = nullptr;
  for (const Resource& resource : built_in_resources()) {
    const std::string own = resource.group.empty() ? "api/v1" : "apis/" + resource.group + "/" + resource.version;
    if (own != group_version) continue;
    any = &resource;
    add_schemas(resource, schemas);
    const std::string name = openapi_v3_prefix + definition_name(resource.type->id);
    add_openapi_paths(resource, root, {name, name + "List"}, paths);
  }
  for (const auto& custom : customs) {
    if ("apis/" + custom->group + "/" + custom->version != group_version) continue;
    const std::string name = custom_definition_name(*custom);
    schemas[name] = custom_schema(*custom);
    schemas[name + "List"] = list_definition(*custom, openapi_v3_prefix);
    schemas[name + "List"]["properties"]["items"]["items"] = {{"$ref", openapi_v3_prefix + name}};
    collect_schemas(*Schema::instance().find("meta.v1.ObjectMeta"), openapi_v3_prefix, schemas);
    add_openapi_paths(*custom, root, {openapi_v3_prefix + name, openapi_v3_prefix + name + "List"}, paths);
  }
  if (paths.empty()) return general_document(group_version, release);
  if (any != nullptr) add_openapi_root(any->group, any->version, root, paths);
  for (const char* name : {"ListMeta", "DeleteOptions", "Status", "APIResourceList"}) {
    collect_schemas(*Schema::instance().find(std::string("meta.v1.") + name), openapi_v3_prefix, schemas);
  }
  add_general_schemas(schemas);
  for (const Resource& resource : built_in_resources()) {  // some kinds are embedded in others, as claims are in a StatefulSet
    const auto found = schemas.find(definition_name(resource.type->id));
    if (found != schemas.end()) found->emplace("x-kubernetes-group-version-kind", kind_extension(resource, resource.kind));
  }
  Json components = security_schemes();
  components["schemas"] = std::move(schemas);
  return Json({{"openapi", "3.0.0"},
               {"info", {{"title", "Kubernetes"}, {"version", minor_release(release)}}},
               {"paths", paths},
               {"components", std::move(components)}})
      .dump();
}

}  // namespace skidpad::fakes::kube_apiserver
