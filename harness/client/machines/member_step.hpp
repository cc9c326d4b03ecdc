/// @file member_step.hpp
/// The steps by which a cluster's own etcd loses its quorum for good, and gets it back as its distribution has it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace skidpad::client::machines {

enum class MemberStep {
  lose,    ///< the member ends, and its data is out of its reach
  reset,   ///< it begins a cluster of its own with the data that it has
  join,    ///< without data it joins the cluster that another began
  settle,  ///< it is configured as it was before
  keep,    ///< what was set aside goes: there is no way back
  give_back,  ///< in place of the rest: it gets back the data and configuration that it had
};

struct MemberChange {
  MemberStep step = MemberStep::lose;
  /// Join: "a=https://10.0.0.1:2380,b=..." with the member itself, where the distribution does not add it by itself.
  std::string initial_cluster;
  std::string survivor;         ///< join: address of the one that began the cluster
};

std::string_view word_of(MemberStep step);
std::optional<MemberStep> member_step_of(std::string_view word);

}  // namespace skidpad::client::machines
