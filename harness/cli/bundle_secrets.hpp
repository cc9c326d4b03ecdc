/// @file bundle_secrets.hpp
/// Hides secrets in what `skidpad bundle` packs, such as the logs of a run by an earlier release.
/// Limits: recorded files are packed unchanged, because digests and signatures depend on them.
#pragma once

#include "harness/bundle/bundle.hpp"

namespace skidpad::cli {

/// @return  notes for the user: which files still hold a secret, and what skidpad cannot know
std::vector<std::string> hide_secrets_in_bundle(bundle::Bundle& bundle);

}  // namespace skidpad::cli
