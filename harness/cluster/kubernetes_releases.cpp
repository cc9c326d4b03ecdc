#include "harness/cluster/kubernetes_releases.hpp"

#include <algorithm>

#include "harness/cluster/addon.hpp"
#include "harness/cluster/etcd_releases.hpp"
#include "harness/cluster/manifests.hpp"
#include "harness/cluster/release_contents.hpp"
#include "harness/runtime/release.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::cluster {
namespace {

/// An API that a minor version has stopped serving. Source: kubernetes.io/docs/reference/using-api/deprecation-guide.
struct RemovedApi {
  int minor;
  const char* group;
  const char* version;
  const char* resource;
};
constexpr RemovedApi removed_apis[] = {
    {29, "flowcontrol.apiserver.k8s.io", "v1beta2", "flowschemas"},
    {29, "flowcontrol.apiserver.k8s.io", "v1beta2", "prioritylevelconfigurations"},
    {32, "flowcontrol.apiserver.k8s.io", "v1beta3", "flowschemas"},
    {32, "flowcontrol.apiserver.k8s.io", "v1beta3", "prioritylevelconfigurations"},
};
/// The newest patch of each Kubernetes 1.x minor version, for the releases that skidpad's own components stand in for.
constexpr std::pair<int, int> newest_patches[] = {{31, 14}, {32, 13}, {33, 13}, {34, 13}, {35, 12}, {36, 8}, {37, 4}};
/// The first minor version that can emulate the previous one, and reports that it does. 1.31 has the flag --emulated-version but accepts
/// only its own version.
constexpr int emulates_since = 33;

/// Stricter than the versions that components report: a release in a scenario has no build suffix.
bool is_release(std::string_view text) {
  const auto version = parse_version(text);
  return version &&
         text == "v" + std::to_string(version.value().major) + "." + std::to_string(version.value().minor) + "." +
                     std::to_string(version.value().patch) &&
         version.value().major < 100 && version.value().minor < 1000 && version.value().patch < 1000;
}

Json removed_by(const ComponentVersion& version) {
  Json removed = Json::array();
  for (const RemovedApi& api : removed_apis) {
    if (api.minor == version.minor) removed.push_back({{"group", api.group}, {"version", api.version}, {"resource", api.resource}});
  }
  return removed;
}

Json release_object(const std::string& version, Json images, std::optional<ReleaseFlaw> flaw, std::vector<std::string> etcd,
                    const Json& contents = Json::object()) {
  const auto numbers = parse_version(version);
  Json release = {{"version", version},
                  {"channel", "stable"},
                  {"images", std::move(images)},
                  {"removed_apis", numbers ? removed_by(numbers.value()) : Json::array()},
                  {"storage_version", flaw == ReleaseFlaw::newer_storage ? 2 : 1},
                  {"emulates", numbers && numbers.value().minor >= emulates_since}};
  release.update(contents);
  if (!etcd.empty()) {
    release["etcd"] = etcd.back();
    etcd.pop_back();
    release["etcd_stops"] = std::move(etcd);
  }
  return {{"apiVersion", "v1"},
          {"kind", "ConfigMap"},
          {"metadata", {{"name", "release-" + version}, {"namespace", "kube-system"}, {"labels", {{"skidpad.dev/release", "true"}}}}},
          {"data", {{"release.json", release.dump(2)}}}};
}

Json entry_of_ours(const ClusterSpec& spec, const std::string& component, const KubernetesRelease& release) {
  const auto ours = spec.components.find(component);
  Json entry = {{"executable", ours == spec.components.end() ? component : ours->second.executable}};
  entry["environment"][runtime::release_variable] = release.version;
  if (!release.flaw || component != "kube-apiserver") return entry;
  if (release.flaw == ReleaseFlaw::ends_at_start) {
    entry["arguments"] = Json::array({"--no-longer-known=true"});
  } else if (release.flaw == ReleaseFlaw::wrong_checksum) {
    entry["sha256"] = runtime::to_hex(runtime::sha256("what was published of " + release.version));
  } else {
    entry["environment"][runtime::flaw_variable] = language::to_word(*release.flaw);
  }
  return entry;
}

/// Includes the controllers that are part of a release.
std::vector<std::string> components_of_releases() {
  std::vector<std::string> components(std::begin(released_components), std::end(released_components));
  for (const Addon* addon : addons()) {
    if (addon->released) components.emplace_back(addon->program);
  }
  return components;
}

}  // namespace

