/// @file exploration_shards.hpp
/// The exploration of an operator on several machines: as an Indexed Job, and the merging of its shards.
#pragma once

#include "harness/cli/explore/explore_command.hpp"
#include "harness/cli/night/matrix_command.hpp"

namespace skidpad::cli {

/// The folder itself if it holds an exploration, or else its direct subfolders that do.
std::vector<std::string> explorations_in(const std::string& folder);

/// `skidpad explore`, with --engine and --upload.
int explore_here_or_in_cluster(const Installation& installation, const ExploreCommand& command);
/// The shards to merge are folders on this machine. Exit code: as for `skidpad explore`.
int merge_explorations(const Installation& installation, const MergeCommand& command);

/// In a step of GitHub Actions, prints the annotations of the exploration in that folder.
void annotate_on_github(const std::string& folder);

}  // namespace skidpad::cli
