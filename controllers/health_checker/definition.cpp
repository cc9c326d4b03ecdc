// The CustomResourceDefinition of HealthCheck: what users may write there, and what kubectl shows of it.
#include "controllers/common/health/health_check.hpp"
#include "controllers/health_checker/health_checker.hpp"

namespace skidpad::controllers::health_checker {

Json health_check_definition() {
  const client::ResourceType& type = health::health_checks;
  const auto column = [](const char* name, const char* kind, const char* path, int priority = 0) {
    return Json{{"name", name}, {"type", kind}, {"jsonPath", path}, {"priority", priority}};
  };
  Json version = {{"name", type.version}, {"served", true}, {"storage", true}, {"subresources", {{"status", Json::object()}}}};
  version["additionalPrinterColumns"] =
      Json::array({column("State", "string", ".status.state"), column("Requested", "integer", ".status.requested"),
                   column("Healthy", "integer", ".status.healthy"), column("Unhealthy", "integer", ".status.unhealthy"),
                   column("Strategy", "string", ".spec.strategy"), column("Reporters", "string", ".status.reporters"),
                   column("Age", "date", ".metadata.creationTimestamp"), column("Quorum", "integer", ".status.quorum", 1),
                   column("Replacements", "integer", ".status.replacements", 1), column("Message", "string", ".status.message", 1)});
  Json schema = {{"type", "object"}, {"required", Json::array({"spec"})}};
  schema["properties"] = {{"spec", health::spec_schema()},
                          {"status", {{"type", "object"}, {"x-kubernetes-preserve-unknown-fields", true}}}};
  version["schema"]["openAPIV3Schema"] = std::move(schema);
  Json definition = {{"apiVersion", "apiextensions.k8s.io/v1"},
                     {"kind", "CustomResourceDefinition"},
                     {"metadata", {{"name", type.plural + "." + type.group}}}};
  definition["spec"] = {{"group", type.group}, {"scope", "Namespaced"}, {"versions", Json::array({version})}};
  definition["spec"]["names"] = {{"kind", type.kind},
                                 {"listKind", type.kind + "List"},
                                 {"plural", type.plural},
                                 {"singular", "healthcheck"},
                                 {"shortNames", Json::array({"hc"})}};
  return definition;
}

}  // namespace skidpad::controllers::health_checker
