/// @file run_secrets.hpp
/// Hides the secrets of one run in its directory.
/// Promise: that also happens if this program is killed. A guard process then does it, which holds the secrets only in its memory.
/// Limits: pods write their logs themselves, so the secrets are readable there until the run ends.
#pragma once

#include <optional>

#include "harness/runtime/real/guard_process.hpp"
#include "harness/scenario/secrets/secret_mask.hpp"

namespace skidpad::cli {

/// `skidpad guard-secrets DIRECTORY DRIVER`, which is not for users.
inline constexpr std::string_view secrets_guard_verb = "guard-secrets";
int guard_secrets(const std::string& directory, const std::string& driver_name);

class RunSecrets {
 public:
  /// @param skidpad  this program; "": there is no guard
  RunSecrets(std::string skidpad, std::string directory, std::string driver_name)
      : skidpad_(std::move(skidpad)), directory_(std::move(directory)), driver_name_(std::move(driver_name)) {}

  void add(const std::string& secret);
  const scenario::SecretMask& mask() const { return mask_; }
  /// Call this once the cluster is gone. If it is never called, the guard takes over.
  void hide();

 private:
  std::string skidpad_;
  std::string directory_;
  std::string driver_name_;
  scenario::SecretMask mask_;
  std::optional<runtime::GuardProcess> guard_;  ///< started with the first secret
};

}  // namespace skidpad::cli
