/// @file registered_kinds.hpp
/// Kinds that the real server can decode although it does not serve them: older versions, lists, and the bodies of subresources. The error
/// for an object that is sent to the wrong endpoint depends on them.
#pragma once

#include <string>
#include <string_view>

namespace skidpad::fakes::kube_apiserver {

/// The type that every version of a kind is read into, as messages name it: "apps.Deployment" of extensions/v1beta1 Deployment.
/// "" if the server knows no such kind in that version.
std::string internal_type(std::string_view api_version, std::string_view kind);

}  // namespace skidpad::fakes::kube_apiserver
