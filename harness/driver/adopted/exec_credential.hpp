/// @file exec_credential.hpp
/// Kubeconfigs as cloud providers write them, where a command supplies the credentials (`exec`, client.authentication.k8s.io/v1 and
/// v1beta1).
/// Promise: the command is run as kubectl runs it, without a shell. If it fails, its message is part of the error.
/// Limits: commands that need a terminal are refused.
#pragma once

#include "harness/client/kubernetes/kubeconfig.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::driver::adopted {

struct UserAccess {
  client::Kubeconfig config;
  std::string context;  ///< the one that was read
};

/// As client::load_kubeconfig, but `path` may be a list (user_kubeconfig.hpp), and the user's command is run: now, which blocks for at most
/// a minute, and again whenever its credentials expire or are rejected.
runtime::Result<UserAccess> load_user_access(runtime::RealRuntime& runtime, const std::string& path, const std::string& context);

}  // namespace skidpad::driver::adopted
