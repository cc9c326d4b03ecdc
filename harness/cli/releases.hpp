/// @file releases.hpp
/// Kubernetes releases that others built, below the --assets directory. Each has a complete control plane, so that clusters can be upgraded
/// between them.
#pragma once

#include <string>
#include <vector>

#include "harness/cluster/cluster_plan.hpp"

namespace skidpad::cli {

/// Reads DIR/VERSION, with or without a leading v. Each program must exist, report this version, and match its published checksum if there
/// is one (checksums.hpp). Throws a UsageError that names the file.
/// @param option  named in errors: "--to"
cluster::KubernetesRelease read_release(const std::string& option, const std::string& directory, const std::string& version);

/// Whether DIR/VERSION has any control plane program, and so is meant as a control plane release.
bool holds_control_plane(const std::string& directory, const std::string& version);

/// Every release below DIR. An incomplete or damaged one is left out, with a note.
std::vector<cluster::KubernetesRelease> find_releases(const std::string& directory, std::vector<std::string>& notes);

/// `skidpad list releases --assets DIR`: lists the releases, the upgrades allowed between them, and why others are refused. Returns 64 if a
/// release is incomplete or damaged, with one error that names the file.
int list_releases(const std::string& directory, bool as_json);

}  // namespace skidpad::cli
