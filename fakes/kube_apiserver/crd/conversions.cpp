#include "fakes/kube_apiserver/crd/conversions.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

constexpr const char* convertible_metadata[] = {"labels", "annotations"};

/// The cache key for a webhook's answer. Of the metadata it includes only labels and annotations, which are all that a webhook may change.
std::string question_about(const Json& object, const std::string& api_version) {
  Json asked = object;
  asked["metadata"] = Json::object();
  for (const char* key : convertible_metadata) asked["metadata"][key] = runtime::find(object, {"metadata", key});
  return api_version + "\n" + asked.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace

Json Conversions::find(const Json& object, const std::string& api_version) const {
  const auto answer = known_.find(question_about(object, api_version));
  if (answer == known_.end()) return Json();
  Json converted = answer->second;
  Json metadata = runtime::find(object, {"metadata"});
  for (const char* key : convertible_metadata) {
    const Json& value = runtime::find(converted, {"metadata", key});
    if (value.is_object()) {
      metadata[key] = value;
    } else if (metadata.is_object()) {
      metadata.erase(key);
    }
  }
  converted["metadata"] = std::move(metadata);
  return converted;
}

void Conversions::note(const Json& object, const std::string& api_version, const Json& converted) {
  known_[question_about(object, api_version)] = converted;
}

void change_version(Json& object, const std::string& api_version, const CustomDefinition& custom) {
  if (object["apiVersion"] == api_version) return;
  if (!custom.conversions) {
    object["apiVersion"] = api_version;
    return;
  }
  Json converted = custom.conversions->find(object, api_version);
  if (converted.is_null()) throw ConversionNeeded{{object}, api_version};
  object = std::move(converted);
}

}  // namespace skidpad::fakes::kube_apiserver
