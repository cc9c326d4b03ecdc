/// @file release.hpp
/// A release as the cluster offers it: a ConfigMap in kube-system with the label skidpad.dev/release and one key, release.json.
#pragma once

#include <map>

#include "controllers/common/etcd_release.hpp"
#include "controllers/version_operator/cluster_version.hpp"
#include "controllers/version_operator/removed_api.hpp"

namespace skidpad::controllers::version_operator {

inline constexpr char release_label[] = "skidpad.dev/release";

struct Release {
  Release() {}
  Version version;
  std::string channel;
  std::map<std::string, std::string> images;   ///< by component: "kube-apiserver"
  std::int64_t storage_version = 1;            ///< the format in which it writes to etcd; a release with a lower number cannot read it
  std::optional<EtcdVersion> etcd;             ///< the version that it includes for the cluster's own etcd
  std::vector<EtcdVersion> etcd_stops;         ///< intermediate etcd versions that are available
  bool emulates = false;                       ///< its control plane can emulate the previous minor version, stored data included
  std::vector<RemovedApi> removed_apis;        ///< APIs that the previous minor version still served
  Json objects;                                ///< the manifests that it manages; null: it leaves all objects as they are
  Json migration;                              ///< the spec of a Job, or null
  std::string problem;                         ///< what is wrong with `objects` or `migration`; the release is then refused
  WallTime appeared{};
  /// "" if the release has none.
  std::string image_of(const std::string& component) const;
};
using Releases = std::map<Version, Release>;

/// Fails with `invalid`, saying what is wrong.
Result<Release> release_of(const Json& config_map);

}  // namespace skidpad::controllers::version_operator
