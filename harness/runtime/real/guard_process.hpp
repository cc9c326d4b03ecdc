/// @file guard_process.hpp
/// A command that outlives this program to clean up after it. Its input ends when this program does, however that happens.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "harness/runtime/real/file_descriptor.hpp"

namespace skidpad::runtime {

class GuardProcess {
 public:
  /// Starts the command in its own session, so that no signal to this program's process group reaches it. Throws if it cannot start.
  explicit GuardProcess(std::vector<std::string> command);

  /// Gives it a line of input.
  void tell(const std::string& line) const;
  /// Sends this last line, closes the command's input, and waits for it. Returns whether it succeeded.
  bool finish(const std::string& last_line);

 private:
  pid_t process_ = 0;
  FileDescriptor input_;
};

}  // namespace skidpad::runtime
