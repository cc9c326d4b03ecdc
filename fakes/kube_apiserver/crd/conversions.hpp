/// @file conversions.hpp
/// Converts custom resources between versions with the help of a conversion webhook.
/// Objects are converted deep inside synchronous code, which cannot wait for a webhook. So that code throws ConversionNeeded. The server
/// then calls the webhook, caches the answer for the rest of the request, and restarts the request. Nothing is written before all answers
/// are known.
#pragma once

#include "fakes/kube_apiserver/crd/custom_definition.hpp"

namespace skidpad::fakes::kube_apiserver {

/// What a webhook has answered during one request.
class Conversions {
 public:
  /// The converted object in that version; null if the webhook has not been asked for it.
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

/// Converts the object to another version: with the webhook's answer, or without a webhook by changing only apiVersion. Throws
/// ConversionNeeded.
void change_version(Json& object, const std::string& api_version, const CustomDefinition& custom);

}  // namespace skidpad::fakes::kube_apiserver
