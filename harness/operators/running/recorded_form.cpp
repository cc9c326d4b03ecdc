#include "harness/operators/running/recorded_form.hpp"

#include "harness/check/short_digest.hpp"
#include "harness/client/kubernetes/object.hpp"
#include "harness/operators/running/secret_parts.hpp"
#include "harness/runtime/json_text.hpp"
#include "harness/scenario/secrets/secret_values.hpp"

namespace skidpad::operators {
namespace {

using check::short_digest_of;

void replace_by_digest(Json& value) {
  if (value != "") value = short_digest_of(runtime::json_text(value));
}

/// Keeps the Node's conditions and extended resources. The rest of its status is about its machine.
Json status_of_node(const Json& node) {
  Json conditions = Json::array();
  for (const Json& condition : runtime::list_at(node, {"status", "conditions"})) {
    conditions.push_back({{"type", runtime::text_at(condition, {"type"})}, {"status", runtime::text_at(condition, {"status"})}});
  }
  Json status = {{"conditions", std::move(conditions)}};
  for (const auto& [name, amount] : runtime::list_at(node, {"status", "capacity"}).items()) {
    if (name.find('/') != std::string::npos) status["capacity"][name] = amount;
  }
  return status;
}

constexpr std::size_t found_bytes_min = 8;

}  // namespace

void RecordedForm::add_secret(const Json& secret) {
  for (const auto& [key, value] : runtime::list_at(secret, {"data"}).items()) {
    const std::string encoded = runtime::text_at(value, {}), plain = plain_secret_value(value);
    if (plain.size() < found_bytes_min || client::key_of(secret).find(plain) != std::string::npos ||
        scenario::is_public_word(secret, key, plain)) {
      continue;
    }
    values_.emplace(encoded.size(), encoded);
    values_.emplace(plain.size(), plain);
  }
}

void RecordedForm::add_credentials(const Json& object) {
  constexpr std::size_t values_max = 1000;  // each is searched for in every text, and a controller may renew a token at each write
  if (values_.size() >= values_max) return;
  // Generated names are not hidden: their digests would differ in every run, so a wrong name would look the same as the right one.
  for (const std::string& value : scenario::secret_values_in(object, scenario::NameLike::kept)) {
    if (value.size() >= found_bytes_min && client::key_of(object).find(value) == std::string::npos) values_.emplace(value.size(), value);
  }
}

std::string RecordedForm::of_text(std::string text) const {
  for (const auto& [size, value] : values_) {
    for (std::size_t at = text.find(value); at != std::string::npos; at = text.find(value, at)) {
      const std::string digest = short_digest_of(value);
      text.replace(at, size, digest);
      at += digest.size();
    }
  }
  return text;
}

void RecordedForm::hide_in(Json& value) const {
  if (value.is_string()) value = of_text(value.get<std::string>());
  if (!value.is_structured()) return;
  const std::string variable = runtime::text_at(value, {"name"});
  for (auto& member : value.items()) {
    const std::string text = runtime::text_at(member.value(), {});
    if (scenario::is_credential(member.key() == "value" ? variable : member.key(), text, scenario::NameLike::kept)) {
      member.value() = short_digest_of(text);
    } else if (!scenario::credentials_in_field(member.key(), member.value(), scenario::NameLike::kept).empty()) {
      replace_by_digest(member.value());
    } else {
      hide_in(member.value());
    }
  }
}

Json RecordedForm::of_object(const std::string& resource, Json object) const {
  Json metadata = std::move(object["metadata"]);
  for (const char* const key : {"resourceVersion", "managedFields"}) metadata.erase(key);
  const bool is_secret = resource == "secrets", is_definition = resource == "customresourcedefinitions.apiextensions.k8s.io";
  if (resource == "nodes") object["status"] = status_of_node(object);
  if (is_secret && object.contains("data")) std::for_each(object["data"].begin(), object["data"].end(), replace_by_digest);
  if (is_definition) {
    for (Json& version : object["spec"]["versions"]) replace_by_digest(version["schema"]);
  }
  if (metadata.contains("annotations")) {
    // Tools keep copies of the whole object in annotations.
    for (Json& annotation : metadata["annotations"]) is_secret || is_definition ? replace_by_digest(annotation) : hide_in(annotation);
  }
  hide_in(object);
  object["metadata"] = std::move(metadata);
  return object;
}

}  // namespace skidpad::operators
