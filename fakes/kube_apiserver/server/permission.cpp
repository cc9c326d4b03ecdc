#include "fakes/kube_apiserver/server/permission.hpp"

namespace skidpad::fakes::kube_apiserver {

void authorize(Authorizer& authorizer, Request& request) {
  Attributes attributes;
  attributes.user.name = request.user.name;
  attributes.user.groups = request.user.groups;
  const RequestInfo& info = request.info;
  attributes.verb = info.verb;
  if (info.is_resource) {
    attributes.group = info.group;
    attributes.version = info.version;
    attributes.resource = info.resource;
    attributes.subresource = info.subresource;
    attributes.object_namespace = info.object_namespace;
    attributes.name = info.name;
    attributes.field_selector = query_value(request.query, "fieldSelector");
  } else {
    attributes.path = info.path;
  }
  const Decision decision = authorizer.decide(attributes);
  if (request.audit) {
    request.audit->verdict = decision.allowed ? "allow" : "forbid";
    request.audit->verdict_reason = decision.reason;
  }
  if (decision.allowed) return;
  throw forbidden(info.group, info.is_resource ? info.resource : "", info.is_resource ? info.name : "",
                  denial_text(attributes, decision.reason));
}

void authorize_creation(Authorizer& authorizer, const Request& request, const std::string& name) {
  const Resource& resource = *request.resource;
  Attributes attributes;
  attributes.user = request.user;
  attributes.verb = "create";
  attributes.group = resource.group;
  attributes.resource = resource.plural;
  attributes.object_namespace = request.info.object_namespace;
  attributes.name = name;
  const Decision decision = authorizer.decide(attributes);
  if (!decision.allowed) throw forbidden(resource.group, resource.plural, name, denial_text(attributes, decision.reason));
}

}  // namespace skidpad::fakes::kube_apiserver
