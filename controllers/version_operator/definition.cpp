// The CustomResourceDefinition of ClusterVersion: what a user may write there, and what kubectl shows of it.
#include "controllers/version_operator/cluster_version.hpp"

namespace skidpad::controllers::version_operator {
namespace {

Json matching(const char* pattern) { return {{"type", "string"}, {"pattern", pattern}}; }
Json boolean() { return {{"type", "boolean"}}; }
Json go_duration() { return matching("^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$"); }
Json column(const char* name, const char* path) { return {{"name", name}, {"type", "string"}, {"jsonPath", path}}; }

Json spec_schema() {
  const Json window = {{"type", "object"},
                       {"required", {"start", "duration"}},
                       {"properties", {{"start", matching("^([01][0-9]|2[0-3]):[0-5][0-9]$")}, {"duration", go_duration()}}}};
  return {{"type", "object"},
          {"required", Json::array({"desired"})},
          {"properties",
           {{"desired", matching("^v1\\.(0|[1-9][0-9]*)\\.(0|[1-9][0-9]*)(-[0-9A-Za-z.-]+)?$")},
            {"channel", matching("^[a-z][a-z0-9-]*$")},
            {"automatic", boolean()},
            {"delay", go_duration()},
            {"window", window},
            {"paused", boolean()},
            {"cancel", boolean()},
            {"force", boolean()},
            {"provingTime", go_duration()},
            {"backupMaxAge", go_duration()}}}};
}

}  // namespace

Json custom_resource_definition() {
  const client::ResourceType& type = types::cluster_versions;
  Json schema = {{"type", "object"}, {"required", Json::array({"spec"})}};
  schema["properties"] = {{"spec", spec_schema()}, {"status", {{"type", "object"}, {"x-kubernetes-preserve-unknown-fields", true}}}};
  const Json columns = Json::array({column("Version", ".status.version"), column("Desired", ".spec.desired"),
                                    column("Progress", ".status.progress"), column("Failure", ".status.failure")});
  const Json version = {{"name", type.version},
                        {"served", true},
                        {"storage", true},
                        {"subresources", {{"status", Json::object()}}},
                        {"additionalPrinterColumns", columns},
                        {"schema", {{"openAPIV3Schema", schema}}}};
  return {{"apiVersion", "apiextensions.k8s.io/v1"},
          {"kind", "CustomResourceDefinition"},
          {"metadata", {{"name", type.plural + "." + type.group}}},
          {"spec",
           {{"group", type.group},
            {"scope", "Cluster"},
            {"names",
             {{"kind", type.kind},
              {"listKind", type.kind + "List"},
              {"plural", type.plural},
              {"singular", "clusterversion"},
              {"shortNames", Json::array({"cv"})}}},
            {"versions", Json::array({version})}}}};
}

}  // namespace skidpad::controllers::version_operator
