/// @file any_tag.hpp
/// Entries of an image table that stand for all tags of a repository, as new releases are pushed to a registry:
/// "registry.k8s.io/kube-apiserver:*". In their texts, "${TAG}" is the tag that somebody asks for.
#pragma once

#include <string>

namespace skidpad::client::machines {

/// "registry.k8s.io/kube-apiserver:v1.33.12" -> "registry.k8s.io/kube-apiserver:*". `image` has a tag.
std::string any_tag_of(const std::string& image);
/// `text` with the tag of `image` in its place.
std::string with_tag_of(const std::string& image, std::string text);

}  // namespace skidpad::client::machines
