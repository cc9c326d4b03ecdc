/// @file container_shell.hpp
/// One POSIX shell in a container, which runs commands one after the other, or keeps one program running and passes lines to it.
/// Promise: when its input ends, even because skidpad got a SIGKILL, it kills what it has started and removes its files.
/// Errors: `connection_lost` if the shell has ended, and `corrupt` if the command or program is at fault. After an error or a stop, the
/// shell is unusable. Nothing here has a time limit.
#pragma once

#include "harness/runtime/interactive.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::driver {

struct ShellFile {
  std::string name, bytes;
};

struct CommandEnd {
  int code = 0;
  std::string output;
  std::string complaint;  ///< the end of its error output

  /// Whether the shell's exit code says that the command could not be started, or was ended by a signal.
  bool has_not_run_through() const {
    constexpr int not_executable = 126, by_last_signal = 159;
    return code >= not_executable && code <= by_last_signal;
  }
  /// What it printed last, for a message.
  std::string last_words() const;
};

class ContainerShell {
 public:
  /// @param token  letters and digits that no command prints, and that no other shell in the container has
  ContainerShell(std::unique_ptr<runtime::StandardStreams> streams, std::string token);

  /// Call once, before anything else. If there are files, their folder becomes the working directory.
  runtime::Task<runtime::Result<void>> begin(const std::vector<ShellFile>& files);
  runtime::Task<runtime::Result<CommandEnd>> run(std::string command, std::size_t output_bytes_max);
  /// Sets the command that runs when the shell's input ends. Replaces an earlier one.
  runtime::Task<runtime::Result<void>> run_at_exit(std::string command);
  /// Afterwards, only ask() may be called.
  runtime::Task<runtime::Result<void>> start_program(std::string command);
  /// Sends the program a line, and returns its next line of output.
  runtime::Task<runtime::Result<std::string>> ask(std::string line, std::size_t output_bytes_max);

 private:
  runtime::Task<void> read_output();
  runtime::Task<void> read_errors();
  runtime::Task<runtime::Result<void>> send(std::string text);
  runtime::Task<runtime::Result<void>> wait_for_more();
  runtime::Task<runtime::Result<CommandEnd>> wait_for_mark();
  runtime::Task<runtime::Result<void>> enter_folder();

  std::unique_ptr<runtime::StandardStreams> streams_;
  std::string token_, output_, errors_;
  std::size_t output_bytes_max_ = 64 << 10, error_bytes_ = 0;
  bool has_output_ended_ = false, have_errors_ended_ = false, is_flooded_ = false, has_folder_ = false;
  runtime::Event changed_;
  runtime::StopState never_stopped_;
  runtime::TaskGroup tasks_{never_stopped_};
};

}  // namespace skidpad::driver
