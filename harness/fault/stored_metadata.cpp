#include "harness/fault/stored_metadata.hpp"

#include "harness/runtime/json.hpp"
#include "harness/runtime/protobuf.hpp"

namespace skidpad::fault {
namespace {

using namespace std::string_view_literals;

constexpr std::string_view protobuf_mark = "k8s\0"sv;

// Protobuf field numbers: `raw` in runtime.Unknown, `metadata` in every kind, `key` in a map entry, and three fields of ObjectMeta.
constexpr int raw_field = 2, metadata_field = 1, key_field = 1;
constexpr int deletion_timestamp_field = 9, labels_field = 11, annotations_field = 12;

std::string_view bytes_of(std::string_view message, int number) {
  runtime::ProtobufReader reader(message);
  for (runtime::ProtobufField field; reader.next(field);) {
    if (field.field == number) return field.bytes;
  }
  return {};
}

StoredMetadata of_protobuf(std::string_view envelope) {
  StoredMetadata metadata;
  runtime::ProtobufReader reader(bytes_of(bytes_of(envelope, raw_field), metadata_field));
  for (runtime::ProtobufField field; reader.next(field);) {
    if (field.field == deletion_timestamp_field) metadata.is_deleting = true;
    if (field.field == labels_field) metadata.labels.emplace(bytes_of(field.bytes, key_field));
    if (field.field == annotations_field) metadata.annotations.emplace(bytes_of(field.bytes, key_field));
  }
  return metadata;
}

StoredMetadata of_json(const Json& object) {
  StoredMetadata metadata;
  metadata.is_deleting = !runtime::find(object, {"metadata", "deletionTimestamp"}).is_null();
  for (const auto& entry : runtime::list_at(object, {"metadata", "labels"}).items()) metadata.labels.insert(entry.key());
  for (const auto& entry : runtime::list_at(object, {"metadata", "annotations"}).items()) metadata.annotations.insert(entry.key());
  return metadata;
}

}  // namespace

StoredMetadata stored_metadata(std::string_view value) {
  if (value.starts_with(protobuf_mark)) return of_protobuf(value.substr(protobuf_mark.size()));
  const auto object = runtime::parse_json(value);
  return object ? of_json(object.value()) : StoredMetadata();
}

}  // namespace skidpad::fault
