/// @file emulated_version.hpp
/// For the first of two steps of an upgrade: a component's new program that keeps to the APIs, features and storage formats of the minor
/// version before, by its flag --emulated-version (KEP 4330). Promise: a flag that somebody else gave is left as it is; an annotation
/// beside it says which one is the upgrade's.
#pragma once

#include "harness/client/kubernetes/object.hpp"

namespace skidpad::client {

/// On a pod: the version, "1.32", that its component is told to behave as for the time of an upgrade.
inline constexpr char emulated_version_annotation[] = "skidpad.dev/emulated-version";

/// @param pod      one, or the template of some
/// @param version  "1.32"; "" = the container's program behaves as itself again
void emulate_version(Json& pod, const std::string& container, const std::string& version);
/// By its owner's will, upgrade or not.
bool emulates_for_its_owner(const Json& pod, const std::string& container);

}  // namespace skidpad::client
