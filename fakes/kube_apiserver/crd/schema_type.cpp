#include "fakes/kube_apiserver/crd/schema_type.hpp"

#include <deque>

namespace skidpad::fakes::kube_apiserver {
namespace {

/// Keeps the parts of a made type alive together.
struct TypeTree {
  TypeTree() {
    free_form.shape = Shape::map;
    free_form.free_form = true;
    free_form.element = &free_form;
  }
  std::deque<Type> types;
  Type free_form;
};

const Type& make(TypeTree& tree, const Json& schema) {
  const std::string name = runtime::text_at(schema, {"type"});
  const Json& properties = runtime::find(schema, {"properties"});
  const Json& additional = runtime::find(schema, {"additionalProperties"});
  const bool open = runtime::bool_at(schema, {"x-kubernetes-preserve-unknown-fields"});
  const bool declared = properties.is_object() && !properties.empty();
  if ((name == "object" && !declared && !additional.is_object()) || (name.empty() && open)) return tree.free_form;
  Type& type = tree.types.emplace_back();
  if (name == "object" && declared) {
    type.shape = Shape::object;
    type.fields.reserve(properties.size());
    for (const auto& [key, property] : properties.items()) {
      Field field;
      field.name = key;
      field.omit_empty = true;
      field.pointer = true;
      field.type = &make(tree, property);
      const std::string list = runtime::text_at(property, {"x-kubernetes-list-type"});
      field.list_kind = list == "map" ? ListKind::keyed : list == "set" ? ListKind::set : ListKind::atomic;
      for (const Json& list_key : runtime::list_at(property, {"x-kubernetes-list-map-keys"})) field.list_keys.push_back(list_key.get<std::string>());
      field.atomic = runtime::text_at(property, {"x-kubernetes-map-type"}) == "atomic";
      type.fields.push_back(std::move(field));
    }
    for (std::size_t i = 0; i < type.fields.size(); ++i) type.field_by_name.emplace(type.fields[i].name, i);
    type.element = additional.is_object() ? &make(tree, additional) : open ? &tree.free_form : nullptr;
  } else if (name == "object") {
    type.shape = Shape::map;
    type.element = &make(tree, additional);
  } else if (name == "array") {
    type.shape = Shape::list;
    type.element = &make(tree, runtime::find(schema, {"items"}));
  } else if (!runtime::bool_at(schema, {"x-kubernetes-int-or-string"})) {
    type.shape = name == "string" ? Shape::text : name == "boolean" ? Shape::boolean : name == "integer" ? Shape::int64 : name == "number" ? Shape::number : Shape::any;
  }
  return type;
}

std::shared_ptr<const Type> type_by_schema(Json schema) {
  auto tree = std::make_shared<TypeTree>();
  schema["type"] = "object";
  for (const char* key : {"kind", "apiVersion"}) schema["properties"][key] = {{"type", "string"}};
  schema["properties"]["metadata"] = {{"type", "object"}};
  Type& root = const_cast<Type&>(make(*tree, schema));  // made here a line ago
  root.fields[root.field_by_name.at("metadata")].type = Schema::instance().find("meta.v1.ObjectMeta");
  return std::shared_ptr<const Type>(tree, &root);
}

}  // namespace

std::shared_ptr<const Type> type_for(const Resource& resource) {
  if (!resource.custom) return std::shared_ptr<const Type>(std::shared_ptr<void>(), resource.type);
  thread_local std::map<std::weak_ptr<const CustomDefinition>, std::shared_ptr<const Type>, std::owner_less<>> known;
  if (const auto found = known.find(resource.custom); found != known.end()) return found->second;
  std::erase_if(known, [](const auto& entry) { return entry.first.expired(); });
  return known[resource.custom] = type_by_schema(resource.custom->schema.is_object() ? resource.custom->schema : Json::object());
}

}  // namespace skidpad::fakes::kube_apiserver
