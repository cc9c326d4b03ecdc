#include "harness/cli/night/night_lock.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <iostream>

#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/file_descriptor.hpp"
#include "harness/runtime/real/stop_signals.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

constexpr int wait_seconds_max = 60;  // longer than the teardown of a cluster of real processes

}  // namespace

NightLock::NightLock(const std::string& directory) {
  std::error_code error;
  std::filesystem::create_directories(directory, error);
  descriptor_ = ::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (descriptor_ < 0 || ::access(directory.c_str(), W_OK | X_OK) != 0) {
    throw UsageError("--out: " + directory + ": " + (error ? error.message() : std::strerror(errno)) +
                     "; expected a directory that can be made and written");
  }
  runtime::catch_stop_signals();
  for (int tenths = 0; ::flock(descriptor_, LOCK_EX | LOCK_NB) != 0; ++tenths) {
    if (tenths == 10) std::cerr << runtime::printable(directory) << ": waiting for runs that are still going on there" << std::endl;
    const bool is_too_long = tenths >= wait_seconds_max * 10 || runtime::stop_signal_caught();
    if (errno != EWOULDBLOCK || is_too_long) {
      ::close(descriptor_);
      throw UsageError("--out: " + directory +
                       " is in use by another `skidpad matrix` or `skidpad explore`; expected to be the only one there");
    }
    ::usleep(100'000);
  }
}

/// Children that are still running hold copies of the descriptor, which keep the lock.
NightLock::~NightLock() { ::close(descriptor_); }

bool is_night_going_on(const std::string& directory) {
  const runtime::FileDescriptor folder(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  return folder && ::flock(folder.number(), LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
}

}  // namespace skidpad::cli
