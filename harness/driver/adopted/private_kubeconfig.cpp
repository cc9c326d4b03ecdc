#include "harness/driver/adopted/private_kubeconfig.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <filesystem>

#include "harness/driver/adopted/user_kubeconfig.hpp"
#include "harness/runtime/json_text.hpp"

namespace skidpad::driver::adopted {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;

Result<std::unique_ptr<PrivateKubeconfig>> PrivateKubeconfig::create(runtime::Disk& disk, const std::string& kubeconfig, const std::string& context) {
  TRY(const Json document, read_context(disk, kubeconfig, context));
  std::error_code unusable;
  const std::filesystem::path temporary = std::filesystem::temp_directory_path(unusable);
  std::string directory = std::filesystem::absolute(unusable ? "/tmp" : temporary) / "skidpad-kubeconfig-XXXXXX";
  if (::mkdtemp(directory.data()) == nullptr) return Error(ErrorCode::io, "creating " + directory + ": " + runtime::error_text(errno));
  std::unique_ptr<PrivateKubeconfig> file(new PrivateKubeconfig(std::move(directory)));
  TRY(file->start_remover());
  TRY(disk.write_atomically(file->path(), runtime::json_text(document) + "\n", 0600));
  return file;
}

Result<void> PrivateKubeconfig::start_remover() {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return Error(ErrorCode::io, "pipe: " + runtime::error_text(errno));
  const runtime::FileDescriptor input(ends[0]);
  lifeline_ = runtime::FileDescriptor(ends[1]);
  std::string shell = "/bin/sh", flag = "-c", script = R"(trap '' HUP INT TERM; read -r _; command -p rm -rf -- "$0")";
  const std::array<char*, 5> words{shell.data(), flag.data(), script.data(), directory_.data(), nullptr};
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  ::posix_spawn_file_actions_adddup2(&actions, input.number(), STDIN_FILENO);
  posix_spawnattr_t attributes;
  ::posix_spawnattr_init(&attributes);
  ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);  // it survives a signal to our process group
  const int failure = ::posix_spawn(&remover_, shell.c_str(), &actions, &attributes, words.data(), environ);
  ::posix_spawnattr_destroy(&attributes);
  ::posix_spawn_file_actions_destroy(&actions);
  if (failure != 0) return Error(ErrorCode::io, "starting " + shell + ": " + runtime::error_text(failure));
  return runtime::success();
}

PrivateKubeconfig::~PrivateKubeconfig() {
  std::error_code ignored;
  std::filesystem::remove_all(directory_, ignored);
  if (remover_ <= 0) return;
  ::kill(remover_, SIGKILL);
  ::waitpid(remover_, nullptr, 0);
}

}  // namespace skidpad::driver::adopted
