/// @file any_tag.hpp
/// Image table entries that match every tag of a repository, as if new releases were pushed to a registry:
/// "registry.k8s.io/kube-apiserver:*". In such an entry, "${TAG}" stands for the requested tag.
#pragma once

#include <string>

namespace skidpad::client::machines {

/// "registry.k8s.io/kube-apiserver:v1.33.12" -> "registry.k8s.io/kube-apiserver:*". `image` has a tag.
std::string any_tag_of(const std::string& image);
/// `text` with "${TAG}" replaced by the tag of `image`.
std::string with_tag_of(const std::string& image, std::string text);

}  // namespace skidpad::client::machines