language::TextRule release_rule() {
  return {"^v[0-9]{1,2}\\.[0-9]{1,3}\\.[0-9]{1,3}$", is_release, "a release of Kubernetes, such as v1.33.12"};
}

language::TextRule offered_release_rule() {
  return {"^(v[0-9]{1,2}\\.[0-9]{1,3}\\.[0-9]{1,3}|next_patch|next_minor)$", [](std::string_view text) {
    return text == next_patch || text == next_minor || is_release(text);
  }, "a release of Kubernetes, such as v1.33.12, or next_patch or next_minor"};
}

std::optional<ReleaseFlaw> find_flaw(std::string_view word) {
  for (const auto& flaw : words(ReleaseFlaw{})) {
    if (flaw.text == word) return flaw.value;
  }
  return std::nullopt;
}

std::string refusal_between(const ComponentVersion& from, const ComponentVersion& to) {
  const auto order = compare(to, from);
  if (order == 0) return "it is the same release";
  if (to.major != from.major) return "it is another major version";
  if (order < 0) return "it is older, and a cluster goes back only to what it ran before";
  if (to.minor > from.minor + 1) return "it skips v" + std::to_string(from.major) + "." + std::to_string(from.minor + 1);
  return "";
}

std::string next_minor_after(const ComponentVersion& release) {
  const int minor = release.minor + 1;
  int patch = 0;
  for (const auto& [known, newest] : newest_patches) {
    if (known == minor) patch = newest;
  }
  return "v" + std::to_string(release.major) + "." + std::to_string(minor) + "." + std::to_string(patch);
}

std::vector<KubernetesRelease> releases_after(const ComponentVersion& release) {
  const std::string minor = "v" + std::to_string(release.major) + "." + std::to_string(release.minor);
  std::vector<KubernetesRelease> releases = {{.version = minor + "." + std::to_string(release.patch + 1)}};
  ComponentVersion last = release;
  do {
    releases.push_back({.version = next_minor_after(last)});
    last = parse_version(releases.back().version).value();
  } while (last.minor < newest_patches[std::size(newest_patches) - 1].first);
  return releases;
}

std::string released_image(const std::string& component, const std::string& version) {
  std::string tag = version;
  std::replace(tag.begin(), tag.end(), '+', '_');  // a tag cannot contain '+'
  const Addon* addon = find_addon(component);
  return (addon == nullptr ? "registry.k8s.io/" + component : std::string(addon->image)) + ":" + tag;
}

Json release_images(const ClusterSpec& spec) {
  Json table = Json::object();
  const std::vector<std::string> components = components_of_releases();
  for (const KubernetesRelease& release : spec.releases) {
    for (const std::string& component : components) {
      const auto foreign = release.components.find(component);
      Json& entry = table[released_image(component, release.version)];
      if (foreign == release.components.end()) entry = entry_of_ours(spec, component, release);
      else entry = {{"executable", foreign->second.executable}};
    }
  }
  if (spec.new_releases_from.empty()) return table;
  for (const std::string& component : components) {
    const bool is_foreign = spec.new_releases_from != any_release &&
                            std::find(std::begin(built_components), std::end(built_components), component) != std::end(built_components);
    Json& entry = table[released_image(component, "*")] = entry_of_ours(spec, component, {.version = "${TAG}"});
    if (is_foreign) entry = {{"executable", spec.new_releases_from + "/${TAG}/" + component}};
  }
  return table;
}

std::vector<Json> release_objects(const ClusterSpec& spec) {
  Json running = Json::object();
  const std::vector<std::string> components = components_of_releases();
  for (const std::string& component : components) running[component] = image_of(spec, component);
  // The etcd members are checked only if some release brings its own etcd.
  std::vector<std::string> etcd;
  const bool is_etcd_upgraded =
      std::any_of(spec.releases.begin(), spec.releases.end(), [](const KubernetesRelease& release) { return !release.etcd.empty(); });
  if (is_etcd_upgraded) etcd.push_back(plain_text(spec.version_of("etcd")));
  std::vector<Json> objects = {release_object(spec.release, std::move(running), std::nullopt, std::move(etcd))};
  for (const KubernetesRelease& release : spec.releases) {
    Json images = Json::object();
    for (const std::string& component : components) images[component] = released_image(component, release.version);
    objects.push_back(release_object(release.version, std::move(images), release.flaw, release.etcd, contents_of(release)));
  }
  return objects;
}

}  // namespace skidpad::cluster
