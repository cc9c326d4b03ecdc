/// @file member_step.hpp
/// The steps that make a cluster's own etcd lose its quorum permanently, and that restore it by the distribution's procedure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace skidpad::client::machines {

enum class MemberStep {
  lose,    ///< the member stops, and its data is moved aside
  reset,   ///< the member starts a new cluster from its existing data
  join,    ///< the member joins that new cluster, without data
  settle,  ///< the member gets its former configuration back
  keep,    ///< what was moved aside is deleted; this cannot be undone
  give_back,  ///< instead of the other steps: restores the member's former data and configuration
};

struct MemberChange {
  MemberStep step = MemberStep::lose;
  /// For `join`: "a=https://10.0.0.1:2380,b=...", including this member, where the distribution does not add the member by itself.
  std::string initial_cluster;
  std::string survivor;         ///< for `join`: address of the member that started the new cluster
};

std::string_view word_of(MemberStep step);
std::optional<MemberStep> member_step_of(std::string_view word);

}  // namespace skidpad::client::machines
