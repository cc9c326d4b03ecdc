#include "harness/cluster/own_etcd.hpp"

#include <algorithm>

#include "harness/runtime/disk.hpp"

namespace skidpad::cluster {
namespace {

/// A flag that is not in the table comes from the user, and is assumed to fit the release.
bool knows_flag(const ComponentVersion& version, const std::string& argument) {
  const std::string name = argument.substr(2, argument.find('=') - 2);
  const auto& table = component_flags();
  const bool listed =
      std::any_of(table.begin(), table.end(), [&name](const ComponentFlag& flag) { return flag.component == "etcd" && flag.name == name; });
  return !listed || takes_flag("etcd", version, {}, name);
}

}  // namespace

std::string own_etcd_image(const std::string& version) { return "registry.k8s.io/etcd:" + version + "-0"; }

Component etcd_component(const ClusterSpec& spec, const std::string& version) {
  const Component& current = spec.components.at("etcd");
  if (current.version == version) return current;
  Component chosen = current;
  if (spec.managed_etcd.releases.empty()) {
    chosen.environment["SKIDPAD_ETCD_VERSION"] = version;
  } else {
    const Component& release = spec.managed_etcd.releases.at(version);
    chosen.executable = release.executable;
    chosen.owner = release.owner;
    chosen.sha256 = release.sha256;
    chosen.help_flags = release.help_flags;
  }
  chosen.version = version;
  return chosen;
}

void choose_etcd(ClusterSpec& spec) {
  if (spec.etcd_version.empty()) return;
  const Component& chosen = spec.components["etcd"] = etcd_component(spec, spec.etcd_version);
  // From 3.5 on only a release's own tool restores its snapshots.
  if (!spec.managed_etcd.releases.empty() && parse_version(spec.etcd_version).value().minor >= 5) {
    spec.etcdctl = runtime::parent_path(chosen.executable) + "/etcdctl";
  }
}

Json etcd_manifest_of_release(Json manifest, const std::string& version) {
  const ComponentVersion release = parse_version(version).value();
  Json& container = manifest["spec"]["containers"][0];
  container["image"] = own_etcd_image(version);
  Json command = Json::array();
  for (const Json& word : container["command"]) {
    const std::string text = word.get<std::string>();
    if (!text.starts_with("--") || knows_flag(release, text)) command.push_back(text);
  }
  container["command"] = std::move(command);
  return manifest;
}

std::string etcd_restore_tool(const ClusterSpec& spec, const std::string& version, const std::function<bool(const std::string&)>& exists) {
  const auto release = spec.managed_etcd.releases.find(version);
  const std::string folder = release == spec.managed_etcd.releases.end() ? "" : runtime::parent_path(release->second.executable);
  for (const char* tool : {"/etcdctl", "/etcdutl"}) {
    if (exists(folder + tool)) return folder + "/etcdctl";  // this path only identifies the folder of both tools
  }
  return spec.etcdctl.empty() || exists("/usr/bin/etcdctl") ? "/usr/bin/etcdctl" : spec.etcdctl;
}

Json etcd_manifest_from_snapshot(Json manifest, const EtcdSnapshot& snapshot, const std::string& restore_image,
                                 const std::string& restore_tool) {
  using namespace std::string_view_literals;
  constexpr auto of_cluster = "--initial-cluster-token="sv, of_data = "--data-dir="sv;
  std::vector<std::string> restore{"etcd-operator", "restore-data", "--sha256=" + snapshot.sha256, "--owner=" + snapshot.cluster,
                                   "--etcdctl=" + restore_tool};
  for (Json& word : manifest["spec"]["containers"][0]["command"]) {
    std::string text = word.get<std::string>();
    if (text.starts_with(of_cluster)) word = text = std::string(of_cluster) + snapshot.cluster;
    for (const std::string_view flag : {of_data, "--name="sv, "--initial-cluster="sv, "--initial-advertise-peer-urls="sv, of_cluster}) {
      if (text.starts_with(flag)) restore.push_back(text);
    }
    if (text.starts_with(of_data)) restore.push_back("--object=" + text.substr(of_data.size()) + "-snapshot.db");
  }
  manifest["spec"]["initContainers"] = Json::array({{{"name", "restore"}, {"image", restore_image}, {"command", std::move(restore)}}});
  return manifest;
}

}  // namespace skidpad::cluster
