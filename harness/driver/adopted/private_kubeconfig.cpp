#include "harness/driver/adopted/private_kubeconfig.hpp"

#include <cstdlib>
#include <filesystem>

#include "harness/driver/adopted/user_kubeconfig.hpp"
#include "harness/runtime/json_text.hpp"

namespace skidpad::driver::adopted {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;

Result<std::unique_ptr<PrivateKubeconfig>> PrivateKubeconfig::create(runtime::Disk& disk, const std::string& kubeconfig,
                                                                     const std::string& context) {
  TRY(const Json document, read_context(disk, kubeconfig, context));
  return with_text(disk, runtime::json_text(document) + "\n");
}

Result<std::unique_ptr<PrivateKubeconfig>> PrivateKubeconfig::with_text(runtime::Disk& disk, const std::string& text) {
  std::error_code unusable;
  const std::filesystem::path temporary = std::filesystem::temp_directory_path(unusable);
  std::string directory = std::filesystem::absolute(unusable ? "/tmp" : temporary) / "skidpad-kubeconfig-XXXXXX";
  if (::mkdtemp(directory.data()) == nullptr) return Error(ErrorCode::io, "creating " + directory + ": " + runtime::error_text(errno));
  std::unique_ptr<PrivateKubeconfig> file(new PrivateKubeconfig(std::move(directory)));
  TRY(disk.write_atomically(file->path(), text, 0600));
  return file;
}

PrivateKubeconfig::PrivateKubeconfig(std::string directory)
    : directory_(std::move(directory)),
      remover_({"/bin/sh", "-c", R"(trap '' HUP INT TERM; read -r _; command -p rm -rf -- "$0")", directory_}) {}

PrivateKubeconfig::~PrivateKubeconfig() {
  std::error_code ignored;
  std::filesystem::remove_all(directory_, ignored);
  remover_.finish("");
}

}  // namespace skidpad::driver::adopted
