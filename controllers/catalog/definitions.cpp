// The CustomResourceDefinitions of Catalog and ClusterTemplate: what users may write there, and what kubectl shows of them.
#include "controllers/catalog/cluster_template.hpp"

namespace skidpad::controllers::catalog {
namespace {

Json matching(const char* pattern) { return {{"type", "string"}, {"pattern", pattern}}; }
Json text() { return {{"type", "string"}}; }
Json boolean() { return {{"type", "boolean"}}; }
Json go_duration() { return matching("^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$"); }
Json column(const char* name, const char* path) { return {{"name", name}, {"type", "string"}, {"jsonPath", path}}; }

Json define(const client::ResourceType& type, const char* singular, const char* short_name, Json spec, Json columns) {
  Json schema = {
      {"type", "object"},
      {"properties", {{"spec", std::move(spec)}, {"status", {{"type", "object"}, {"x-kubernetes-preserve-unknown-fields", true}}}}}};
  const Json version = {{"name", type.version},
                        {"served", true},
                        {"storage", true},
                        {"subresources", {{"status", Json::object()}}},
                        {"additionalPrinterColumns", std::move(columns)},
                        {"schema", {{"openAPIV3Schema", std::move(schema)}}}};
  Json definition = {{"apiVersion", "apiextensions.k8s.io/v1"},
                     {"kind", "CustomResourceDefinition"},
                     {"metadata", {{"name", type.plural + "." + type.group}}}};
  definition["spec"] = {{"group", type.group}, {"scope", "Cluster"}, {"versions", Json::array({version})}};
  definition["spec"]["names"] = {{"kind", type.kind},
                                 {"listKind", type.kind + "List"},
                                 {"plural", type.plural},
                                 {"singular", singular},
                                 {"shortNames", Json::array({short_name})}};
  return definition;
}

Json catalog_spec() {
  Json properties = {
      {"source", {{"type", "string"}, {"minLength", 1}}}, {"branch", text()}, {"pollInterval", go_duration()}, {"needsVerdict", boolean()}};
  properties["keys"] = {{"type", "array"}, {"items", text()}};
  return {{"type", "object"}, {"required", Json::array({"source"})}, {"properties", std::move(properties)}};
}

Json template_spec() {
  const Json window = {{"type", "object"},
                       {"required", {"start", "duration"}},
                       {"properties", {{"start", matching("^([01][0-9]|2[0-3]):[0-5][0-9]$")}, {"duration", go_duration()}}}};
  Json properties = {{"catalog", text()},        {"template", text()},     {"version", text()},
                     {"managerVersion", text()}, {"automatic", boolean()}, {"window", window}};
  properties["answers"] = {{"type", "object"}, {"x-kubernetes-preserve-unknown-fields", true}};  // `RBAC: true` needs no quotes
  properties["action"] = {{"type", "string"}, {"enum", {"cancel", "rollback", "finish"}}};
  return {{"type", "object"}, {"properties", std::move(properties)}};
}

}  // namespace

std::vector<Json> custom_resource_definitions() {
  return {define(types::catalogs, "catalog", "cat", catalog_spec(),
                 Json::array({column("Source", ".status.source"), column("Versions", ".status.versions"), column("Read", ".status.read"),
                              column("Away-Since", ".status.awaySince"), column("Why", ".status.why")})),
          define(types::cluster_templates, "clustertemplate", "ct", template_spec(),
                 Json::array({column("Version", ".status.version"), column("State", ".status.state"), column("Offer", ".status.offer"),
                              column("Message", ".status.message")}))};
}

}  // namespace skidpad::controllers::catalog
