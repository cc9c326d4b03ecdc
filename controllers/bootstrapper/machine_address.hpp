/// @file machine_address.hpp
/// Machines that have come back with other addresses, as some networks give them after a power cut: what was written for those before must
/// still lead to them. Promise: the manifests on this machine have it serve where it is; etcd's members find each other as if nobody had
/// moved, and know the new addresses as soon as they have a quorum. Limit: what others have written down of this machine stays, so that
/// etcd must be asked by way of the bridges.
#pragma once

#include <set>

#include "controllers/bootstrapper/bridge.hpp"

namespace skidpad::controllers::bootstrapper {

/// Where machines are now, by each address they had before.
using MovedAddresses = std::map<std::string, std::string>;

/// Replaces an address, but no part of a longer one. True if it was there.
bool replace_address(std::string& text, const std::string& from, const std::string& to);

/// All former addresses of the machines that a manifest below `directory` names by one of them, and of this one if it runs etcd. API
/// servers know the members of etcd by their first addresses, and the members know each other by any that one has had since. Errors: io.
runtime::Result<std::set<std::string>> addresses_to_bridge(runtime::Disk& disk, const std::string& directory, const MovedAddresses& moved);

/// Has the manifests below `directory` (/etc/kubernetes) name this machine's address now. The files that were changed. Errors: io.
runtime::Result<std::vector<std::string>> serve_at(runtime::Disk& disk, const std::string& directory, const std::string& address,
                                                   const MovedAddresses& moved);

/// Tells the other members where this machine's etcd is, if they do not know. Done, too, where there is none.
runtime::Task<runtime::Result<void>> tell_etcd(runtime::Runtime& runtime, std::string directory);

}  // namespace skidpad::controllers::bootstrapper
