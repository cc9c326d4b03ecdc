#include "harness/driver/proxy/bodies.hpp"

#include "fakes/kube_apiserver/api/api_error.hpp"
#include "fakes/kube_apiserver/api/protobuf.hpp"
#include "harness/runtime/protobuf.hpp"

namespace skidpad::driver::proxy {
namespace {

constexpr std::size_t changed_fields_max = 200, field_path_size_max = 300;
constexpr std::string_view envelope_magic("k8s\0", 4);

bool is_zero_value(const Json& value) {
  return value.empty() || value == 0 || value == false || (value.is_string() && value.get_ref<const std::string&>().empty());
}

/// The parts of a value, keyed by their path segment. None for a value that is compared as a whole.
std::optional<std::map<std::string, const Json*>> named_parts(const Json& value) {
  if (value.is_primitive() && !value.is_null()) return std::nullopt;
  std::map<std::string, const Json*> parts;
  for (const auto& [key, part] : value.items()) {
    const std::string name = value.is_object() ? "." + key : "[" + runtime::text_at(part, {"name"}, runtime::text_at(part, {"type"})) + "]";
    if (name == "[]" || !parts.emplace(name, &part).second) return std::nullopt;
  }
  return parts;
}

void add_changed_fields(const std::string& path, const Json& before, const Json& after, std::vector<std::string>& fields) {
  static const Json absent;
  constexpr std::string_view of_server[] = {".kind", ".apiVersion", ".metadata.resourceVersion", ".metadata.generation",
                                            ".metadata.managedFields"};
  if (fields.size() >= changed_fields_max || std::ranges::count(of_server, path) > 0 || before == after ||
      (is_zero_value(before) && is_zero_value(after))) {
    return;
  }
  auto old_parts = named_parts(before), new_parts = named_parts(after);
  if (!old_parts || !new_parts || path.size() > field_path_size_max) {
    std::ranges::replace_if(fields.emplace_back(path.substr(1, field_path_size_max)), [](char c) { return c <= ' ' || c > '~'; }, '?');
    return;
  }
  for (const auto& [name, part] : *old_parts) new_parts->emplace(name, &absent);
  for (const auto& [name, part] : *new_parts) {
    add_changed_fields(path + name, *old_parts->emplace(name, &absent).first->second, *part, fields);
  }
}

/// The numbers are those of generated.proto in k8s.io/apimachinery.
std::string_view nested_bytes(std::string_view message, std::initializer_list<int> numbers) {
  for (const int number : numbers) {
    runtime::ProtobufReader reader(std::exchange(message, {}));
    for (runtime::ProtobufField field; reader.next(field); field = {}) {
      if (field.field == number) message = field.bytes;
    }
  }
  return message;
}

}  // namespace

Json object_of_body(std::string_view body) {
  if (!body.starts_with(envelope_magic)) {
    auto parsed = runtime::parse_json(body, 200);
    return parsed ? std::move(parsed.value()) : Json();
  }
  try {
    return fakes::kube_apiserver::decode_protobuf(body, nullptr);
  } catch (const std::exception&) {
    return {};
  }
}

std::vector<std::string> fields_changed(const Json& before, std::string_view answer) {
  const Json after = object_of_body(answer);
  std::vector<std::string> fields;
  if (!before.is_object() || !after.is_object()) return fields;
  if (runtime::text_at(after, {"kind"}) == "PartialObjectMetadata") {
    add_changed_fields(".metadata", runtime::find(before, {"metadata"}), runtime::find(after, {"metadata"}), fields);
  } else {
    add_changed_fields("", before, after, fields);
  }
  return fields;
}

WatchFrame read_frame(WatchFormat format, std::string_view frame) {
  if (format == WatchFormat::json) {
    const Json event = object_of_body(frame);
    return {runtime::text_at(event, {"type"}), runtime::text_at(event, {"object", "metadata", "uid"}),
            !runtime::text_at(event, {"object", "metadata", "deletionTimestamp"}).empty()};
  }
  const std::string_view event = frame.substr(calls::frame_length_bytes), envelope = nested_bytes(event, {2, 1});
  const std::string_view metadata = nested_bytes(envelope.substr(std::min(envelope.size(), envelope_magic.size())), {2, 1});
  return {std::string(nested_bytes(event, {1})), std::string(nested_bytes(metadata, {5})), !nested_bytes(metadata, {9}).empty()};
}

std::string expiry_frame(WatchFormat format) {
  const Json status = fakes::kube_apiserver::expired("The resourceVersion for the provided watch is too old.").status();
  return format == WatchFormat::json ? R"({"type":"ERROR","object":)" + status.dump() + "}\n"
                                     : fakes::kube_apiserver::encode_watch_frame("ERROR", status).value();
}

}  // namespace skidpad::driver::proxy
