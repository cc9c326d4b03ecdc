#include "fakes/kube_apiserver/api/container_validation.hpp"
#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/names.hpp"
#include "fakes/kube_apiserver/api/pod_validation.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

/// A container that has terminated for good may not run again.
void check_containers_stay_ended(const Json& object, const Json& old, const char* list, const std::string& policy, FieldErrors& errors) {
  if (policy == "Always") return;
  const Json& before = list_at(old, {"status", list});
  for (std::size_t i = 0; i < before.size(); ++i) {
    const Json& ended = find(before[i], {"state", "terminated"});
    const std::string name = text_at(before[i], {"name"});
    if (!ended.is_object() || (integer_at(ended, {"exitCode"}) != 0 && policy == "OnFailure")) continue;
    const Json& first = list_at(old, {"spec", "initContainers"});
    const bool beside = std::any_of(first.begin(), first.end(), [&](const Json& each) {
      return text_at(each, {"name"}) == name && text_at(each, {"restartPolicy"}) == "Always";
    });
    if (beside && std::string_view(list) == "initContainerStatuses") continue;
    for (const Json& now : list_at(object, {"status", list})) {
      if (text_at(now, {"name"}) != name || find(now, {"state", "terminated"}).is_object()) continue;
      errors.push_back(
          forbidden_value(at_index(std::string("status.") + list, i) + ".state", "may not be transitioned to non-terminated state"));
    }
  }
}

/// Formats addresses like Go's %#v, for a type such as core.PodIP.
std::string shown_addresses(const Json& addresses, const std::string& type) {
  std::string shown = "[]" + type + "{";
  for (const Json& each : addresses) shown += (shown.back() == '{' ? "" : ", ") + type + "{IP:" + in_quotes(text_at(each, {"ip"})) + "}";
  return shown + "}";
}

/// If there are several addresses, none may be repeated, and there must be one for each IP family.
/// @param doubles_first  whether the real server reports duplicates before errors about families
void check_families(const Json& addresses, const std::string& path, const std::string& type, bool doubles_first, FieldErrors& errors) {
  if (addresses.size() < 2) return;
  std::set<std::string> seen;
  std::set<bool> families;
  FieldErrors doubles;
  FieldErrors of_families;
  for (std::size_t i = 0; i < addresses.size(); ++i) {
    const std::string address = text_at(addresses[i], {"ip"});
    if (!seen.insert(address).second) doubles.push_back(duplicate_value(at_index(path, i), type + "{IP:" + in_quotes(address) + "}"));
    families.insert(address.find(':') == std::string::npos);
    if (is_ip_address(address) || !of_families.empty()) continue;
    of_families.push_back({"InternalError", path,
                           "Internal error: failed to check for dual stack with error:invalid IP[" + std::to_string(i) + "]: " + address});
  }
  const bool both = of_families.empty() && families.size() == 2;
  if (!both || addresses.size() > 2) {
    of_families.push_back(invalid_value(path, shown_addresses(addresses, type), "may specify no more than one IP for each IP family"));
  }
  for (const FieldErrors* part : doubles_first ? std::initializer_list<const FieldErrors*>{&doubles, &of_families}
                                               : std::initializer_list<const FieldErrors*>{&of_families, &doubles}) {
    errors.insert(errors.end(), part->begin(), part->end());
  }
}

void check_pod_addresses(const Json& status, FieldErrors& errors) {
  const Json& own = list_at(status, {"podIPs"});
  std::size_t position = 0;
  for (const Json& address : own) check_ip_address(text_at(address, {"ip"}), at_index("status.podIPs", position++), errors);
  check_families(own, "status.podIPs", "core.PodIP", false, errors);
  const Json& of_host = list_at(status, {"hostIPs"});
  if (of_host.empty()) return;
  const std::string first = text_at(of_host[0], {"ip"});
  if (text_at(status, {"hostIP"}) != first) errors.push_back(invalid_text("status.hostIPs[0].ip", first, "must be equal to `hostIP`"));
  position = 0;
  for (const Json& address : of_host) check_ip_address(text_at(address, {"ip"}), at_index("status.hostIPs", position++), errors);
  check_families(of_host, "status.hostIPs", "core.HostIP", true, errors);
}

/// Statuses may refer only to claims that the pod has.
void check_claim_statuses(const Json& pod, FieldErrors& errors) {
  std::set<std::string> seen;
  std::size_t position = 0;
  for (const Json& status : list_at(pod, {"status", "resourceClaimStatuses"})) {
    const std::string at = at_index("status.resourceClaimStatuses", position++) + ".name";
    const std::string name = text_at(status, {"name"});
    const Json& claims = list_at(pod, {"spec", "resourceClaims"});
    const bool known = std::any_of(claims.begin(), claims.end(), [&](const Json& each) { return text_at(each, {"name"}) == name; });
    if (!known) errors.push_back(invalid_text(at, name, "must match the name of an entry in `spec.resourceClaims`"));
    if (!seen.insert(name).second) errors.push_back(duplicate_value(at, in_quotes(name)));
    const Json& claim = find(status, {"resourceClaimName"});
    if (claim.is_string()) append_problems(dns1123_subdomain_problems(claim.get<std::string>()), claim.get<std::string>(), at, errors);
  }
}

}  // namespace

void check_pod_status(const Json& object, const Json& old, FieldErrors& errors) {
  check_annotation_changes(object, old, errors);
  const Json& conditions = list_at(object, {"status", "conditions"});
  for (std::size_t i = 0; i < conditions.size(); ++i) {
    const std::string type = text_at(conditions[i], {"type"});
    append_problems(qualified_name_problems(type), type, at_index("metadata.conditions", i) + ".Type", errors);  // the real server's path
  }
  const std::string nominated = text_at(object, {"status", "nominatedNodeName"});
  if (!nominated.empty() && nominated != text_at(old, {"status", "nominatedNodeName"})) {
    append_problems(dns1123_subdomain_problems(nominated), nominated, "status.nominatedNodeName", errors);
  }
  check_immutable(find(object, {"status", "qosClass"}), find(old, {"status", "qosClass"}), "status.qosClass", errors);
  const std::string policy = text_at(old, {"spec", "restartPolicy"});
  check_containers_stay_ended(object, old, "containerStatuses", policy, errors);
  check_containers_stay_ended(object, old, "initContainerStatuses", policy, errors);
  check_containers_stay_ended(object, old, "ephemeralContainerStatuses", "Never", errors);
  check_claim_statuses(object, errors);
  check_pod_addresses(find(object, {"status"}), errors);
}

}  // namespace skidpad::fakes::kube_apiserver
