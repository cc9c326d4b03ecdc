#include "harness/scenario/rest/recorded_form.hpp"

#include <re2/re2.h>

#include "harness/check/undisturbed/short_digest.hpp"
#include "harness/client/kubernetes/object.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/json_text.hpp"

namespace skidpad::scenario {
namespace {

using check::short_digest_of;

void replace_by_digest(Json& value) {
  if (value != "") value = short_digest_of(runtime::json_text(value));
}

/// The rest of a Node's status is about its machine.
Json conditions_of_node(const Json& node) {
  Json conditions = Json::array();
  for (const Json& condition : runtime::list_at(node, {"status", "conditions"})) conditions.push_back({{"type", runtime::text_at(condition, {"type"})}, {"status", runtime::text_at(condition, {"status"})}});
  return {{"conditions", std::move(conditions)}};
}

/// Secrets also say what their credentials are for, as in `provider: rabbitmq`. Such a word is all over the names and logs.
bool is_public_word(const Json& secret, const std::string& key, const std::string& value) {
  static const RE2 word("[a-z]+([.-][a-z]+)*"), credential("(?i)pass|pw|secret|token|key|cookie|auth|cred"), description("(?i)(.*[._-])?(type|provider|engine|host|hostname|namespace|dbname)");
  if (!RE2::FullMatch(value, word) || RE2::PartialMatch(key, credential)) return false;
  const auto is_recorded_in = [&](const char* field) { return runtime::json_text(runtime::find(secret, {"metadata", field})).find(value) != std::string::npos; };
  return RE2::FullMatch(key, description) || is_recorded_in("labels") || is_recorded_in("ownerReferences");
}

}  // namespace

void RecordedForm::add_secret(const Json& secret) {
  constexpr std::size_t bytes_min = 8;
  for (const auto& [key, value] : runtime::list_at(secret, {"data"}).items()) {
    const std::string encoded = runtime::text_at(value, {});
    std::string plain = runtime::base64_decoded(encoded, runtime::Base64::lenient).value_or("");
    if (plain.ends_with('\n')) plain.pop_back();
    if (plain.size() < bytes_min || client::key_of(secret).find(plain) != std::string::npos || is_public_word(secret, key, plain)) continue;
    values_.emplace(encoded.size(), encoded);
    values_.emplace(plain.size(), plain);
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
  for (Json& inner : value) hide_in(inner);
}

Json RecordedForm::of_object(const std::string& resource, Json object) const {
  Json metadata = std::move(object["metadata"]);
  for (const char* const key : {"resourceVersion", "managedFields"}) metadata.erase(key);
  const bool is_secret = resource == "secrets", is_definition = resource == "customresourcedefinitions.apiextensions.k8s.io";
  if (resource == "nodes") object["status"] = conditions_of_node(object);
  if (is_secret && object.contains("data")) std::for_each(object["data"].begin(), object["data"].end(), replace_by_digest);
  if (is_definition) {
    for (Json& version : object["spec"]["versions"]) replace_by_digest(version["schema"]);
  }
  if (metadata.contains("annotations")) {
    // Tools keep copies of the whole object there.
    for (Json& annotation : metadata["annotations"]) is_secret || is_definition ? replace_by_digest(annotation) : hide_in(annotation);
  }
  hide_in(object);
  object["metadata"] = std::move(metadata);
  return object;
}

}  // namespace skidpad::scenario
