/// @file private_kubeconfig.hpp
/// The kubeconfig for a command of the user's. It has one context, so kubectl cannot reach another cluster through it.
/// Promise: only this user can read the file. It is removed with this object, and also if this process is killed.
#pragma once

#include "harness/runtime/real/guard_process.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::driver::adopted {

class PrivateKubeconfig {
 public:
  /// @param kubeconfig  a file, or a list as in $KUBECONFIG
  static runtime::Result<std::unique_ptr<PrivateKubeconfig>> create(runtime::Disk& disk, const std::string& kubeconfig,
                                                                    const std::string& context);
  static runtime::Result<std::unique_ptr<PrivateKubeconfig>> with_text(runtime::Disk& disk, const std::string& text);
  PrivateKubeconfig(const PrivateKubeconfig&) = delete;
  PrivateKubeconfig& operator=(const PrivateKubeconfig&) = delete;
  ~PrivateKubeconfig();

  /// The value for KUBECONFIG.
  std::string path() const { return directory_ + "/kubeconfig"; }

 private:
  explicit PrivateKubeconfig(std::string directory);

  std::string directory_;
  runtime::GuardProcess remover_;
};

}  // namespace skidpad::driver::adopted
