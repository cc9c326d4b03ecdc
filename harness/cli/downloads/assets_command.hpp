/// @file assets_command.hpp
/// `skidpad assets get`: puts the control plane of a release and its etcd into DIR/VERSION, with a SHA256SUMS that every run checks.
/// Promise: that folder appears complete or not at all; until then, downloads are in DIR/.VERSION.partial. An intact folder needs no
/// download, a damaged one is repaired, and one that skidpad did not create is not touched.
#pragma once

#include <optional>
#include <string>

#include "harness/cli/installation.hpp"

namespace skidpad::cli {

struct GetAssetsCommand {
  std::string release;
  std::string etcd;  ///< "" = the one in the folder, or else the matching one
  std::string out;   ///< "" = the user's cache
  std::optional<std::string> mirror;
};

/// 1 if a download fails.
int get_assets(const Installation& installation, const GetAssetsCommand& command);

}  // namespace skidpad::cli
