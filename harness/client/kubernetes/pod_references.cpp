#include "harness/client/kubernetes/pod_references.hpp"

namespace skidpad::client {
namespace {

using runtime::list_at;
using runtime::text_at;

bool is_one_of(std::string_view key, std::initializer_list<std::string_view> keys) {
  return std::find(keys.begin(), keys.end(), key) != keys.end();
}

/// References have the same names wherever they stand: in a container's environment, a volume, or one source of a projected volume.
void collect(const Json& part, PodReferences& found) {
  const auto add = [](std::set<std::string>& names, const std::string& name) {
    if (!name.empty()) names.insert(name);
  };
  for (const auto& [key, value] : part.items()) {
    if (!value.is_structured()) continue;
    if (is_one_of(key, {"secretRef", "secretKeyRef", "nodePublishSecretRef", "secret", "azureFile"})) {
      add(found.secrets, text_at(value, {"name"}));
      add(found.secrets, text_at(value, {"secretName"}));
    }
    if (is_one_of(key, {"configMapRef", "configMapKeyRef", "configMap"})) add(found.config_maps, text_at(value, {"name"}));
    if (key == "persistentVolumeClaim") add(found.claims, text_at(value, {"claimName"}));
    collect(value, found);
  }
}

}  // namespace

PodReferences references_of(const Json& pod) {
  PodReferences found;
  for (const char* part : {"containers", "initContainers", "ephemeralContainers", "volumes"}) collect(list_at(pod, {"spec", part}), found);
  for (const Json& secret : list_at(pod, {"spec", "imagePullSecrets"})) found.secrets.insert(text_at(secret, {"name"}));
  for (const Json& volume : list_at(pod, {"spec", "volumes"})) {
    if (volume.contains("ephemeral")) found.claims.insert(text_at(pod, {"metadata", "name"}) + "-" + text_at(volume, {"name"}));
  }
  return found;
}

}  // namespace skidpad::client
