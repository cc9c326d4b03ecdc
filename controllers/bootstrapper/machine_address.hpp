/// @file machine_address.hpp
/// Handles machines that come back with new addresses, as happens in some networks after a power cut. Configuration that names the old
/// addresses must still reach them.
/// Promise: this machine's manifests make it serve at its current address. etcd's members find each other as if none had moved, and learn
/// the new addresses as soon as they have a quorum.
/// Limit: this machine's old address is not updated where others have stored it, so they must reach etcd through the bridges.
#pragma once

#include <set>

#include "controllers/bootstrapper/bridge.hpp"

namespace skidpad::controllers::bootstrapper {

/// Maps each former address of a machine to its current one.
using MovedAddresses = std::map<std::string, std::string>;

/// Replaces an address, but no part of a longer one. True if it was there.
bool replace_address(std::string& text, const std::string& from, const std::string& to);

/// Returns all former addresses of each machine that a manifest below `directory` names by a former address, and of this machine if it runs
/// etcd. API servers know etcd's members by their first addresses, and members may know each other by any later one. Errors: io.
runtime::Result<std::set<std::string>> addresses_to_bridge(runtime::Disk& disk, const std::string& directory, const MovedAddresses& moved);

/// Rewrites the manifests below `directory` (/etc/kubernetes) to use this machine's current address. Returns the changed files. Errors: io.
runtime::Result<std::vector<std::string>> serve_at(runtime::Disk& disk, const std::string& directory, const std::string& address,
                                                   const MovedAddresses& moved);

/// Updates the peer URL of this machine's etcd member, if it is out of date. Also succeeds if the machine runs no etcd.
runtime::Task<runtime::Result<void>> tell_etcd(runtime::Runtime& runtime, std::string directory);

}  // namespace skidpad::controllers::bootstrapper
