/// @file portable_objects.hpp
/// The objects of a bundled controller for a cluster that skidpad has not assembled: what a run installs there, and what
/// kind-configs/controllers holds. Promise: pods meet the Pod Security Standard `restricted`, unless they need a folder or the network of
/// their node. Whatever belongs to one cluster, such as the provider's address and token, is in the controller's Secret.
#pragma once

#include "harness/cluster/addon.hpp"

namespace skidpad::cluster {

/// The image of the same repository with that tag.
std::string with_tag(const std::string& image, const std::string& tag);

/// @param image  skidpad's; a controller that is part of a release gets that release as its tag
std::vector<Json> portable_objects(const Addon& addon, const AddonSite& site, const std::string& image);

}  // namespace skidpad::cluster
