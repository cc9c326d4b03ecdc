/// @file emulated_version.hpp
/// The first step of a two-step upgrade: with --emulated-version (KEP 4330), a component's new binary keeps the APIs, features and storage
/// formats of the previous minor version.
/// Promise: a flag that somebody else set is left unchanged. An annotation marks the flag that the upgrade set.
#pragma once

#include "harness/client/kubernetes/object.hpp"

namespace skidpad::client {

/// Pod annotation: the version, such as "1.32", that the component emulates during an upgrade.
inline constexpr char emulated_version_annotation[] = "skidpad.dev/emulated-version";

/// @param pod      a pod or a pod template
/// @param version  such as "1.32"; "" ends the emulation
void emulate_version(Json& pod, const std::string& container, const std::string& version);
/// Whether the administrator, rather than an upgrade, set --emulated-version on the container.
bool emulates_for_its_owner(const Json& pod, const std::string& container);

}  // namespace skidpad::client
