/// @file basis.hpp
/// What a verdict rests on: simulated or real runs, of which release, with whose components, signed or not.
#pragma once

#include <compare>
#include <map>
#include <string>
#include <vector>

#include "harness/runtime/json.hpp"

namespace skidpad::gate {

enum class Signature {
  none,
  unchecked,  ///< the policy names no key, so that anybody may have made it
  verified    ///< by a key of the policy
};

struct RunKind {
  std::string driver;
  std::string release;                ///< of Kubernetes
  std::vector<std::string> binaries;  ///< components of Kubernetes that were not skidpad's own, on driver process
  Signature signature = Signature::none;
  bool is_upgrade = false;            ///< from an earlier version of the template, which has this release
  bool lacks_services = false;        ///< the template has some, and the run says that it took only the release
  friend auto operator<=>(const RunKind&, const RunKind&) = default;
};

/// How many runs of each kind.
using Basis = std::map<RunKind, std::size_t>;

/// "2 simulated runs of Kubernetes v1.33.12 (skidpad's own components), not signed"
/// @param template_release  "" if the template names none
std::string describe(const RunKind& kind, std::size_t count, const std::string& template_release);

/// A signature that nobody checks counts as none: anybody can add it, or take it away.
bool is_same_basis(const Basis& one, const Basis& other);

Json to_json(const Basis& basis);
Basis basis_from_json(const Json& list);

}  // namespace skidpad::gate
