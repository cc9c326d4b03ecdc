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
  unchecked,  ///< the policy names no key, so anybody may have signed the run
  verified    ///< by a key of the policy
};

struct RunKind {
  std::string driver;
  std::string release;                ///< of Kubernetes
  std::vector<std::string> binaries;  ///< Kubernetes components that were not skidpad's own, on the process driver
  Signature signature = Signature::none;
  bool is_upgrade = false;            ///< an upgrade from an earlier version of the template, which has this release
  bool lacks_services = false;        ///< the template has services, but the run used only its release
  friend auto operator<=>(const RunKind&, const RunKind&) = default;
};

/// How many runs of each kind.
using Basis = std::map<RunKind, std::size_t>;

/// "2 simulated runs of Kubernetes v1.33.12 (skidpad's own components), not signed"
/// @param template_release  "" if the template names none
std::string describe(const RunKind& kind, std::size_t count, const std::string& template_release);

/// An unchecked signature counts as no signature: anybody can add or remove it.
bool is_same_basis(const Basis& one, const Basis& other);

Json to_json(const Basis& basis);
Basis basis_from_json(const Json& list);

}  // namespace skidpad::gate
