#include "fakes/kube_apiserver/crd/schema_bounds.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

constexpr std::uint64_t request_bytes_max = 3 * 1024 * 1024;
constexpr std::uint64_t bytes_between_brackets_max = request_bytes_max - 2;
constexpr std::uint64_t bytes_of_empty = 2;           ///< "", [] or {}
constexpr std::uint64_t bytes_around_member = 4;      ///< quotes, colon and comma
constexpr std::uint64_t bytes_of_character_max = 4;   ///< in UTF-8

std::optional<std::uint64_t> limit_of(const Json& schema, const char* key) {
  const Json& limit = find(schema, {key});
  if (!limit.is_number()) return std::nullopt;
  return static_cast<std::uint64_t>(std::max<std::int64_t>(0, limit.get<std::int64_t>()));
}

SchemaBounds bounds_of_text(const Json& schema) {
  const std::string format = text_at(schema, {"format"});
  if (format == "duration") return {32, 3};
  if (format == "date") return {12, 12};
  if (format == "date-time") return {32, 21};
  const auto length_max = limit_of(schema, "maxLength");
  if (length_max) return {format == "byte" ? *length_max : *length_max * bytes_of_character_max, bytes_of_empty};
  const Json& values = list_at(schema, {"enum"});
  if (values.empty() || format == "byte") return {bytes_between_brackets_max, bytes_of_empty};
  std::uint64_t longest = 0;
  for (const Json& value : values) {
    longest = std::max<std::uint64_t>(longest, value.is_string() ? value.get_ref<const std::string&>().size() : 0);
  }
  return {longest, bytes_of_empty};
}

SchemaBounds bounds_of_object(const Json& schema) {
  SchemaBounds bounds{0, bytes_of_empty};
  const Json& properties = find(schema, {"properties"});
  for (const Json& name : list_at(schema, {"required"})) {
    const Json& property = find(properties, {name.get<std::string>()});
    const auto inner = bounds_of(property);
    if (inner && !property.contains("default")) {
      bounds.bytes_min += name.get_ref<const std::string&>().size() + inner->bytes_min + bytes_around_member;
    }
  }
  return bounds;
}

}  // namespace

std::optional<SchemaBounds> bounds_of(const Json& schema) {
  if (runtime::bool_at(schema, {"x-kubernetes-int-or-string"})) return SchemaBounds{bytes_between_brackets_max, 1};
  const std::string type = text_at(schema, {"type"});
  if (type == "string") return bounds_of_text(schema);
  if (type == "boolean") return SchemaBounds{0, 4};
  if (type == "integer" || type == "number") return SchemaBounds{0, 1};
  if (type == "array") {
    const auto item = bounds_of(find(schema, {"items"}));
    if (!item) return std::nullopt;
    return SchemaBounds{limit_of(schema, "maxItems").value_or(bytes_between_brackets_max / (item->bytes_min + 1)), bytes_of_empty};
  }
  if (type != "object") return std::nullopt;
  if (!find(schema, {"additionalProperties"}).is_object()) return bounds_of_object(schema);
  const auto member = bounds_of(find(schema, {"additionalProperties"}));
  if (!member) return std::nullopt;
  return SchemaBounds{
      limit_of(schema, "maxProperties").value_or(bytes_between_brackets_max / (member->bytes_min + bytes_of_empty + bytes_around_member)),
      bytes_of_empty};
}

std::uint64_t occurrences_max(const SchemaBounds& bounds) { return request_bytes_max / (bounds.bytes_min + 1); }

}  // namespace skidpad::fakes::kube_apiserver
