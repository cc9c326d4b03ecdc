/// @file releases.hpp
/// Releases of Kubernetes that others built, below DIR of --assets: the whole control plane of each, to upgrade clusters between them.
#pragma once

#include <string>
#include <vector>

#include "harness/cluster/cluster_plan.hpp"

namespace skidpad::cli {

/// DIR/VERSION, with or without a leading v. Each program must be there, say that it is this version, and have the checksum that
/// was published with it, if one was (checksums.hpp). Throws UsageError that names the file.
/// @param option  named in errors: "--to"
cluster::KubernetesRelease read_release(const std::string& option, const std::string& directory, const std::string& version);

/// Whether DIR/VERSION has any program of a control plane, and so is meant as a release of one.
bool holds_control_plane(const std::string& directory, const std::string& version);

/// Every release below DIR. One that is not whole is left out, with a note.
std::vector<cluster::KubernetesRelease> find_releases(const std::string& directory, std::vector<std::string>& notes);

/// `skidpad list releases --assets DIR`: which there are, between which an upgrade is allowed, and why not between others. 64 if one of
/// them is not whole, with one error that names the file.
int list_releases(const std::string& directory);

}  // namespace skidpad::cli
