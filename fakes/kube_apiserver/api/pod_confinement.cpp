#include "fakes/kube_apiserver/api/pod_confinement.hpp"

#include "fakes/kube_apiserver/api/field_checks.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

constexpr std::string_view armor_prefix = "container.apparmor.security.beta.kubernetes.io/";
constexpr std::string_view seccomp_of_pod = "seccomp.security.alpha.kubernetes.io/pod";
constexpr std::string_view seccomp_of_container = "container.seccomp.security.alpha.kubernetes.io/";
constexpr std::string_view local_prefix = "localhost/";
constexpr const char* container_lists[] = {"initContainers", "containers"};

/// "" for a profile that no annotation can express.
std::string annotation_of(const Json& profile) {
  const std::string type = text_at(profile, {"type"});
  if (type == "Unconfined") return "unconfined";
  if (type == "RuntimeDefault") return "runtime/default";
  return type == "Localhost" ? std::string(local_prefix) + text_at(profile, {"localhostProfile"}) : "";
}

/// Null for an annotation that no field can express.
Json profile_of(const std::string& annotation) {
  if (annotation == "unconfined") return {{"type", "Unconfined"}};
  if (annotation == "runtime/default") return {{"type", "RuntimeDefault"}};
  const bool local = annotation.starts_with(local_prefix) && annotation.size() > local_prefix.size();
  return local ? Json{{"type", "Localhost"}, {"localhostProfile", annotation.substr(local_prefix.size())}} : Json();
}

bool is_for_windows(const Json& pod) { return text_at(pod, {"spec", "os", "name"}) == "windows"; }

void check_fit(const Json& profile, const std::string& annotation, const std::string& path, const char* kind, FieldErrors& errors) {
  const std::string type = text_at(profile, {"type"});
  if (annotation == annotation_of(profile) || (type == "RuntimeDefault" && annotation == "docker/default")) return;
  const bool local = type == "Localhost" && annotation.starts_with(local_prefix);
  errors.push_back(forbidden_value(path + (local ? ".localhostProfile" : ".type"),
                                   std::string(kind) + (local ? " profile" : " type") + " in annotation and field must match"));
}

}  // namespace

std::vector<std::string> settle_armor(Json& pod) {
  std::vector<std::string> warnings;
  if (is_for_windows(pod)) return warnings;
  const Json of_pod = find(pod, {"spec", "securityContext", "appArmorProfile"});
  for (const char* list : container_lists) {
    if (!pod["spec"].contains(list)) continue;
    for (Json& container : pod["spec"][list]) {
      const std::string key = std::string(armor_prefix) + text_at(container, {"name"});
      const Json& annotation = find(pod, {"metadata", "annotations", key});
      const Json& own = find(container, {"securityContext", "appArmorProfile"});
      if (annotation.is_string()) {
        Json profile = profile_of(annotation.get<std::string>());
        if (!own.is_null() || (!profile.is_null() && profile == of_pod)) continue;
        if (!profile.is_null()) container["securityContext"]["appArmorProfile"] = std::move(profile);
        warnings.push_back(at_key("metadata.annotations", key) + ": deprecated since v1.30; use the \"appArmorProfile\" field instead");
      } else if (std::string text = annotation_of(own.is_null() ? of_pod : own); !text.empty()) {
        pod["metadata"]["annotations"][key] = std::move(text);
      }
    }
  }
  return warnings;
}

void check_confinement_annotations(const Json& pod, const std::string& path, FieldErrors& errors) {
  const Json& annotations = list_at(pod, {"metadata", "annotations"});
  for (const auto& [key, value] : annotations.items()) {
    if (key != seccomp_of_pod && !key.starts_with(seccomp_of_container)) continue;
    const std::string text = value.get<std::string>();
    if (text.starts_with(local_prefix)) {
      check_descending_path(text.substr(local_prefix.size()), path + "." + key, errors);
    } else if (text != "runtime/default" && text != "docker/default" && text != "unconfined") {
      errors.push_back(invalid_text(path + "." + key, text, "must be a valid seccomp profile"));
    }
  }
  for (const auto& [key, value] : annotations.items()) {
    if (!key.starts_with(armor_prefix)) continue;
    const std::string name = key.substr(armor_prefix.size());
    const std::string text = value.get<std::string>();
    bool known = false;
    for (const char* list : container_lists) {
      for (const Json& container : list_at(pod, {"spec", list})) known = known || text_at(container, {"name"}) == name;
    }
    if (!known) errors.push_back(invalid_text(at_key(path, key), name, "container not found"));
    const bool sound = text.empty() || text == "runtime/default" || text == "unconfined" || text.starts_with(local_prefix);
    if (!sound) errors.push_back(invalid_text(at_key(path, key), text, "invalid AppArmor profile name: " + in_quotes(text)));
  }
}

void check_confinement_fields(const Json& pod, const std::string& path, FieldErrors& errors) {
  const auto annotation = [&](std::string_view prefix, const Json& container) -> const Json& {
    return find(pod, {"metadata", "annotations", std::string(prefix) + text_at(container, {"name"})});
  };
  const Json& whole = find(pod, {"spec", "securityContext", "seccompProfile"});
  const Json& for_whole = find(pod, {"metadata", "annotations", std::string(seccomp_of_pod)});
  if (whole.is_object() && for_whole.is_string()) {
    check_fit(whole, for_whole.get<std::string>(), path + ".securityContext.seccompProfile", "seccomp", errors);
  }
  const std::tuple<std::string_view, const char*, const char*> sorts[] = {{seccomp_of_container, "seccompProfile", "seccomp"},
                                                                          {armor_prefix, "appArmorProfile", "apparmor"}};
  for (const auto& [prefix, field, kind] : sorts) {
    if (prefix == armor_prefix && is_for_windows(pod)) continue;
    for (const char* list : container_lists) {
      const Json& containers = list_at(pod, {"spec", list});
      for (std::size_t i = 0; i < containers.size(); ++i) {
        const Json& own = find(containers[i], {"securityContext", field});
        const Json& profile = own.is_null() && prefix == armor_prefix ? find(pod, {"spec", "securityContext", field}) : own;
        const Json& text = annotation(prefix, containers[i]);
        if (profile.is_object() && text.is_string()) {
          check_fit(profile, text.get<std::string>(), at_index(path + "." + list, i) + ".securityContext." + field, kind, errors);
        }
      }
    }
  }
}

}  // namespace skidpad::fakes::kube_apiserver
