#include "harness/client/cel/access_values.hpp"

namespace skidpad::client::cel {
namespace {

constexpr const char* access_key = "\1access";  // what kind of value it is

/// Each call in a chain adds one attribute to the authorization request.
Json with_step(Json value, const char* kind, const std::string& name, const Json& given) {
  value[access_key] = kind;
  value[name] = given;
  return value;
}

Json as_account(Json value, const std::vector<Json>& names) {
  value["account"] = names;
  if (value.contains("requestResource")) value["requestResource"]["account"] = names;
  return value;
}

}  // namespace

Json authorizer_value(Json request) {
  request[access_key] = "resource";
  return {{access_key, "authorizer"}, {"requestResource", std::move(request)}};
}

std::optional<Json> call_access_method(const Json& target, const std::string& name, const std::vector<Json>& arguments,
                                       const AccessCheck& may) {
  const std::string kind = runtime::text_at(target, {access_key});
  if (kind.empty()) return std::nullopt;
  const bool texts = std::all_of(arguments.begin(), arguments.end(), [](const Json& each) { return each.is_string(); });
  if (kind == "decision" && arguments.empty() && target.contains(name)) return target.at(name);
  if (texts && arguments.size() == 1) {
    if (kind == "authorizer" && (name == "path" || name == "group")) {
      Json bare = target;
      bare.erase("requestResource");
      return with_step(std::move(bare), name == "path" ? "path" : "group", name, arguments[0]);
    }
    if (kind == "group" && name == "resource") return with_step(target, "resource", name, arguments[0]);
    const bool detail =
        name == "subresource" || name == "namespace" || name == "name" || name == "fieldSelector" || name == "labelSelector";
    if (kind == "resource" && detail) return with_step(target, "resource", name, arguments[0]);
    if ((kind == "resource" || kind == "path") && name == "check") {
      Json decision = may(with_step(target, "resource", "verb", arguments[0]));
      decision.update({{access_key, "decision"}, {"errored", false}, {"error", ""}});
      return decision;
    }
  }
  if (kind == "authorizer" && name == "serviceAccount" && texts && arguments.size() == 2) return as_account(target, arguments);
  throw CelError("no such overload");
}

}  // namespace skidpad::client::cel
