/// @file etcd_releases.hpp
/// Between which releases of etcd a cluster can be taken, out of those that are there. Pure.
/// Source: etcd's upgrade guides: patches of one minor version, and one minor version up, from a late enough patch.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/cluster/component_version.hpp"

namespace skidpad::cluster {

/// "3.4.23", without what a build adds, such as the "-0" of an image.
std::string plain_text(const ComponentVersion& version);

struct EtcdUpgrade {
  std::string from;
  std::string to;
};

/// Upwards from `current` to the nearest release there is, or else up to it. none: there is no other that is near enough.
/// @param releases  "3.4.23"; `current` may be among them
std::optional<EtcdUpgrade> find_etcd_upgrade(const std::string& current, const std::vector<std::string>& releases);

/// The patch after this one.
std::string next_etcd_patch(const std::string& version);

}  // namespace skidpad::cluster
