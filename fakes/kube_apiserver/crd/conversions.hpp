/// @file conversions.hpp
/// Custom resources in their other versions, where a webhook converts them.
/// Objects are converted deep inside synchronous work, but a webhook takes its time. So that work throws ConversionNeeded; the server asks
/// the webhook, notes the answer for the rest of the request, and begins the request again. Nothing is written before all answers are
/// known.
#pragma once

#include "fakes/kube_apiserver/crd/custom_definition.hpp"

namespace skidpad::fakes::kube_apiserver {

/// What a webhook has answered during one request.
class Conversions {
 public:
  /// The object in that version, or null.
  Json find(const Json& object, const std::string& api_version) const;
  void note(const Json& object, const std::string& api_version, const Json& converted);
  void forget() { known_.clear(); }

 private:
  std::map<std::string, Json> known_;
};

struct ConversionNeeded {
  std::vector<Json> objects;
  std::string api_version;
};

/// Makes the object one of another version: by the webhook's answer, or else in name only. Throws ConversionNeeded.
void change_version(Json& object, const std::string& api_version, const CustomDefinition& custom);

}  // namespace skidpad::fakes::kube_apiserver
