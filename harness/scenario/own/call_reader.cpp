#include "harness/scenario/own/call_reader.hpp"

#include "harness/runtime/printable.hpp"
#include "harness/runtime/protobuf.hpp"
#include "harness/scenario/running/cluster_view.hpp"

namespace skidpad::scenario {
namespace {

using runtime::text_at;

std::vector<runtime::ProtobufField> wire_fields(std::string_view message, int number) {
  std::vector<runtime::ProtobufField> found;
  runtime::ProtobufReader reader(message);
  for (runtime::ProtobufField field; reader.next(field); field = {}) {
    if (field.field == number) found.push_back(field);
  }
  return found;
}

runtime::ProtobufField wire_field(std::string_view message, int number) {
  const auto all = wire_fields(message, number);
  return all.empty() ? runtime::ProtobufField() : all.back();
}

/// Only the fields that are read here. Their numbers are those of generated.proto in k8s.io/api.
Json outline_of_protobuf(std::string_view envelope) {
  const auto text = [](std::string_view message, int number) { return runtime::printable(wire_field(message, number).bytes); };
  const std::string kind = text(wire_field(envelope, 1).bytes, 2);
  const std::string_view raw = wire_field(envelope, 2).bytes, metadata = wire_field(raw, 1).bytes, spec = wire_field(raw, 2).bytes;
  if (kind == "Status") return {{"message", text(raw, 3)}};
  if (kind.ends_with("List")) return {{"items", Json::array_t(wire_fields(raw, 2).size())}};
  Json object = {{"metadata", {{"name", text(metadata, 1)}, {"resourceVersion", text(metadata, 6)}}}};
  if (!wire_fields(metadata, 9).empty()) object["metadata"]["deletionTimestamp"] = "set";
  object["metadata"]["deletionGracePeriodSeconds"] = static_cast<std::int64_t>(wire_field(metadata, 10).number);
  object["metadata"]["finalizers"] = Json::array_t(wire_fields(metadata, 14).size());
  if (kind == "Lease") {
    object["spec"] = {{"holderIdentity", text(spec, 1)}, {"leaseDurationSeconds", static_cast<std::int32_t>(wire_field(spec, 2).number)}};
  }
  if (kind == "Pod") object["spec"]["nodeName"] = text(spec, 10);
  if (kind == "Node") {
    object["spec"]["unschedulable"] = wire_field(spec, 4).number != 0;
    for (const auto& taint : wire_fields(spec, 5)) {
      object["spec"]["taints"].push_back({{"key", text(taint.bytes, 1)}, {"effect", text(taint.bytes, 3)}});
    }
  }
  return object;
}

/// Null if it cannot be read.
Json object_in_body(std::string_view body) {
  constexpr std::string_view protobuf_magic("k8s\0", 4);
  if (body.starts_with(protobuf_magic)) return outline_of_protobuf(body.substr(protobuf_magic.size()));
  auto parsed = runtime::parse_json(body, 200);
  return parsed ? std::move(parsed.value()) : Json();
}

/// Whether the write has removed the last finalizer of an object that is being deleted. The response then has the previous resource
/// version. Namespaces are excluded, because they also have finalizers in their `spec`.
bool is_removed_by_write(const history::ControllerCall& call, const Json& stored) {
  if (call.resource == "namespaces" || text_at(stored, {"metadata", "deletionTimestamp"}).empty()) return false;
  return runtime::list_at(stored, {"metadata", "finalizers"}).empty() &&
         runtime::integer_at(stored, {"metadata", "deletionGracePeriodSeconds"}) == 0;
}

std::string fit_for_record(std::string_view text) { return runtime::printable(text.substr(0, 400)); }

/// Admission, quotas and terminating namespaces answer 403, too. Their messages may quote the object, so they are not kept.
std::string denial_in(const history::ControllerCall& call, const Json& status) {
  const std::string message = text_at(status, {"message"});
  if (message.empty()) return call.injected.empty() ? "forbidden" : "";
  if (message.starts_with("admission webhook")) return "";
  const bool lacks_rule = message.find("\" cannot ", message.find("forbidden: User \"")) != std::string::npos;
  return lacks_rule || message.find("is attempting to grant RBAC permissions") != std::string::npos ? fit_for_record(message) : "";
}

}  // namespace

std::vector<std::string> marks_of_node(const Json& node) {
  std::vector<std::string> marks;
  if (runtime::bool_at(node, {"spec", "unschedulable"})) marks.emplace_back("cordon");
  for (const Json& taint : runtime::list_at(node, {"spec", "taints"})) {
    const std::string key = text_at(taint, {"key"});
    const bool is_stock = key.starts_with("node-role.kubernetes.io/") ||
                          (key.starts_with("node.kubernetes.io/") && key != "node.kubernetes.io/out-of-service");
    if (!is_stock && text_at(taint, {"effect"}) != "PreferNoSchedule") marks.push_back("taint " + fit_for_record(key));
  }
  return marks;
}

CallReader::CallReader(const ClusterView& view) {
  cluster_.has_node = [&view](const std::string& name) { return view.node_informer().store().find(name) != nullptr; };
  cluster_.node_of_pod = [&view](const std::string& namespace_name, const std::string& name) {
    const client::ObjectPointer pod = view.pod_informer().store().find(namespace_name, name);
    return pod ? text_at(*pod, {"spec", "nodeName"}) : "";
  };
}

/// Finds "worker-1" in "worker-1", "worker-1-x7k2p" and "node-worker-1".
std::string CallReader::node_in_name(const std::string& name) const {
  for (const std::string& part : {name, name.substr(0, name.rfind('-')), name.substr(name.find('-') + 1)}) {
    if (cluster_.has_node(part)) return part;
  }
  return "";
}

std::string CallReader::node_concerned(const history::ControllerCall& call, const Json& object) const {
  std::string named = text_at(object, {"spec", "nodeName"});
  if (call.group.empty() && call.resource == "pods" && (call.subresource == "eviction" || call.verb == "delete")) {
    return named.empty() ? cluster_.node_of_pod(call.namespace_name, call.name) : fit_for_record(named);
  }
  const bool is_custom = call.group.find('.') != std::string::npos && !call.group.ends_with(".k8s.io");
  if (!is_custom && !call.is_of_lease()) return "";
  return cluster_.has_node(named) ? named : node_in_name(call.name);
}

/// The API server keeps the resource version of an object that a write leaves as it was.
std::optional<bool> CallReader::has_changed(const history::ControllerCall& call, const Json& sent, const Json& stored) {
  constexpr std::size_t objects_max = 100'000;
  if (call.verb == "deletecollection") return stored.contains("items") ? std::optional(!stored["items"].empty()) : std::nullopt;
  if (versions_.size() >= objects_max) versions_.clear();
  const std::string after = text_at(stored, {"metadata", "resourceVersion"});
  std::string before = std::exchange(versions_[call.group + "/" + call.resource + "/" + call.namespace_name + "/" + call.name], after);
  if (std::string based_on = text_at(sent, {"metadata", "resourceVersion"}); !based_on.empty()) before = std::move(based_on);
  if (call.verb == "create" || call.status == 201 || is_removed_by_write(call, stored)) return true;
  if (before.empty() || after.empty()) return call.verb == "delete" ? std::optional(true) : std::nullopt;
  return before != after;
}

void CallReader::read(history::ControllerCall& call, std::string_view request, std::string_view answer) {
  if (!needs_bodies(call)) return;
  const Json sent = object_in_body(request), stored = object_in_body(answer);
  if (call.status == 403) call.denied = denial_in(call, stored);
  if (call.verb == "create" && client::name_of(sent).empty() && call.generate_name.empty()) {
    call.generate_name = fit_for_record(text_at(sent, {"metadata", "generateName"}));
  }
  if (call.name.empty() && call.verb == "create") {
    call.name = fit_for_record(text_at(stored, {"metadata", "name"}, text_at(sent, {"metadata", "name"})));
  }
  call.about_node = node_concerned(call, stored);
  if (!call.succeeded()) return;
  if (call.is_work()) call.changed = has_changed(call, sent, stored);
  const Json& object = stored.is_null() ? sent : stored;
  if (call.is_write() && call.group.empty() && call.resource == "nodes") call.marks = marks_of_node(object);
  if (call.is_of_lease() && (call.verb == "delete" || object.contains("spec"))) {
    call.holder = call.verb == "delete" ? "" : fit_for_record(text_at(object, {"spec", "holderIdentity"}));
    call.lease_seconds = runtime::integer_at(object, {"spec", "leaseDurationSeconds"});
  }
}

}  // namespace skidpad::scenario
