#include "harness/scenario/charts/claim_mounts.hpp"

#include <filesystem>
#include <set>

#include "harness/client/kubernetes/object.hpp"
#include "harness/scenario/install/install_order.hpp"

namespace skidpad::scenario {
namespace claim_mounts {
namespace {

using runtime::list_at;
using runtime::text_at;

/// The name of the object's template that has made the claim; "" if none has.
std::string template_of(const Json& object, const Json& claim) {
  const std::string name = client::name_of(claim);
  for (const Json& from : list_at(object, {"spec", "volumeClaimTemplates"})) {
    if (name.substr(0, name.rfind('-')) == client::name_of(from) + "-" + client::name_of(object)) return client::name_of(from);
  }
  return "";
}

/// The names under which the object's pods have the claim as a volume.
std::set<std::string> volumes_of(const Json& object, const Json& claim) {
  std::set<std::string> volumes;
  if (client::namespace_of(object) != client::namespace_of(claim) || is_hook_for(object, "")) return volumes;
  for (const Json& volume : list_at(pod_spec_in(object), {"volumes"})) {
    if (text_at(volume, {"persistentVolumeClaim", "claimName"}) == client::name_of(claim)) volumes.insert(text_at(volume, {"name"}));
  }
  if (const std::string made = template_of(object, claim); !made.empty()) volumes.insert(made);
  return volumes;
}

struct Mount {
  std::string place;   ///< the workload, the container and the path in it
  std::string folder;  ///< of the volume, with a slash at each end
  bool is_of_claim = false, is_of_init = false;
  std::int64_t first_ordinal = 0;
  bool has_pod = true;  ///< there is a pod with the claim's ordinal
};

std::string as_folder(const std::string& path) { return std::filesystem::path("/" + path + "/").lexically_normal(); }

void add_mounts(const Json& object, const Json& claim, std::vector<Mount>& mounts) {
  const std::set<std::string> volumes = volumes_of(object, claim);
  if (volumes.empty()) return;
  Mount mount{.first_ordinal = runtime::integer_at(object, {"spec", "ordinals", "start"})};
  if (const std::string name = client::name_of(claim); !template_of(object, claim).empty()) {
    const std::int64_t replica = std::strtol(name.substr(name.rfind('-') + 1).c_str(), nullptr, 10) - mount.first_ordinal;
    mount.has_pod = replica >= 0 && replica < runtime::integer_at(object, {"spec", "replicas"}, 1);
  }
  for (const std::string_view list : {"initContainers", "containers"}) {
    for (const Json& container : list_at(pod_spec_in(object), {list})) {
      mount.is_of_init = list == "initContainers" && text_at(container, {"restartPolicy"}) != "Always";
      for (const char* kind : {"volumeMounts", "volumeDevices"}) {
        for (const Json& one : list_at(container, {kind})) {
          const std::string path = as_folder(text_at(one, {"mountPath"}) + text_at(one, {"devicePath"}));
          mount.place = client::name_of(object) + " " + text_at(container, {"name"}) + " " + path;
          mount.folder = as_folder(text_at(one, {"subPath"}) + text_at(one, {"subPathExpr"}));
          mount.is_of_claim = volumes.contains(text_at(one, {"name"}));
          mounts.push_back(mount);
        }
      }
    }
  }
}

/// All mounts of the objects that use the claim.
std::vector<Mount> mounts_in(const std::vector<Manifest>& manifests, const Json& claim) {
  std::vector<Mount> mounts;
  for (const Manifest& manifest : manifests) add_mounts(manifest.object, claim, mounts);
  return mounts;
}

}  // namespace
}  // namespace claim_mounts

bool uses_claim(const Json& object, const Json& claim) { return !claim_mounts::volumes_of(object, claim).empty(); }

bool is_still_mounted(const Json& claim, const std::vector<Manifest>& before, const std::vector<Manifest>& after) {
  using claim_mounts::Mount;
  std::vector<Mount> then = claim_mounts::mounts_in(before, claim), now = claim_mounts::mounts_in(after, claim);
  std::erase_if(then, [](const Mount& mount) { return !mount.is_of_claim; });
  if (then.empty()) return true;
  const auto takes_its_place = [&then](const Mount& mount) {
    return !mount.is_of_claim && !mount.is_of_init && std::ranges::count(then, mount.place, &Mount::place) > 0;
  };
  if (std::ranges::any_of(now, takes_its_place)) return false;
  std::erase_if(now, [&then](const Mount& mount) {
    return !mount.is_of_claim || (!mount.has_pod && mount.first_ordinal != then.front().first_ordinal);
  });
  if (std::ranges::all_of(now, &Mount::is_of_init) && !std::ranges::all_of(then, &Mount::is_of_init)) return false;
  // An init container that sees the data may move it to another folder.
  return std::ranges::any_of(then, [&now](const Mount& old) {
    return std::ranges::any_of(now, [&old](const Mount& mount) { return old.folder.starts_with(mount.folder); });
  });
}

}  // namespace skidpad::scenario
