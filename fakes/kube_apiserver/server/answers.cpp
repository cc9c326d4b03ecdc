#include "fakes/kube_apiserver/server/answers.hpp"

#include "fakes/kube_apiserver/api/conversion.hpp"
#include "fakes/kube_apiserver/api/protobuf.hpp"
#include "fakes/kube_apiserver/server/revision_data.hpp"
#include "fakes/kube_apiserver/server/table.hpp"
#include "fakes/kube_apiserver/server/yaml_text.hpp"

namespace skidpad::fakes::kube_apiserver {

Json in_version(const Request& request, const Json& stored) {
  Json object = stored;
  from_storage(object, *request.resource);
  return object;
}

Answer encode_answer(const Request& request, const Json& value, int status) {
  if (request.representation.type == MediaType::yaml) return Answer(status, to_yaml(value), "application/yaml");
  if (request.representation.type == MediaType::protobuf) {
    auto bytes = encode_protobuf(value);
    if (bytes) return Answer(status, std::move(*bytes), "application/vnd.kubernetes.protobuf");
  }
  std::string agent(request.http.headers.get("User-Agent"));
  const bool pretty = query_has(request.query, "pretty") ? query_flag(request.query, "pretty")
                                                         : agent.compare(0, 4, "curl") == 0 || agent.compare(0, 4, "Wget") == 0;
  if (!pretty) return Answer(status, encode_object(value) + "\n");
  const auto ordered = nlohmann::ordered_json::parse(encode_object(value));
  return Answer(status, ordered.dump(2) + "\n");
}

void check_form(const Request& request, const std::string& kind, bool list) {
  if (request.representation.shown != Shown::partial_metadata || request.representation.list == list) return;
  const Resource& resource = *request.resource;
  const std::string package = kind == "Scale"          ? "autoscaling"
                              : resource.group.empty() ? "core"
                                                       : resource.group.substr(0, resource.group.find('.'));
  const std::string type =
      resource.custom && kind != "Scale" ? "unstructured.Unstructured" + std::string(list ? "List" : "") : package + "." + kind;
  if (list) throw ApiError(406, "NotAcceptable", "you requested PartialObjectMetadata, but the requested object is a list (*" + type + ")");
  throw ApiError(406, "NotAcceptable", "you requested PartialObjectMetadataList, but the requested object is not a list (*" + type + ")");
}

Answer show_value(const Request& request, const Json& object, int status, runtime::WallTime now) {
  static const Resource scales = [] {
    Resource made;
    made.kind = "Scale";
    return made;
  }();
  const std::string kind = runtime::text_at(object, {"kind"});
  check_form(request, kind, false);
  if (request.representation.shown == Shown::table) {
    Json table = make_table(kind == "Scale" ? scales : *request.resource, {&object}, query_value(request.query, "includeObject"),
                            request.representation.table_version, now);
    table["metadata"]["resourceVersion"] = runtime::text_at(object, {"metadata", "resourceVersion"});
    return encode_answer(request, table, status);
  }
  if (request.representation.shown == Shown::partial_metadata) {
    return encode_answer(request, partial_metadata(object, request.representation.table_version), status);
  }
  return encode_answer(request, object, status);
}

Answer show(const Request& request, const ObjectPtr& object, int status, runtime::WallTime now) {
  const bool plain = request.representation.type == MediaType::json && request.representation.shown == Shown::object &&
                     !stored_differently(*request.resource);
  if (plain && !query_has(request.query, "pretty") && request.http.headers.get("User-Agent").substr(0, 4) != "curl") {
    return Answer(status, object->encoded() + "\n");
  }
  Answer answer = show_value(request, in_version(request, object->value()), status, now);
  show_data_as_sent(request, answer.body, object->value());
  return answer;
}

Json status_with(const char* status, int code) {
  return {{"kind", "Status"}, {"apiVersion", "v1"}, {"metadata", Json::object()}, {"status", status}, {"code", code}};
}

void add_common_headers(const Request& request, runtime::HttpHeaders& headers) {
  headers.add("Audit-Id", request.audit_id);
  if (headers.get("Cache-Control").empty()) headers.add("Cache-Control", "no-cache, private");
  if (request.flow_schema_uid.empty()) return;
  headers.add("X-Kubernetes-Pf-Flowschema-Uid", request.flow_schema_uid);
  headers.add("X-Kubernetes-Pf-Prioritylevel-Uid", request.priority_level_uid);
}

}  // namespace skidpad::fakes::kube_apiserver
